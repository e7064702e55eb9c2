package deploy

import (
	"cmp"
	"context"
	"slices"
	"sync"
	"time"

	"reclaim/engine/action"
	"reclaim/engine/command"
	"reclaim/engine/crash"
	"reclaim/engine/diff"
	"reclaim/engine/event"
	"reclaim/engine/plan"
	"reclaim/engine/record"
	"reclaim/engine/recovery"
	"reclaim/engine/resource"
	"reclaim/engine/value"
	"reclaim/engine/verdict"
	"reclaim/engine/words"
)

// shared is the state that all tasks of a run share.
type shared struct {
	env        Env
	stack      record.StackID
	stores     []string // our store ID and its ancestors
	resumeArgs []string // arguments of the command to suggest next; may be nil
	hold       record.Hold
	journal    *journal
	out        *emitter
	halt       *halt
	known      *plan.Known
	nests      *plan.Nests
	atStart    *plan.State
	hosts      map[string]record.Owner // of earlier runs; see loadHosts
	slots      chan struct{}           // one slot for each of --parallel

	siblings siblings
	turns    sync.Map // shared object → *sync.Mutex
	used     sync.Map // record.Ref → when this run last changed something that depends on it
}

// source gives a task its desired params.
type source struct {
	resolve   func(ctx context.Context, rec *record.Record) (plan.Resolved, error)
	dependsOn []string
	policies  [2]string
	stackID   string // AWS::StackId
}

// task creates, updates or removes one resource.
type task struct {
	*shared
	planned  *plan.Item
	provider resource.Provider
	wanted   *source // nil: to be removed
	gen      int     // of the record to remove; 0: the current one
	grants   []plan.Grant
	newName  string
	adopt    *string
	undo     string // the run that is being rolled back

	auto     bool             // may recover automatically (S19)
	decision *record.Decision // the user's decision; used once
	dataLoss bool             // a decision to delete may destroy data
	recovers bool             // part of a recovery, which has no plan
	choice   action.Kind      // the latest recovery choice
	// follows lists the allowed actions of a task that has no plan item: an old generation's removal, or a recovery.
	follows []action.Kind

	afterWait       action.Kind   // the first action after a planned wait
	asked           []string      // params that the template changed, found after a wait
	acted           bool          // this run has changed the resource or its record
	oldDependencies *[]record.Ref // dependencies to restore if no call of the update is executed
	fixed           []value.Path  // fields that the service refused to change in place
	cameBack        bool          // the read after the delete found another object at the key
	attempts        int
	polls           int // reads that did not show the new object yet

	release  func()           // lets dependents start; nil where they wait for the task's end
	lastRead *plan.Prefetched // a read that the next round need not repeat
}

// ending is a step's result. Without a result, the task continues.
type ending struct {
	result event.Result
	reason string
}

func (e ending) ended() bool { return e.result != "" }

// proceed lets the task continue.
var proceed = ending{}

// replan skips an update's remaining calls and starts the next round.
var replan = ending{reason: "decided again"}

func done(reason string) ending { return ending{event.Done, reason} }

func failed(err error) ending { return ending{event.Failed, err.Error()} }

func ends(result event.Result, why words.Fact) ending { return ending{result, why.String()} }

// step runs one action.
type step func(t *task, ctx context.Context, s *plan.Subject, it *plan.Item) ending

// steps has an entry for every action.
var steps = map[action.Kind]step{
	action.Create:  (*task).create,
	action.Update:  (*task).update,
	action.Replace: (*task).replace,
	action.Delete:  (*task).delete,
	action.Noop:    (*task).unchanged,
	action.Reclaim: (*task).reclaim,
	action.Adopt:   (*task).takeOver,
	action.Wait:    (*task).wait,
	action.Retain:  (*task).retain,
	action.Blocked: (*task).blocked,
}

// maxRounds limits the rounds of read, decide and act for one resource.
const maxRounds = 24

// reconcile reads, decides and acts until the resource is finished or blocked.
func (t *task) reconcile(ctx context.Context) ItemResult {
	ctx = crash.With(ctx, t.planned.ID)
	for round := range maxRounds {
		if end := t.mayContinue(ctx, round); end.ended() {
			return t.end(end)
		}
		//seed:record-gone
		if t.wanted == nil && t.record() == nil {
			return t.end(ends(event.Unchanged, words.RunRecordGone.With()))
		}
		s, err := t.observe(ctx)
		if err != nil {
			return t.end(failed(err))
		}
		it := plan.Decide(s)
		if s.Custom != nil {
			if end := t.custom(ctx, &s, &it); end.ended() {
				return t.end(end)
			}
			continue
		}
		if end := t.applyVerdict(ctx, &s, &it); end.ended() {
			return t.end(end)
		}
		if end := t.permit(&it); end.ended() {
			return t.end(end)
		}
		if t.afterWait == "" && it.Action != action.Wait && it.Action != action.Noop {
			t.afterWait = it.Action
		}
		act := steps[it.Action]
		if s.Void != nil && it.CanRun() && it.Action != action.Wait {
			act = (*task).dropUnwanted
		}
		if end := act(t, ctx, &s, &it); end.ended() {
			return t.end(end)
		}
	}
	return t.end(failed(words.RunKeepsChanging.With(maxRounds)))
}

// mayContinue ends a task if the run is stopping, and waits for an earlier run's call before the first round.
func (t *task) mayContinue(ctx context.Context, round int) ending {
	if err := t.halt.stopped(); err != nil {
		return ending{event.Skipped, err.Error()}
	}
	if ctx.Err() != nil {
		return ends(event.Skipped, words.RunStopped.With())
	}
	if why := t.halt.draining(); why != "" && round == 0 {
		return ends(event.Skipped, words.RunNotStarted.With(words.Stopping(why)))
	}
	if round == 0 {
		if end := t.awaitEarlierCall(ctx); end.ended() {
			return end
		}
		return t.finishRunning(ctx)
	}
	return proceed
}

func (t *task) record() *record.Record {
	if t.gen > 0 {
		return t.journal.generation(t.planned.ID, t.gen)
	}
	return t.journal.current(t.planned.ID)
}

// observe resolves the desired params and reads the object.
func (t *task) observe(ctx context.Context) (plan.Subject, error) {
	rec := t.record()
	s := plan.Subject{
		ID: t.planned.ID, Provider: t.provider, Stores: t.stores, Sealer: t.env.Sealer, Now: t.env.Clock.Now(),
		Stack: t.stack, Flags: t.env.Flags, Record: rec, LastGen: t.journal.lastGen(t.planned.ID), Preflight: true,
		NewName: t.newName, Adopt: t.adopt, Fixed: t.fixed, State: t.atStart,
		Retired: t.journal.replacedGenerations(t.planned.ID),
	}
	if c := t.journal.current(t.planned.ID); c != nil && rec != nil {
		s.Current = c.Gen == rec.Gen
	}
	if t.undo != "" && rec != nil {
		s.Undo = plan.UndoOf(t.undo, rec, t.journal.generations(rec.ID))
	}
	if t.wanted != nil {
		res, err := t.wanted.resolve(ctx, rec)
		if err != nil {
			return s, err
		}
		if !t.recovers {
			s.Template = t.hold.Template
		}
		s.Wanted, s.Desired, s.Generated, s.Name = true, res.Desired, res.Generated, res.Name
		s.DependsOn, s.Policies, s.Refs = t.wanted.dependsOn, t.wanted.policies, t.refs(t.wanted.dependsOn)
	}
	s.Inside = t.nests.Kept(rec, t.journal.all, t.journal.tombstones, func(string) bool { return false }) // replaced children are already retired
	if t.decision != nil {
		s.Entered = t.decision.Entered
	}
	t.phase("look", "", time.Time{})
	s.Prefetched, t.lastRead = t.lastRead, nil
	err := t.refresh(ctx, &s)
	broken := s.Look.Obs != nil && s.Look.Obs.Failed && t.planned.Incomplete != "" && !t.acted // a new one that fails too is kept
	s.Remake = rec != nil && (rec.Incomplete != "" || broken) && slices.Contains(t.grants, plan.GrantDeleteFirst)
	t.drainExpired(s.Look.Err)
	if s.Void != nil {
		s.Inside = t.nests.Kept(s.Record, t.journal.all, t.journal.tombstones, func(string) bool { return false })
	}
	return s, err
}

// refresh reads the object. It retries while reads lag: they show a new object without its parts, or a deleted one (S44).
func (t *task) refresh(ctx context.Context, s *plan.Subject) (err error) {
	asked, retries := *s, &retrier{t: t, rec: s.Record}
	for n := 0; ; n++ {
		s.Now, s.DeleteLags = t.env.Clock.Now(), false
		t.call(func() { err = plan.Observe(ctx, t.planEnv(), s) })
		partial := asked.Record != nil && resource.Is(s.Look.Err, resource.NotReady) && retries.recent(asked.Record.TouchedAt)
		switch {
		case err != nil:
			return err
		//seed:await-deleted
		case s.DeleteLags:
			t.phase("wait", words.DeleteLags.With().String(), time.Time{})
			if !t.poll(ctx, n) {
				return context.Canceled
			}
		case !partial || !retries.pause(ctx, s.Look.Err):
			return nil
		}
		*s = asked
		s.Prefetched = nil
	}
}

func (t *shared) planEnv() plan.Env {
	return plan.Env{Store: t.env.Store, Cloud: t.env.Cloud, Sealer: t.env.Sealer, Now: t.env.Clock.Now, Flags: t.env.Flags}
}

func (t *task) refs(ids []string) []record.Ref {
	var out []record.Ref
	for _, id := range ids {
		if r := t.journal.current(id); r != nil {
			out = append(out, r.Ref())
		}
	}
	return out
}

// applyVerdict applies the user's decision or the automatic choice (S19) to an uncertain record.
func (t *task) applyVerdict(ctx context.Context, s *plan.Subject, it *plan.Item) ending {
	f := s.Finding
	if f == nil {
		return proceed
	}
	if d := t.decision; d != nil {
		t.decision = nil
		return t.applyDecision(ctx, s, it, d)
	}
	if it.Action == action.Blocked {
		t.emitVerdict(f, "", "")
		return proceed
	}
	//seed:verdict-gone
	if f.Verdict == verdict.Gone { // the plan creates it again or drops its record
		t.emitVerdict(f, "", "")
		if t.follows != nil {
			return ends(event.Done, words.RunNothingToRecover.With(f.Summary))
		}
		return proceed
	}
	if !f.Auto || !t.auto {
		t.emitVerdict(f, "", "")
		return ending{event.Unsure, cmp.Or(f.Summary, string(f.Verdict))}
	}
	switch {
	case f.Default == action.Wait:
		t.emitVerdict(f, action.Wait, "")
	case f.Default == action.Retry && it.Action != action.Create:
		t.emitVerdict(f, "", "") // a removal never retries a create
	default:
		t.emitVerdict(f, f.Default, "beyond doubt")
	}
	if c := f.Target(); c != nil {
		//seed:target
		return t.choose(f, c.Physical)
	}
	return proceed
}

// applyDecision applies the user's decision, unless its facts have changed (S17).
func (t *task) applyDecision(ctx context.Context, s *plan.Subject, it *plan.Item, d *record.Decision) ending {
	f := s.Finding
	//seed:decision-facts
	if d.Rev != f.Rev || d.Facts != f.Facts || d.Verdict != string(f.Verdict) {
		return ends(event.Stale, words.RunDecisionVoid.With(words.Choice(string(d.Choice)), listChanges(changesSince(d, f)), f.Summary))
	}
	if _, ok := f.Option(d.Choice, d.Physical); !ok {
		return ends(event.Blocked, words.RunNotOffered.With(words.Choice(string(d.Choice)), words.Verdict(string(f.Verdict))))
	}
	t.emitVerdict(f, d.Choice, "decided by "+d.Who)
	it.Reason, it.Needs = "", nil
	switch d.Choice {
	case action.Reclaim, action.Continue:
		it.Action = action.Reclaim
		return t.choose(f, d.Physical)
	case action.Adopt:
		it.Action = action.Adopt
		return t.choose(f, d.Physical)
	case action.Retry:
		it.Action = action.Create
	case action.Wait:
		it.Action = action.Wait
	case action.Abandon:
		return t.abandon(ctx, s, d)
	case action.Delete:
		if end := t.choose(f, d.Physical); end.ended() {
			return end
		}
		return t.deleteFound(ctx, s)
	default:
		return ends(event.Unsure, words.RunLeftAlone.With(f.Summary))
	}
	return proceed
}

// choose removes all other candidates from the finding.
func (t *task) choose(f *recovery.Finding, physical string) ending {
	var kept []recovery.Candidate
	for _, c := range f.Candidates {
		if physical == "" || c.Physical == physical {
			kept = append(kept, c)
		}
	}
	if len(kept) != 1 || kept[0].Observation == nil {
		return ends(event.Blocked, words.RunChooseOne.With(t.planned.ID))
	}
	f.Candidates = kept
	return proceed
}

// permit ends the task if the action goes beyond what was approved.
func (t *task) permit(it *plan.Item) ending {
	switch it.Action {
	case action.Noop, action.Blocked, action.Wait:
		return proceed
	}
	if end := fits(it); end.ended() {
		return end
	}
	if t.follows != nil {
		return t.permitFollowing(it)
	}
	if t.planned.Action == action.Wait && !t.withinPlan(it) {
		return ends(event.Stale, words.RunUnplannedAfterWait.With(it.Detail))
	}
	if it.Action == action.Adopt && t.acted { // the approval was for one object only
		return ends(event.Stale, words.RunOtherTakenOver.With(it.Detail))
	}
	var missing []plan.Grant
	for _, g := range it.Needs {
		if g == plan.GrantChange && t.acted {
			continue // this finishes an approved change
		}
		if !slices.Contains(t.grants, g) {
			missing = append(missing, g)
		}
	}
	if len(missing) > 0 {
		return notApproved(it, missing)
	}
	if t.acted || t.withinPlan(it) {
		return t.permitFields(it)
	}
	return ends(event.Stale, words.RunPlanOutdated.With(listChanges(plan.Moved(t.planned, it))))
}

// maxParams limits a resource's params, in bytes of JSON. A record has up to three copies and must fit into 1 MiB (S8).
const maxParams = 320 << 10

// fits refuses params that are too large to record, before anything is sent.
func fits(it *plan.Item) ending {
	switch it.Action {
	case action.Create, action.Update, action.Replace:
	default:
		return proceed
	}
	size, err := record.Size(it.Desired)
	if err != nil {
		return failed(words.RunNotEncoded.With(err))
	}
	if size > maxParams {
		return failed(words.RunTooLarge.With(size, maxParams))
	}
	return proceed
}

// permitFollowing limits a task without a plan item. A recovery only retries creates, and never makes a doubtful or lossy update.
func (t *task) permitFollowing(it *plan.Item) ending {
	doubted := it.Action == action.Update && (slices.Contains(it.Needs, plan.GrantPresumed) || it.Loss != "")
	if slices.Contains(t.follows, it.Action) && (it.Action != action.Create || it.Finding != nil) && !doubted {
		return proceed
	}
	return ends(event.Done, words.RunLeftForPlan.With(it.Detail))
}

// withinPlan reports whether the run's first decision stays within the plan.
func (t *task) withinPlan(it *plan.Item) bool {
	p := t.planned
	switch {
	case p.Action == action.Wait:
		return it.Action == action.Create || it.Action == action.Reclaim || it.Action == action.Update || it.Action == action.Delete
	case it.Action == action.Delete && len(it.Calls) == 0:
		return p.Action == action.Delete
	case it.Action == action.Replace && p.MayBeReplaced():
		return it.Facts == p.Facts
	default:
		return it.Action == p.Action && it.Facts == p.Facts
	}
}

// permitFields refuses to write fields that the plan did not show, except on an object that this run created.
func (t *task) permitFields(it *plan.Item) ending {
	switch t.planned.Action {
	case action.Create, action.Replace:
		return proceed
	case action.Wait:
		return t.permitAfterWait(it)
	}
	if it.Action == action.Replace && t.planned.Action != action.Replace && !t.planned.MayBeReplaced() {
		return ends(event.Blocked, words.RunUnplannedReplace.With(it.Detail))
	}
	shown, was := map[string]bool{}, map[value.Path]value.Value{}
	for _, f := range t.planned.Fields {
		//seed:shown-fields
		if was[f.Path] = f.Observed; f.Verdict != diff.Match { // nobody approved writing a field that matched
			shown[f.Path.Top()] = true
		}
	}
	for _, f := range it.Fields {
		if old, compared := was[f.Path]; compared && f.Verdict == diff.Differs && value.Equal(old, f.Observed) {
			shown[f.Path.Top()] = true // the object is unchanged; a dependency gave the field a new value
		}
	}
	write, _, _ := plan.Sort(it.Fields)
	for _, w := range write {
		if !shown[w] {
			return ends(event.Stale, words.RunFieldChanged.With(w))
		}
	}
	return proceed
}

// permitAfterWait allows only the template's changes after a planned wait. The plan could not show drift, so that needs a new plan.
func (t *task) permitAfterWait(it *plan.Item) ending {
	//seed:after-wait
	if t.planned.Status != record.Created {
		return proceed
	}
	for _, f := range it.Fields {
		if f.Immutable || f.Verdict != diff.Differs || slices.Contains(t.asked, f.Path.Top()) {
			continue
		}
		if f.Observed.IsSet() && value.Equal(f.Desired, f.Recorded) {
			return ends(event.Stale, words.RunFieldChangedUnseen.With(f.Path))
		}
		t.asked = append(t.asked, f.Path.Top())
	}
	return proceed
}

// notApproved ends a task that lacks approvals, and names the flags that give them.
func notApproved(it *plan.Item, missing []plan.Grant) ending {
	lacking := *it
	lacking.Needs = missing
	flags := lacking.Approvals(nil)
	if len(flags) == 0 {
		flags = []string{plan.GrantChange.Flag()}
	}
	return ends(event.Blocked, words.RunNotApproved.With(command.Shell(flags...)))
}

// blocked ends a task that may not change anything.
func (t *task) blocked(_ context.Context, s *plan.Subject, it *plan.Item) ending {
	if s.Finding != nil {
		return ending{event.Unsure, it.Detail}
	}
	return ending{event.Blocked, it.Detail}
}

// minWait is a second, the resolution of a service's Date. In crash tests, maxRounds waits still add up to more than that.
func minWait() time.Duration { return max(crash.Scale(time.Second), 100*time.Millisecond) }

// wait sleeps until the resource can be judged again.
func (t *task) wait(ctx context.Context, s *plan.Subject, it *plan.Item) ending {
	if f := s.Finding; f != nil && f.Request != "" {
		return t.await(ctx, f.Request)
	}
	until := t.env.Clock.Now().Add(minWait())
	if f := s.Finding; f != nil {
		until = later(until, f.Until)
	} else if r := s.Record; r != nil && s.Finding == nil {
		until = later(until, windowEnd(r, t.provider.Schema()))
	}
	t.phase("wait", it.Detail, until)
	if t.acted && s.Finding == nil { // a new object mostly shows long before its window ends
		until = earlier(until, t.env.Clock.Now().Add(crash.Scale(firstPause<<t.polls)))
		t.polls++
	}
	if err := t.env.Clock.Sleep(ctx, until.Sub(t.env.Clock.Now())); err != nil {
		return ends(event.Unsure, words.RunStoppedWaiting.With(it.Detail))
	}
	return proceed
}

// unchanged ends a task that has nothing left to do.
func (t *task) unchanged(_ context.Context, s *plan.Subject, _ *plan.Item) ending {
	t.publish(s.Desired, s.Look.Obs.Output)
	if t.acted {
		return done("")
	}
	return ending{event.Unchanged, ""}
}

func (t *task) publish(desired, output value.Map) {
	t.known.Set(t.planned.ID, t.provider.Schema(), desired, output)
}

func (t *task) phase(name, detail string, until time.Time) {
	t.out.emit(event.Phase{ID: t.planned.ID, Gen: t.planned.Gen, Phase: name, Detail: detail, Until: until})
}

func (t *task) emitVerdict(f *recovery.Finding, c action.Kind, by string) {
	if c != "" {
		t.choice = c
	}
	t.out.emit(event.Judged{ID: f.ID, Gen: f.Gen, Row: f.Row, Verdict: string(f.Verdict), Choice: c, By: by})
}

// end emits the task's result. A task that had begun counts as failed, not skipped, if the lock or store is lost.
func (t *task) end(e ending) ItemResult {
	if e.result == event.Skipped && t.acted && t.halt.stopped() != nil {
		e = failed(words.RunCutShort.With(e.reason))
	}
	r := ItemResult{ID: t.planned.ID, Gen: t.planned.Gen, Type: t.planned.Type, Action: string(t.planned.Action),
		Result: e.result, Physical: t.planned.Physical, Reason: e.reason}
	switch {
	case t.recovers:
		r.Action = cmp.Or(string(t.choice), recoverVerb)
	case t.planned.Action == action.Wait:
		r.Action = string(cmp.Or(t.afterWait, action.Wait))
	}
	if rec := t.record(); rec != nil && rec.Physical != "" {
		r.Physical, r.Gen = rec.Physical, rec.Gen
	}
	t.out.emit(event.Settled{ID: r.ID, Gen: r.Gen, Action: r.Action, Result: r.Result, Physical: r.Physical, Reason: r.Reason})
	return r
}
