// Package logtail reads and follows the CloudWatch logs of deployed resources. It stores nothing, takes no lock, and
// reads no secret from AWS.
//
// For example, a user follows the stack shop, which has the function Orders. A colleague then deploys a second function,
// Mail, with a NoEcho key in its environment, and Mail prints that key. The [Tail] finds the deploy in the store, adds a
// mark and Mail's log group, and hides the key. The key is always known in time, because a deploy stores its hash before
// it sends the key to AWS, and the Tail reads the store after it has received an event.
//
// Start at [Tail.Next]. sources.go finds the log groups, cursor.go reads one group without losing or repeating an event,
// and secrets.go and handlers.go decide what must stay hidden (S32, S49).
package logtail

import (
	"context"
	"errors"
	"slices"
	"time"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/redact"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// DefaultAge is how far back logs are shown unless the user specifies a time.
const DefaultAge = 10 * time.Minute

// The pauses between two calls. Some Regions allow an account only five FilterLogEvents calls a second, and a follower
// leaves more than half of them to others.
const (
	firstPassGap = time.Second / 4
	followingGap = time.Second / 2
)

// Env is what a Tail needs from outside.
type Env struct {
	Store     record.Store
	TeamStore bool // other machines write to the store, so the local copy must be refreshed
	Connect   func(context.Context, record.StackID) (resource.LogReader, error)
	Now       func() time.Time
	Sleep     func(context.Context, time.Duration) error
}

// Request says which logs to read.
type Request struct {
	Stacks  []record.StackID
	Names   []string // of resources or constructs; none selects the whole stacks
	Since   time.Time
	Until   time.Time // zero for no limit
	Pattern string    // in CloudWatch's filter syntax
	Follow  bool
	// Unsorted delivers the past events of each group at once, for a caller that sorts them itself.
	Unsorted bool
	// Mask also hides the private parameters, for a CI log. It may be nil.
	Mask *redact.Mask
}

// An Entry is a log event without its secrets, or a mark for the start or the end of a run.
type Entry struct {
	At    time.Time
	Stack record.StackID

	ID, Name               string // the resource's logical ID and its display name
	Group, Stream, Message string

	Run   *record.Run // nil unless the entry is a mark
	IsEnd bool        // the mark is for the end of the run
}

// An Update is the result of one step.
type Update struct {
	Entries  []Entry        // oldest first
	Notes    words.Messages // each is delivered once
	Problems words.Messages // why some logs cannot be read at present
	Groups   []string       // the log groups that are read
	CaughtUp bool           // the past events of every group have been delivered
	NextAt   time.Time      // Next waits until then
}

// A Tail reads the logs of some stacks, one call at a time. It is not safe for concurrent use.
type Tail struct {
	env     Env
	request Request

	stacks      map[record.StackID]*storedStack // all stacks in the accounts and Regions of the request
	storeReadAt time.Time
	storeErr    error
	secrets     secrets
	marked      map[markKey]bool

	groups   []*group
	readers  map[record.StackID]resource.LogReader
	last     *group // the group of the previous call
	turn     int    // counts the calls after the first pass
	nextAt   time.Time
	caughtUp bool

	unchecked []resource.LogEvent // new events of the last group, which wait for a read of the store
	pending   []Entry             // wait for the earlier events of other groups
	notes     words.Messages
	saidLag   bool
}

// Open finds the log groups of a request in the store. It does not call CloudWatch Logs.
func Open(ctx context.Context, env Env, request Request) (*Tail, error) {
	t := &Tail{
		env: env, request: request,
		stacks:  map[record.StackID]*storedStack{},
		marked:  map[markKey]bool{},
		secrets: secrets{byKey: map[string]*value.Finder{}, sealers: map[record.StackID]value.Sealer{}},
		readers: map[record.StackID]resource.LogReader{},
	}
	if err := t.readStore(ctx, request.Stacks); err != nil {
		return nil, err
	}
	return t, t.checkSelection()
}

// Next waits for its turn, sends at most one call, and returns what is new. A caller that does not follow stops once
// the update is CaughtUp. A follower may pause for any time between two steps. The update is valid with an error too.
func (t *Tail) Next(ctx context.Context) (Update, error) {
	if err := t.env.Sleep(ctx, t.nextAt.Sub(t.env.Now())); err != nil {
		return Update{}, err
	}
	if len(t.unchecked) == 0 {
		t.readPage(ctx)
	}
	if err := errors.Join(t.readStoreIfDue(ctx), ctx.Err()); err != nil {
		return Update{}, err
	}
	if t.storeErr == nil {
		if err := t.checkEvents(ctx); err != nil {
			return Update{}, err
		}
	}
	return t.update(), t.refusalOfAll()
}

// readPage reads one page of the group whose turn it is.
func (t *Tail) readPage(ctx context.Context) {
	g := t.nextGroup()
	if g == nil {
		t.nextAt = t.env.Now().Add(followingGap)
		return
	}
	t.last = g
	reader, err := t.readerOf(ctx, g.stack())
	now := t.env.Now()
	if err != nil {
		g.fail(words.LogsUnreachable.With(g.stack().Name, err), true, now)
		return
	}
	t.nextAt = now.Add(firstPassGap)
	if t.caughtUp {
		t.nextAt = now.Add(followingGap)
	}
	g.calledAt = now
	page, err := reader.LogEvents(ctx, resource.LogQuery{
		Group: g.name, Since: g.cursor.start, Until: t.request.Until, Pattern: t.request.Pattern, Token: g.cursor.token,
	})
	if isUnsearchable(err) {
		g.isUnsearchable = true
		g.isRetired = true
		t.notes = append(t.notes, words.LogsUnsearchable.With(g.name, g.label()))
		return
	}
	if page.ServedAt.IsZero() {
		page.ServedAt = now
	}
	t.unchecked = g.take(page, err, now)
	if t.request.Follow && g.cursor.isFarBehind(page.ServedAt) {
		from, to := g.cursor.skipAhead(page.ServedAt)
		t.notes = append(t.notes, words.LogsSkipped.With(g.label(), words.Stamp(from), words.Stamp(to)))
	}
}

func (t *Tail) readerOf(ctx context.Context, stack record.StackID) (resource.LogReader, error) {
	if reader := t.readers[stack]; reader != nil {
		return reader, nil
	}
	reader, err := t.env.Connect(ctx, stack)
	if err == nil {
		t.readers[stack] = reader
	}
	return reader, err
}

// nextGroup returns the group to call, or nil if none is due.
func (t *Tail) nextGroup() *group {
	now := t.env.Now()
	if !t.caughtUp {
		// The group that is furthest behind delays the events of all others.
		return first(t.inFirstPass(), func(a, b *group) int { return a.cursor.position.Compare(b.cursor.position) })
	}
	due := lists.Filter(t.groups, func(g *group) bool { return !g.isRetired && !g.retryAt.After(now) })
	// Every second call goes to the group that was last deployed or written to, because the user is waiting for that one.
	t.turn++
	if t.turn%2 == 1 {
		return first(due, byActivity)
	}
	return first(due, func(a, b *group) int { return a.calledAt.Compare(b.calledAt) })
}

func byActivity(a, b *group) int { return b.activeAt.Compare(a.activeAt) }

func first(groups []*group, compare func(a, b *group) int) *group {
	if len(groups) == 0 {
		return nil
	}
	return slices.MinFunc(groups, compare)
}

func (t *Tail) inFirstPass() []*group {
	return lists.Filter(t.groups, func(g *group) bool { return !g.isRetired && !g.hadFirstPass })
}

// checkEvents turns the unchecked events into entries. The store must have been read since they arrived.
func (t *Tail) checkEvents(ctx context.Context) error {
	for _, event := range t.unchecked {
		if err := ctx.Err(); err != nil { // Searching a whole page for secrets can take seconds.
			return err
		}
		source, isShown := t.last.sourceOf(event.Stream)
		if !isShown {
			continue
		}
		t.last.activeAt = latest(t.last.activeAt, event.At)
		t.pending = append(t.pending, Entry{
			At: event.At, Stack: source.stack, ID: source.id, Name: source.name, Group: t.last.name,
			Stream: event.Stream, Message: t.request.Mask.Text(t.secrets.hide(event.Message)),
		})
	}
	t.unchecked = nil
	return nil
}

// update hands over the notes, and the entries that no group can precede any more.
func (t *Tail) update() Update {
	behind := t.inFirstPass()
	t.caughtUp = t.caughtUp || (len(behind) == 0 && len(t.unchecked) == 0)
	slices.SortStableFunc(t.pending, func(a, b Entry) int { return a.At.Compare(b.At) })
	ready := len(t.pending)
	if !t.caughtUp && !t.request.Unsorted {
		for _, g := range behind {
			ready, _ = slices.BinarySearchFunc(t.pending[:ready], g.cursor.position, func(e Entry, at time.Time) int {
				return e.At.Compare(at)
			})
		}
	}
	if t.caughtUp {
		t.noteGroups()
	}
	u := Update{Entries: t.pending[:ready:ready], Notes: t.notes, CaughtUp: t.caughtUp, NextAt: t.nextAt}
	t.pending = slices.Clone(t.pending[ready:])
	t.notes = nil
	if t.storeErr != nil {
		u.Problems = append(u.Problems, words.LogsStoreUnread.With(t.storeErr))
	}
	for _, g := range t.followed() {
		u.Groups = append(u.Groups, g.name)
		if !g.problem.IsZero() && !slices.ContainsFunc(u.Problems, g.problem.Equal) {
			u.Problems = append(u.Problems, g.problem)
		}
	}
	return u
}

func (t *Tail) followed() []*group {
	return lists.Filter(t.groups, func(g *group) bool { return !g.isRetired })
}

// noteGroups says once which groups do not exist, and that quiet groups lag if there are many.
func (t *Tail) noteGroups() {
	const manyGroups, mostNames = 10, 4
	followed := t.followed()
	var missing []string
	for _, g := range followed {
		if g.isMissing && !g.saidMissing {
			g.saidMissing = true
			missing = append(missing, g.label())
		}
	}
	if missing != nil {
		slices.Sort(missing)
		t.notes = append(t.notes, words.LogsNoGroup.With(words.Some(missing, mostNames)))
	}
	if t.request.Follow && len(followed) > manyGroups && !t.saidLag {
		t.saidLag = true
		round := time.Duration(2*len(followed)) * followingGap
		t.notes = append(t.notes, words.LogsLag.With(len(followed), words.Span(round)))
	}
}

// ErrAllRefused ends a follower whose every log group is denied, or refused for another lasting reason. The update's
// Problems have the reasons.
var ErrAllRefused = errors.New("no log group can be read")

func (t *Tail) refusalOfAll() error {
	followed := t.followed()
	mayBeRead := func(g *group) bool { return !g.isRefused }
	if t.request.Follow && len(followed) > 0 && !slices.ContainsFunc(followed, mayBeRead) {
		return ErrAllRefused
	}
	return nil
}
