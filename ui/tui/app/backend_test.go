package app

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	lines "reclaim/engine/command"
	"reclaim/engine/deploy"
	"reclaim/engine/event"
	"reclaim/engine/plan"
	"reclaim/engine/record"
	"reclaim/engine/recovery"
	"reclaim/engine/resource"
	"reclaim/ui/text"
	"reclaim/ui/tui/recorded"
	"reclaim/ui/tui/screen"
	"reclaim/ui/tui/screen/orphans"
)

// recording is what the program told its interface while a shop deployed for days and one of its deploys was killed. `make record` writes it.
var recording = sync.OnceValue(func() []recorded.Line {
	list, err := recorded.Read("../../../testdata/events/shop.ndjson")
	if err != nil {
		panic(err)
	}
	return list
})

// moment is a point of the story.
type moment string

const (
	running moment = "running" // a deploy of another process is in the middle of three creates
	killed  moment = "killed"  // it is dead, and holds its stack
	free    moment = "free"    // its hold was cleared, and what it left is still to be decided
)

// first is the line that a moment begins with.
func (m moment) first() int {
	return slices.IndexFunc(recording(), func(l recorded.Line) bool { return l.Moment == string(m) })
}

// line is what was told last when something was asked, up to the end of a moment.
func (m moment) line(is func(*recorded.Line) bool) *recorded.Line {
	all, past := recording(), false
	for i := len(all) - 1; i >= 0; i-- {
		if past = past || all[i].Moment == string(m); past && is(&all[i]) {
			return &all[i]
		}
	}
	return nil
}

// told is what the program answered, anew each time. Screens may ask with what a test has made hostile; the program was asked without that.
func told[T any](m moment, ask string, with ...any) (T, error) {
	bad := must(json.Marshal(hostile))
	for i := range with {
		with[i] = json.RawMessage(bytes.ReplaceAll(must(json.Marshal(with[i])), bad[1:len(bad)-1], nil))
	}
	l := m.line(func(l *recorded.Line) bool { return l.Is(ask, with...) })
	if l == nil {
		var none T
		return none, fmt.Errorf("%s %s to %s", untold, ask, with)
	}
	return recorded.Answer[T](l)
}

// untold begins the error of a question that the program was not asked in the story.
const untold = "the story does not say the answer of"

// must is an answer that was no error.
func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// events are those of a run, anew each time: tests poison what screens are told.
func events(l *recorded.Line) []event.Envelope {
	var out []event.Envelope
	if err := json.Unmarshal(must(json.Marshal(l.Events)), &out); err != nil {
		panic(err)
	}
	return out
}

// emitted gives sink the events of a run, and returns how it ended.
func emitted(l *recorded.Line, sink event.Sink) (deploy.Outcome, error) {
	for _, e := range events(l) {
		sink.Emit(e)
	}
	return recorded.Answer[deploy.Outcome](l)
}

func inAWS(name string) record.StackID {
	return record.StackID{Name: name, Scope: resource.Scope{Partition: "aws", Account: "123456789012", Region: "eu-west-1"}}
}

// The stacks of the story.
var (
	shop    = inAWS("orders-prod")
	refunds = inAWS("refunds-prod")
	search  = inAWS("search-prod")
)

// now is when the killed deploy is looked at.
var now = recording()[killed.first()].At

// dead is the execution that is killed.
func dead() *record.Hold { return must(told[[]StackSummary](killed, "Stacks"))[0].Hold }

func planOf(m moment, s record.StackID) *plan.Plan { return must(told[*plan.Plan](m, "LastPlan", s)) }

// ran are the runs of the orders stack, newest first.
func ran() []record.Execution { return must(told[screen.History](free, "History", shop)).Runs }

// ranBy is the newest run with a verb by somebody.
func ranBy(verb, user string) record.Execution {
	runs := ran()
	return runs[slices.IndexFunc(runs, func(e record.Execution) bool { return e.Verb == verb && e.Owner.User == user && !e.Ended.IsZero() })]
}

// itemOf is the newest generation of a resource in a plan.
func itemOf(p *plan.Plan, id string) *plan.Item {
	at := -1
	for i := range p.Items {
		if p.Items[i].ID == id && (at < 0 || p.Items[i].Gen > p.Items[at].Gen) {
			at = i
		}
	}
	return &p.Items[at]
}

func findings(look bool) []recovery.Finding {
	return must(told[[]recovery.Finding](killed, "Findings", shop, look))
}

// copied are the IDs of the API and of its copy.
func copied() (string, string) {
	c := findings(true)[1].Candidates
	return c[0].Physical, c[1].Physical
}

// backend answers as the program did at a moment of the story, unless a test has other answers. It counts what would change anything.
type backend struct {
	moment
	of    record.StackID // whose screens are opened
	flags lines.Flags
	mu    sync.Mutex
	clock time.Time

	summaries func() []StackSummary
	plan      *plan.Plan // of every stack
	planless  bool       // no plan is kept
	findings  func(look bool) []recovery.Finding
	looks     func() error // of a look at findings that fails
	replan    func() (*plan.Plan, error)
	run       func(ctx context.Context, sink event.Sink) (deploy.Outcome, error)
	lifetime  func() string
	watch     func(ctx context.Context, sink event.Sink) (deploy.Outcome, error)
	history   func() (screen.History, error)
	journal   func(execution string) (screen.Journal, error)
	recorded  func(execution string) ([]event.Envelope, error)
	rollback  func(execution string) (*plan.Plan, error)
	orphans   []text.Orphan
	said      func(o *text.Orphan) // changes what a look at an orphan says
	fails     error                // of a look at orphans

	replanned *plan.Plan
	replans   []plan.Verb
	deploys   [][]deploy.Approval
	recovers  []deploy.RecoverRequest
	decisions []record.Decision
	watched   []record.Hold
	sights    [][]string // IDs of each look
	resolves  [][]orphans.Resolve
}

func newBackend() *backend {
	b := &backend{of: shop}
	b.at(free)
	return b
}

// at makes it another moment.
func (b *backend) at(m moment) {
	b.moment, b.clock = m, recording()[m.first()].At
	b.orphans = must(told[[]text.Orphan](m, "Orphans"))
}

// holder makes it the moment when the stack is held, by somebody of whom this is said.
func (b *backend) holder(alive string) {
	b.at(killed)
	b.summaries = func() []StackSummary {
		list := must(told[[]StackSummary](killed, "Stacks"))
		list[0].HoldAlive = alive
		return list
	}
}

func (b *backend) Now() time.Time              { b.mu.Lock(); defer b.mu.Unlock(); return b.clock }
func (b *backend) Line(words ...string) string { return b.flags.Line(words...) }
func (b *backend) StorePath() string           { return must(told[string](b.moment, "StorePath")) }
func (b *backend) Who() string                 { return must(told[string](b.moment, "Who")) }
func (b *backend) Types() []*resource.Schema {
	return must(told[[]*resource.Schema](b.moment, "Types"))
}

func (b *backend) Stacks(context.Context) ([]StackSummary, error) {
	if b.summaries != nil {
		return b.summaries(), nil
	}
	return told[[]StackSummary](b.moment, "Stacks")
}

func (b *backend) Counts(_ context.Context, s record.StackID) (screen.Counts, error) {
	return told[screen.Counts](b.moment, "Counts", s)
}

func (b *backend) Watch(ctx context.Context, h record.Hold, sink event.Sink) (deploy.Outcome, error) {
	b.mu.Lock()
	b.watched = append(b.watched, h)
	b.mu.Unlock()
	if b.watch != nil {
		return b.watch(ctx, sink)
	}
	o, err := emitted(b.line(func(l *recorded.Line) bool { return l.Ask == "Watch" }), sink)
	if b.moment == running { // and goes on
		<-ctx.Done()
		return o, ctx.Err()
	}
	return o, err
}

func (b *backend) History(_ context.Context, s record.StackID) (screen.History, error) {
	if b.history != nil {
		return b.history()
	}
	return told[screen.History](b.moment, "History", s)
}

func (b *backend) Journal(_ context.Context, s record.StackID, execution string) (screen.Journal, error) {
	if b.journal != nil {
		return b.journal(execution)
	}
	return told[screen.Journal](b.moment, "Journal", s, execution)
}

func (b *backend) Recorded(_ context.Context, execution string) ([]event.Envelope, error) {
	if b.recorded != nil {
		return b.recorded(execution)
	}
	return told[[]event.Envelope](b.moment, "Recorded", execution)
}

func (b *backend) Rollback(_ context.Context, s record.StackID, execution string) (*plan.Plan, error) {
	if b.rollback != nil {
		return b.rollback(execution)
	}
	var err error
	b.plan, err = told[*plan.Plan](b.moment, "Rollback", s, execution)
	return b.plan, err
}

func (b *backend) LastPlan(_ context.Context, s record.StackID) (*plan.Plan, error) {
	if b.plan != nil || b.planless {
		return b.plan, nil
	}
	return told[*plan.Plan](b.moment, "LastPlan", s)
}

func (b *backend) Findings(_ context.Context, s record.StackID, look bool) ([]recovery.Finding, error) {
	if look && b.looks != nil {
		return nil, b.looks()
	}
	if b.findings != nil {
		return b.findings(look), nil
	}
	return told[[]recovery.Finding](b.moment, "Findings", s, look)
}

func (b *backend) Enter(_ context.Context, s record.StackID, id string, gen int, physical string) (recovery.Finding, error) {
	return told[recovery.Finding](b.moment, "Enter", s, id, gen, physical)
}

// Replan finds everything as it was, unless a test says otherwise.
func (b *backend) Replan(ctx context.Context, s record.StackID, verb plan.Verb, shown *plan.Plan) (*plan.Plan, error) {
	b.mu.Lock()
	b.replans, b.replanned = append(b.replans, verb), shown
	b.mu.Unlock()
	if b.replan != nil {
		return b.replan()
	}
	return b.LastPlan(ctx, s)
}

// moved is a look after somebody has changed the function.
func moved() (*plan.Plan, error) {
	return told[*plan.Plan](free, "Replan", shop, plan.VerbDeploy, (*plan.Plan)(nil))
}

func (b *backend) Lifetime(context.Context, *plan.Plan, []deploy.Approval) string {
	if b.lifetime != nil {
		return b.lifetime()
	}
	return ""
}

func (b *backend) Deploy(ctx context.Context, p *plan.Plan, a []deploy.Approval, sink event.Sink) (deploy.Outcome, error) {
	b.mu.Lock()
	b.deploys = append(b.deploys, a)
	b.mu.Unlock()
	return b.carriesOut(ctx, sink, "Deploy", p, a)
}

func (b *backend) Recover(ctx context.Context, r deploy.RecoverRequest, sink event.Sink) (deploy.Outcome, error) {
	b.mu.Lock()
	b.recovers = append(b.recovers, r)
	b.mu.Unlock()
	return b.carriesOut(ctx, sink, "Recover", r)
}

// carriesOut is the run of the story that was asked for with the same words, or else its longest, at the time when it has ended.
func (b *backend) carriesOut(ctx context.Context, sink event.Sink, ask string, with ...any) (deploy.Outcome, error) {
	if b.run != nil {
		return b.run(ctx, sink)
	}
	l := free.line(func(l *recorded.Line) bool { return l.Is(ask, with...) })
	if l == nil {
		l = free.line(func(l *recorded.Line) bool { return l.Ask == ask })
	}
	b.mu.Lock()
	b.clock = l.Events[len(l.Events)-1].At
	b.mu.Unlock()
	return emitted(l, sink)
}

func (b *backend) Decide(_ context.Context, d record.Decision) error {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.decisions = append(b.decisions, d)
	return nil
}

// orphan changes one of the orphans.
func (b *backend) orphan(id string, change func(o *text.Orphan)) {
	o := &b.orphans[slices.IndexFunc(b.orphans, func(o text.Orphan) bool { return o.ID == id })]
	change(o)
}

func (b *backend) Orphans(context.Context) ([]text.Orphan, error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	return slices.Clone(b.orphans), nil
}

func (b *backend) Sight(_ context.Context, list []recovery.Orphan) ([]text.Orphan, error) {
	if b.fails != nil {
		return nil, b.fails
	}
	out := make([]text.Orphan, len(list))
	var ids []string
	for i, o := range list {
		ids = append(ids, o.ID)
		out[i] = text.Orphan{Orphan: o, Seen: b.sighting(&o)}
		if b.said != nil {
			b.said(&out[i])
		}
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	b.sights = append(b.sights, ids)
	return out, nil
}

// sighting is what the cloud said of an orphan.
func (m moment) sighting(o *recovery.Orphan) *recovery.Sighting {
	all := must(recorded.Answer[[]text.Orphan](m.line(func(l *recorded.Line) bool { return l.Ask == "Sight" })))
	id := strings.ReplaceAll(o.ID, hostile, "")
	if i := slices.IndexFunc(all, func(s text.Orphan) bool { return s.ID == id && s.Gen == o.Gen }); i >= 0 {
		return all[i].Seen
	}
	return &recovery.Sighting{State: recovery.SightAbsent, Summary: "nothing was found where it was, nor by its nonces"} // added by a test
}

// Resolve is that of the story where the same was decided, and else says alike. What is resolved is gone.
func (b *backend) Resolve(_ context.Context, s record.StackID, list []orphans.Resolve, sink event.Sink) (deploy.Outcome, error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.resolves = append(b.resolves, list)
	defer func() {
		b.orphans = slices.DeleteFunc(slices.Clone(b.orphans), func(o text.Orphan) bool {
			return o.Stack == s && slices.ContainsFunc(list, func(r orphans.Resolve) bool { return r.Orphan.ID == o.ID })
		})
	}()
	if l := free.line(func(l *recorded.Line) bool { return l.Ask == "Resolve" }); decided(l) == asText(list) {
		b.clock = l.Events[len(l.Events)-1].At
		return emitted(l, sink)
	}
	emit := emitter(sink, b.clock)
	out := deploy.Outcome{Execution: "e-a002", Summary: fmt.Sprintf("%d done", len(list))}
	emit(0, event.Began{Stack: s, Verb: "forget"})
	for _, r := range list {
		emit(time.Second, event.Settled{ID: r.Orphan.ID, Gen: r.Orphan.Gen, Action: string(r.To), Result: event.Done})
		out.Items = append(out.Items, deploy.ItemResult{ID: r.Orphan.ID, Gen: r.Orphan.Gen, Type: r.Orphan.Type, Action: string(r.To), Result: event.Done})
	}
	return out, nil
}

// decided are the decisions that a line of the story carries out.
func decided(l *recorded.Line) string {
	var list []orphans.Resolve
	if err := json.Unmarshal(l.With[1], &list); err != nil {
		panic(err)
	}
	return asText(list)
}

func asText(list []orphans.Resolve) string {
	var out []string
	for _, r := range list {
		out = append(out, fmt.Sprintf("%s %s of %s", r.To, r.Orphan.ID, r.Orphan.Stack.Name))
	}
	return strings.Join(out, ", ")
}

func (b *backend) Removal(_ context.Context, s record.StackID, refs []record.Ref) (*plan.Plan, error) {
	return told[*plan.Plan](b.moment, "Removal", s, refs)
}

// changed is how often something was asked that changes the store or the cloud.
func (b *backend) changed() int {
	b.mu.Lock()
	defer b.mu.Unlock()
	return len(b.deploys) + len(b.recovers) + len(b.decisions) + len(b.resolves)
}

// emitter emits what no run of the story says, some time after one of its moments.
func emitter(sink event.Sink, from time.Time) func(after time.Duration, e event.Event) {
	return func(after time.Duration, e event.Event) {
		sink.Emit(event.Envelope{At: from.Add(after), Execution: "e-a001", Event: e})
	}
}

// lookingScene is a look at many orphans while its first batch is under way.
func lookingScene(t testing.TB) *operator {
	o := at(StartOrphans, manyOrphans)(t)
	o.r.Update(key("a")) // whose answer does not come
	return o
}

// manyOrphans adds forty tombstones to those of the story.
func manyOrphans(b *backend) {
	one := b.orphans[slices.IndexFunc(b.orphans, func(o text.Orphan) bool { return o.ID == "TestApi" })]
	for i := range 40 {
		tomb := *one.Tombstone
		tomb.ID, tomb.Seq = fmt.Sprintf("Api%02d", i), uint64(1000+i)
		more := one
		more.ID, more.Tombstone = tomb.ID, &tomb
		b.orphans = append(b.orphans, more)
	}
}
