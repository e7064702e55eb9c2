// Package planreview shows a plan, collects approvals for exactly that plan, and starts its deploy.
//
// Its one rule: an approval binds to the plan on the screen. Another plan, or a run of this one, voids all of them.
package planreview

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	tea "charm.land/bubbletea/v2"

	"reclaim/engine/deploy"
	"reclaim/engine/event"
	"reclaim/engine/plan"
	"reclaim/engine/record"
	"reclaim/ui/text"
	"reclaim/ui/tui/screen"
	"reclaim/ui/tui/widget"
)

// Port is what this screen asks for.
type Port interface {
	screen.Summaries
	screen.Plans
	Now() time.Time
	Replan(ctx context.Context, s record.StackID, verb plan.Verb, shown *plan.Plan) (*plan.Plan, error)
	Lifetime(ctx context.Context, p *plan.Plan, approvals []deploy.Approval) string
	Deploy(ctx context.Context, p *plan.Plan, approvals []deploy.Approval, sink event.Sink) (deploy.Outcome, error)
}

// Screen is the plan review.
type Screen struct {
	parent   context.Context // of runs: a run outlives the looks of this screen
	ctx      context.Context // of looks
	cancel   context.CancelFunc
	port     Port
	stack    record.StackID
	recovery func(record.StackID, string) screen.Screen
	removal  func(context.Context) (*plan.Plan, error) // makes the plan instead of the port; nil but for a removal

	sum      screen.StackSummary
	word     string // how commands name the stack
	plan     *plan.Plan
	outside  string // says how much of the plan was set outside the template; "" for nothing
	rival    string // note about a newer plan from another source
	loading  string // what is being waited for; "" for nothing
	err      error
	waited   time.Time         // when the end of a countdown last caused a refresh
	used     string            // fingerprint of the plan that was run from here
	by       *record.Execution // carried the plan out, as the store says; nil: none did
	asked    bool              // the plan was made to be reviewed here, and is no leftover
	fresh    bool              // the first plan is made by a look, not read from the store
	approved map[ref]bool
	marked   map[ref]bool     // what the next approval or taking back is about; empty: the item under the cursor
	moved    map[ref][]string // of approvals that another plan voided: what moved

	index
	rows      []row
	filter    *widget.Input
	filtering bool
	unfolded  bool // unchanged items and folded fields are shown
	inFields  bool // the fields pane has the keys
	zoomed    bool // the list or the fields have the screen alone
	order     order
	groups    []group
	goTo      ref // the item to go to once the plan is there
	cursor    widget.Cursor
	window    widget.Cursor // of the lines that rows and headings take
	scroll    widget.Scroll
	measured  drawn // below the list, with all the room there is
	inBrief   drawn
	inFull    drawn
	dialog    *widget.Dialog
}

type ref struct {
	id  string
	gen int
}

func refOf(i *plan.Item) ref { return ref{i.ID, i.Gen} }

// loaded is the answer of a look at the store or the cloud.
type loaded struct {
	of     *Screen
	plan   *plan.Plan
	by     *record.Execution // that carried it out
	sum    screen.StackSummary
	word   string
	err    error
	looked bool
	rival  string
}

// ready is the answer of a look at the credentials for what is to be carried out.
type ready struct {
	of       *Screen
	plan     *plan.Plan
	lifetime string
}

// New makes the screen of a stack; recovery opens the recovery of one of its records.
func New(ctx context.Context, p Port, s record.StackID, recovery func(record.StackID, string) screen.Screen) *Screen {
	own, cancel := context.WithCancel(ctx)
	return &Screen{parent: ctx, ctx: own, cancel: cancel, port: p, stack: s, word: s.String(), recovery: recovery,
		approved: map[ref]bool{}, marked: map[ref]bool{}, moved: map[ref][]string{}, filter: widget.NewInput(longestFilter)}
}

// Looking makes the screen of a stack that looks at the cloud when it is opened, and shows the plan of that.
func Looking(ctx context.Context, p Port, s record.StackID, recovery func(record.StackID, string) screen.Screen) *Screen {
	out := New(ctx, p, s, recovery)
	out.fresh = true
	return out
}

// Asked makes the screen of a stack whose last plan was made just now, to be reviewed: a look makes the same again.
func Asked(ctx context.Context, p Port, s record.StackID, recovery func(record.StackID, string) screen.Screen) *Screen {
	out := New(ctx, p, s, recovery)
	out.asked = true
	return out
}

// Removing makes the screen of a plan that removes some recorded generations of a stack and nothing else. It is made by a
// look at the cloud, when the screen is opened.
func Removing(ctx context.Context, p Port, s record.StackID, removal func(context.Context) (*plan.Plan, error), recovery func(record.StackID, string) screen.Screen) *Screen {
	out := Looking(ctx, p, s, recovery)
	out.removal = removal
	return out
}

// Init reads the last plan from the store, or makes one. A removal is in no store; the one on the screen stays.
func (s *Screen) Init() tea.Cmd {
	if s.fresh {
		s.fresh = false
		return s.look()
	}
	if s.removal != nil {
		return nil
	}
	s.loading = "reading the store…"
	shown := s.plan
	return func() tea.Msg {
		p, by, err := screen.LastPlanned(s.ctx, s.port, s.stack)
		other := rival(shown, p)
		if other != "" {
			p = shown
			by, err = screen.RunOf(s.ctx, s.port, shown)
		}
		sum, word, sumErr := screen.SummaryOf(s.ctx, s.port, s.stack)
		if err == nil {
			err = sumErr
		}
		return loaded{of: s, plan: p, by: by, sum: sum, word: word, err: err, rival: other}
	}
}

// look makes a new plan from a look at the cloud. It only reads.
func (s *Screen) look() tea.Cmd { return s.replan(s.plan) }

// replan makes a new plan with the template, parameters and adoptions of shown.
func (s *Screen) replan(shown *plan.Plan) tea.Cmd {
	if s.loading != "" {
		return nil
	}
	s.loading = "looking at the cloud…"
	verb := plan.VerbDeploy
	if s.plan != nil && !s.leftover() {
		verb = s.plan.Verb
	}
	return func() tea.Msg {
		other := ""
		if shown != nil && s.removal == nil {
			last, _ := s.port.LastPlan(s.ctx, s.stack) // one that cannot be read must not stop a new one
			other = rival(shown, last)
		}
		p, err := s.make(verb, shown)
		sum, word, sumErr := screen.SummaryOf(s.ctx, s.port, s.stack)
		if err == nil {
			err = sumErr
		}
		return loaded{of: s, plan: p, sum: sum, word: word, err: err, looked: true, rival: other}
	}
}

// leftover reports whether the plan removes or takes back, and nobody waits for that any more: it was not carried out when it was made,
// or is done. A look then makes a plan of the template again.
func (s *Screen) leftover() bool {
	if s.plan.Verb == plan.VerbDeploy || s.removal != nil || s.sum.Template == "" {
		return false
	}
	if s.ran() == "" {
		return !s.asked
	}
	return s.by != nil && !s.by.Ended.IsZero() && s.by.Exit == 0
}

// ran says who carried the plan out and how that ended, "" when nobody did. Nothing of it can be approved then.
func (s *Screen) ran() string {
	const next = "l makes a new one"
	switch {
	case s.plan == nil || s.by == nil && s.used != s.plan.Fingerprint:
		return ""
	case s.by == nil:
		return "this plan was run; " + next
	}
	run := "by execution " + s.by.ID
	switch held := s.sum.Hold != nil && s.sum.Hold.Execution == s.by.ID; {
	case held && screen.HolderRuns(s.sum):
		return "this plan is being run " + run + "; w on the stacks screen follows it"
	case held:
		return "this plan was run " + run + ", which holds the stack and has not ended; R steps through what it left"
	case s.by.Ended.IsZero():
		return "this plan was run " + run + ", of which no end is recorded; " + next
	case s.by.Exit != 0:
		run += fmt.Sprintf(", exit %d", s.by.Exit)
	}
	return strings.TrimSuffix("this plan was run "+run+": "+s.by.Result, ": ") + "; " + next
}

func (s *Screen) make(verb plan.Verb, shown *plan.Plan) (*plan.Plan, error) {
	if s.removal != nil {
		return s.removal(s.ctx)
	}
	return s.port.Replan(s.ctx, s.stack, verb, shown)
}

// Update takes what was read.
func (s *Screen) Update(msg tea.Msg) (screen.Screen, tea.Cmd) {
	switch msg := msg.(type) {
	case loaded:
		if msg.of == s {
			return s, s.take(msg)
		}
	case ready:
		if msg.of == s && msg.plan == s.plan {
			s.loading = ""
			s.confirm(msg.lifetime)
		}
	case screen.Tick:
		return s, s.afterCountdown(msg)
	case screen.Shown:
		return s, s.Init()
	}
	return s, nil
}

// afterCountdown refreshes once when a wait is over, unless a new plan would drop the operator's work.
func (s *Screen) afterCountdown(t screen.Tick) tea.Cmd {
	over := func(it plan.Item) bool { return it.Finding != nil && t.Ended(it.Finding.Until, s.waited) }
	if s.closed() != "" || s.leftover() || s.dialog != nil || len(s.approved)+len(s.marked) > 0 || !slices.ContainsFunc(s.plan.Items, over) {
		return nil
	}
	s.waited = t.Now
	return s.look()
}

func (s *Screen) take(m loaded) tea.Cmd {
	s.loading, s.err = "", m.err
	if m.err != nil {
		return nil
	}
	was := s.plan
	s.sum, s.word, s.by, s.rival = m.sum, m.word, m.by, m.rival
	if m.plan == nil {
		s.plan, s.index = nil, indexOf(nil)
		s.arrange()
		return nil
	}
	moved := s.plan != nil && s.plan.Fingerprint != m.plan.Fingerprint
	dropped := len(s.approved)
	if moved {
		s.void(m.plan)
	}
	s.plan, s.index, s.outside = m.plan, indexOf(m.plan), ""
	if n := m.plan.CountOutside(); n > 0 {
		s.outside = text.OutsideCount(n)
	}
	if m.looked {
		s.used = ""
	}
	top := s.cursor.At == 0 && s.goTo == (ref{})
	s.arrange()
	if top { // who has not moved yet reads from the start
		s.cursor.Set(0, len(s.rows))
	}
	if was != nil && was.Verb != m.plan.Verb && m.looked {
		text := "This is a plan of the template again, and not the " + string(was.Verb) + " from before."
		if dropped > 0 {
			text += " What was approved of that is dropped."
		}
		return notice("%s", text)
	}
	if moved && dropped > 0 {
		return screen.Tell(screen.Notice{Text: "Another plan now: " + widget.Count(dropped, "approval") + " dropped" + s.movedIDs() + ". Review it again."})
	}
	return nil
}

// void drops the approvals of the plan on the screen, and keeps what moved of each item that was approved.
func (s *Screen) void(next *plan.Plan) {
	s.moved = map[ref][]string{}
	item := next.Finder()
	for r := range s.approved {
		switch is := item(r.id, r.gen); {
		case is == nil:
		case is.Action != s.byRef[r].Action:
			s.moved[r] = []string{fmt.Sprintf("it was to %s, and is %s now", s.byRef[r].Action, is.Action)}
		default:
			s.moved[r] = plan.Moved(s.byRef[r], is)
		}
	}
	s.approved, s.marked, s.dialog = map[ref]bool{}, map[ref]bool{}, nil
}

// movedIDs are the items that were approved and are not as they were.
func (s *Screen) movedIDs() string {
	var ids []string
	for r, what := range s.moved {
		if len(what) > 0 {
			ids = append(ids, r.id)
		}
	}
	if len(ids) == 0 {
		return ""
	}
	slices.Sort(ids)
	return "; moved: " + some(ids)
}

// current is the item under the cursor, nil on the folded line.
func (s *Screen) current() *plan.Item {
	if s.cursor.At < len(s.rows) {
		return s.rows[s.cursor.At].item
	}
	return nil
}

// Title is the place.
func (s *Screen) Title() string {
	if s.removal != nil {
		return "remove › " + s.stack.String()
	}
	return "plan › " + s.stack.String()
}

// Facts are the hold, the age of the oldest look, and the plan's name.
func (s *Screen) Facts(now time.Time) []string {
	hold := screen.HoldWord(s.sum)
	if s.plan == nil {
		return []string{hold}
	}
	read, name := "read "+screen.Age(now, s.oldest), screen.ShortPrint(s.plan.Fingerprint)
	if s.plan.Verb != plan.VerbDeploy {
		name = string(s.plan.Verb) + " " + name
	}
	if s.sum.Hold != nil {
		return []string{name, read, hold}
	}
	return []string{hold, read, name}
}

// Close ends a look that is under way.
func (s *Screen) Close() { s.cancel() }
