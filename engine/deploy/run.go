package deploy

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"

	"reclaim/engine/action"
	"reclaim/engine/event"
	"reclaim/engine/plan"
	"reclaim/engine/record"
	"reclaim/engine/schedule"
	"reclaim/engine/verdict"
	"reclaim/engine/words"
)

// Run runs a plan under the stack's lock. It returns an error only if the run did not start, such as *record.HeldError.
func Run(ctx context.Context, env Env, r Request) (Outcome, error) {
	if err := checkRequest(env, r); err != nil {
		return Outcome{}, err
	}
	if len(r.Only) == 0 {
		r.Only = r.Plan.Limits() // or history would show one removal as a full destroy
	}
	hold := record.Hold{Stack: r.Plan.Stack, Execution: NewExecution(), Verb: string(r.Plan.Verb), Owner: env.Owner,
		Since: env.Clock.Now().UTC(), Template: r.Plan.Template.Path, Plan: r.Plan.Fingerprint, Of: r.Plan.Of, Only: r.Only, Basis: r.Plan.Basis}
	if len(r.Plan.Only) == 1 {
		hold.Gen = r.Plan.Only[0].Gen
	}
	hold, err := env.Store.Acquire(ctx, hold)
	if err != nil {
		return Outcome{}, err
	}
	sh, err := begin(ctx, env, hold, r.Parallel)
	if err != nil {
		return Outcome{}, release(ctx, env, hold, err)
	}
	sh.resumeArgs = r.NextArgs
	d := &deployment{shared: sh, req: r, results: map[string]event.Result{}, approvals: map[string][]Approval{}, users: users(r.Plan),
		finished: map[string]chan struct{}{}}
	for _, a := range r.Approvals {
		d.approvals[a.ID] = append(d.approvals[a.ID], a)
	}
	o := d.run(ctx)
	if r.OnFailure != nil && d.needsRollback(ctx, &o) {
		o.addRollback(rollBack(ctx, env, r, o.Execution), sh.rollbackLine())
	}
	return o, nil
}

// NewExecution returns a new run ID.
func NewExecution() string { return "e-" + random(4) }

func checkRequest(env Env, r Request) error {
	short := fmt.Sprintf("%.8s", r.Plan.Fingerprint)
	if r.Plan.StoreID != env.Store.ID() {
		return words.RunOtherStore.With(short, r.Plan.StoreID, env.Store.ID())
	}
	gens := map[string][]int{}
	for i := range r.Plan.Items {
		gens[r.Plan.Items[i].ID] = append(gens[r.Plan.Items[i].ID], r.Plan.Items[i].Gen)
	}
	for _, a := range r.Approvals {
		if g := gens[a.ID]; len(g) == 0 || a.Gen != 0 && !slices.Contains(g, a.Gen) {
			return words.RunUnknownApproval.With(a.ID)
		}
	}
	for i := range r.Plan.Items {
		if it := &r.Plan.Items[i]; !it.Removal && (r.Graph == nil || r.Graph.Resource(it.ID) == nil) {
			return words.RunOtherTemplate.With(short, it.ID)
		}
	}
	if _, unknown := r.Plan.WithDependencies(r.Only); len(unknown) > 0 {
		return words.RunUnknownOnly.With(unknown[0])
	}
	return nil
}

// begin reads the stack's state under the lock.
func begin(ctx context.Context, env Env, hold record.Hold, parallel int) (*shared, error) {
	state, err := plan.ReadState(ctx, env.Store, hold.Stack)
	if err != nil {
		return nil, err
	}
	if len(state.Bad) > 0 {
		return nil, fmt.Errorf("%w: %s: %s. Nothing was changed; see: %s", plan.ErrBadRecords, state.Bad[0].Key, state.Bad[0].Reason, env.Flags.Line("state", "check"))
	}
	s := newShared(env, hold, state, parallel)
	return s, s.loadHosts(ctx)
}

func newShared(env Env, hold record.Hold, state plan.State, parallel int) *shared {
	out := &emitter{execution: hold.Execution, clock: env.Clock, sink: env.Sink}
	h := &halt{onDrain: func(why string) { out.emit(event.Draining{Why: why}) }}
	j := newJournal(env.Store, env.Clock, h)
	j.fence = record.Fence{Stack: hold.Stack, Execution: hold.Execution, Epoch: hold.Epoch}
	state.ClampTimes(env.Clock.Now().UTC())
	j.load(state.Records, state.Tombs)
	return &shared{env: env, stack: hold.Stack, stores: state.Stores, hold: hold, journal: j, out: out, halt: h, known: plan.NewKnown(), nests: nests(env, state), atStart: &state, slots: make(chan struct{}, cmp.Or(parallel, plan.DefaultParallel))}
}

// nests is nil for a run that changes only the store.
func nests(env Env, state plan.State) *plan.Nests {
	if env.Cloud == nil {
		return nil
	}
	return plan.NewNests(env.Cloud.Provider, &state)
}

// release unlocks a run that could not start, and returns why.
func release(ctx context.Context, env Env, hold record.Hold, why error) error {
	fence := record.Fence{Stack: hold.Stack, Execution: hold.Execution, Epoch: hold.Epoch}
	e := hold.Begun()
	e.Ended, e.Result, e.Exit = env.Clock.Now().UTC(), why.Error(), ExitError
	return errors.Join(why, env.Store.Release(context.WithoutCancel(ctx), fence, e))
}

// deployment is one run of a plan.
type deployment struct {
	*shared
	req       Request
	approvals map[string][]Approval    // by ID
	users     map[string][]string      // ID → items that depend on it
	finished  map[string]chan struct{} // by ID, of creates that may release their dependents early

	mu      sync.Mutex
	results map[string]event.Result // by ID, without removals: those are tracked by their records
	items   []ItemResult
}

func (d *deployment) run(ctx context.Context) Outcome {
	defer d.watchDrain(ctx)()
	d.began()
	nodes := d.nodes()
	work := map[string]func(context.Context){}
	var order []schedule.Node
	for _, n := range nodes {
		order = append(order, n.Node)
		work[n.Name] = n.work
	}
	schedule.Run(ctx, order, d.inFlight(), func(ctx context.Context, name string) { work[name](ctx) })
	at := map[string]int{}
	for i := range d.req.Plan.Items {
		at[d.req.Plan.Items[i].ID] = i
	}
	sortResults(d.items, at)
	if d.req.FullWait {
		d.awaitVisible(ctx)
	}
	d.confirmDeletes(ctx)
	return d.finish(ctx, d.items, d.outputs())
}

// watchDrain drains the run on an interrupt, until stop is called.
func (s *shared) watchDrain(ctx context.Context) (stop func()) {
	over := make(chan struct{})
	var watcher sync.WaitGroup
	watcher.Go(func() {
		select {
		case <-s.env.Drain:
			s.halt.drain(whyInterrupted)
		case <-ctx.Done():
			s.halt.drain(whyInterrupted)
		case <-over:
		}
	})
	return func() { close(over); watcher.Wait() }
}

func (d *deployment) began() {
	b := event.Began{Stack: d.stack, Verb: string(d.req.Plan.Verb), Plan: d.req.Plan.Fingerprint, Owner: d.hold.Owner, Epoch: d.hold.Epoch}
	for i := range d.req.Plan.Items {
		it := &d.req.Plan.Items[i]
		if it.Action != action.Noop {
			b.Items = append(b.Items, event.Item{ID: it.ID, Gen: it.Gen, Type: it.Type, Action: string(it.Action), Physical: it.Physical})
		}
	}
	d.out.emit(b)
}

// item runs one item and keeps its result. release may be nil.
func (d *deployment) item(ctx context.Context, it *plan.Item, release func()) {
	if it.Action == action.Noop {
		d.keepNoop(ctx, it)
		return
	}
	d.awaitOutputs(it)
	t, err := d.task(it)
	t.release = release
	switch {
	case err != nil:
		d.keep(it, t.end(failed(err)))
	case d.waitsFor(it) != "":
		d.keep(it, t.end(ends(event.Skipped, words.RunWaitsFor.With(d.waitsFor(it)))))
	case it.Removal && d.journal.user(it.ID, it.Gen) != "":
		d.keep(it, t.end(ends(event.Skipped, words.RunStillUsed.With(d.journal.user(it.ID, it.Gen)))))
	case it.Action == action.Blocked && it.Finding != nil && it.Reason == verdict.Uncertain:
		d.keep(it, t.end(ending{event.Unsure, it.Detail}))
	case it.Action == action.Blocked:
		d.keep(it, t.end(ending{event.Blocked, it.Detail}))
	case len(t.grants) == 0:
		d.keep(it, t.end(notApproved(it, it.Needs)))
	default:
		d.keep(it, t.reconcile(d.patient(ctx, it)))
	}
}

// keepNoop publishes an unchanged resource's outputs. It reads the object only for secret ones, which are not stored.
func (d *deployment) keepNoop(ctx context.Context, it *plan.Item) {
	d.keep(it, ItemResult{ID: it.ID, Gen: it.Gen, Type: it.Type, Action: string(it.Action), Result: event.Unchanged, Physical: it.Physical})
	t, err := d.task(it)
	rec := d.journal.current(it.ID)
	if err != nil || rec == nil || t.wanted == nil {
		return
	}
	res, err := t.wanted.resolve(ctx, rec)
	if err != nil {
		return
	}
	output := plan.Readable(rec.Output)
	if len(output) < len(rec.Output) {
		if s, err := t.observe(ctx); err == nil && s.Look.Obs != nil {
			output = s.Look.Obs.Output
		}
	}
	d.known.Set(it.ID, t.provider.Schema(), res.Desired, output)
}

// waitsFor returns a dependency that did not succeed, or "".
func (d *deployment) waitsFor(it *plan.Item) string {
	d.mu.Lock()
	defer d.mu.Unlock()
	for _, id := range it.DependsOn {
		switch r, ran := d.results[id]; {
		case !ran && id == it.ID, r == event.Done, r == event.Unchanged, r == event.Kept, !ran:
		default:
			return id
		}
	}
	return ""
}

func (d *deployment) keep(it *plan.Item, r ItemResult) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.items = append(d.items, r)
	if !it.Removal {
		d.results[it.ID] = r.Result
	}
	if r.Result == event.Failed {
		d.halt.drain(whyFailed)
	}
}

// task prepares the task of an item.
func (d *deployment) task(it *plan.Item) (*task, error) {
	t := &task{shared: d.shared, planned: it, auto: !d.req.Strict}
	for _, a := range d.approvals[it.ID] {
		if a.Gen == it.Gen || a.Gen == 0 {
			t.grants = append(t.grants, a.Grants...)
		}
	}
	p, ok := d.env.Cloud.Provider(it.Type)
	if !ok {
		return t, words.RunUnknownType.With(it.Type)
	}
	t.provider = p
	if physical, ok := d.req.Adopt[it.ID]; ok {
		t.adopt = &physical
	}
	if it.Action == action.Replace {
		t.newName = it.Name
	}
	if it.Removal {
		t.gen, t.undo = it.Gen, d.req.Plan.Of
		return t, nil
	}
	t.wanted = d.source(it)
	return t, nil
}

// source resolves the item's params from the template when the task asks for them.
func (d *deployment) source(it *plan.Item) *source {
	r := d.req.Graph.Resource(it.ID)
	return &source{dependsOn: r.DependsOn, policies: [2]string{r.DeletionPolicy, r.UpdateReplacePolicy}, stackID: r.StackID(),
		resolve: func(ctx context.Context, rec *record.Record) (plan.Resolved, error) {
			name := plan.PinnedName(rec, r.Schema)
			if name == "" {
				name = it.Name
			}
			p, _ := d.env.Cloud.Provider(r.Type)
			return plan.Resolve(ctx, p, r, d.known.Facts, d.stack.Name, name, nil)
		}}
}

// old removes the generation that a replacement of this run retired, as its policy says.
func (d *deployment) old(ctx context.Context, it *plan.Item) {
	next, old := d.journal.current(it.ID), d.journal.retiredHere(it.ID)
	if old == nil || next == nil {
		return
	}
	p, ok := d.env.Cloud.Provider(old.Type)
	if !ok {
		return
	}
	if old.Custom != nil {
		d.moveUnchanged(ctx, old, next)
	}
	item := &plan.Item{ID: old.ID, Type: old.Type, Gen: old.Gen, Action: action.Delete, Removal: true, Physical: old.Physical, DependsOn: append(slices.Clone(d.users[it.ID]), it.ID)}
	t := &task{shared: d.shared, planned: item, provider: p, gen: old.Gen, follows: []action.Kind{action.Delete, action.Retain}, auto: !d.req.Strict}
	for _, a := range d.approvals[it.ID] {
		t.grants = append(t.grants, a.Grants...)
	}
	switch waits := cmp.Or(d.waitsFor(item), d.journal.user(old.ID, old.Gen)); {
	//seed:dependents-moved
	case waits != "":
		d.keep(item, t.end(ends(event.Skipped, words.RunOldStillUsed.With(waits))))
	case next.Status != record.Created:
		d.keep(item, t.end(ends(event.Skipped, words.RunOldAwaitsNew.With())))
	default:
		d.keep(item, t.reconcile(ctx))
	}
}

// outputs resolves the template's outputs. It returns nil without a template, or on an error.
func (d *deployment) outputs() []plan.Output {
	if d.req.Graph == nil {
		return nil
	}
	d.publishRecorded()
	resolved, err := d.req.Graph.ResolveOutputs(d.known.Facts)
	if err != nil {
		d.out.emit(event.Warning{Text: words.RunOutputsFailed.With(err).String()})
		return nil
	}
	out := []plan.Output{}
	for _, o := range resolved {
		out = append(out, plan.Output{Name: o.Name, Value: d.env.Sealer.Seal(o.Value), Description: o.Description, Export: o.Export})
	}
	return out
}

// publishRecorded publishes the recorded outputs of resources that the run did not reach.
func (d *deployment) publishRecorded() {
	for _, r := range d.req.Graph.Resources {
		rec := d.journal.current(r.ID)
		if rec == nil || rec.Status != record.Created || rec.Type != r.Type || d.known.Has(r.ID) {
			continue
		}
		d.known.Set(r.ID, r.Schema, plan.Readable(rec.Params), plan.Readable(rec.Output))
	}
}
