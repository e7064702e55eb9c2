package runevents

import (
	"cmp"
	"context"
	"slices"
	"time"

	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/optional"
)

// Journal derives events from the journal of the run that has a lock.
func Journal(st record.Store, lock record.Lock) Source {
	j := &journal{run: lock.Begun()}
	var next uint64
	var locked bool
	read := func(v record.View) error {
		if len(j.events) == 0 {
			p := optional.Value(plan.Load(v, lock.Plan)) // without one, each resource shows up with its first step
			j.begin(p, nil)
		}
		steps, stepErr := v.Steps(lock.Stack, next, 0)
		for _, s := range steps {
			next = s.Seq + 1
			j.step(v, s)
		}
		now, _, lockErr := v.Lock(lock.Stack)
		locked = now.RunID == lock.RunID
		runs, runErr := v.Runs(lock.Stack)
		if i := slices.IndexFunc(runs, func(r record.Run) bool { return r.ID == lock.RunID && !r.Ended.IsZero() }); i >= 0 {
			j.end(runs[i])
		}
		return cmp.Or(stepErr, lockErr, runErr)
	}
	sent := 0
	return Source{500 * time.Millisecond, func(ctx context.Context, emit func(event.Envelope)) (bool, error) {
		err := st.Read(ctx, read)
		for ; sent < len(j.events); sent++ { // outside the read, because a sink may block
			emit(j.events[sent])
		}
		return locked, err
	}}
}

// Retell derives the events of a past run from its steps. p is its plan, or nil if that is gone too.
func Retell(v record.View, run record.Run, p *plan.Plan, steps []record.Step) []event.Envelope {
	j := &journal{run: run}
	var written []event.Item
	if p == nil {
		written = itemsOfSteps(v, run, steps)
	}
	j.begin(p, written)
	for _, s := range steps {
		j.step(v, s)
	}
	if !run.Ended.IsZero() {
		j.end(run)
	}
	slices.SortStableFunc(j.events[1:], func(a, b event.Envelope) int { return a.At.Compare(b.At) })
	for i := range j.events {
		j.events[i].N = uint64(i + 1)
	}
	return j.events
}

// itemsOfSteps stands in for a plan. It knows only the resources that the run has written to.
func itemsOfSteps(v record.View, run record.Run, steps []record.Step) (items []event.Item) {
	records := optional.Value(record.UsableRecords(v, run.Stack)) // they only add names and types
	table := record.Names(records)
	types := map[string]string{}
	for i := range records {
		types[records[i].ID] = records[i].Type
	}
	index := map[record.Ref]int{}
	for _, s := range steps {
		ref := record.Ref{ID: s.ID, Gen: s.Gen}
		if !concernsTask(s) {
			continue
		}
		if _, known := index[ref]; !known {
			index[ref] = len(items)
			items = append(items, event.Item{ID: s.ID, Gen: s.Gen, Type: types[s.ID], Name: table.IfOther(s.ID), Action: action.Update})
		}
		switch it := &items[index[ref]]; {
		case s.IsCreate():
			it.Action = action.Create
		case s.Name == record.StepDropped(s.ID) && it.Action != action.Create:
			it.Action = action.Delete
		}
	}
	return items
}

// concernsTask leaves out the steps that only keep the books: a version is retired by its successor's task, and a delete is confirmed later.
func concernsTask(s record.Step) bool {
	return s.ID != "" && s.Name != record.StepRetired(s.ID, s.Gen) && s.Name != record.StepConfirmed(s.ID)
}

// journal turns the steps of one run into events. Steps show writes only, so a task seems to start with its first change.
type journal struct {
	run     record.Run
	events  []event.Envelope
	planned bool // the run's plan is known
	tasks   map[record.Ref]*journalTask
	started []*journalTask
}

type journalTask struct {
	ref     record.Ref
	action  action.Kind
	last    record.Step // zero until it starts
	phase   string
	open    bool // the last step left work to do
	settled bool
}

func (j *journal) add(at time.Time, e event.Event) {
	j.events = append(j.events, event.Envelope{N: uint64(len(j.events) + 1), At: at, RunID: j.run.ID, Event: e})
}

// begin announces the changes of the plan, or without one the given items.
func (j *journal) begin(p *plan.Plan, items []event.Item) {
	j.planned = p != nil
	if j.planned {
		items = itemsOfPlan(p, j.run.Only)
	}
	j.tasks = map[record.Ref]*journalTask{}
	for _, it := range items {
		j.task(record.Ref{ID: it.ID, Gen: it.Gen}).action = it.Action
	}
	j.add(j.run.Began, event.Began{Stack: j.run.Stack, Verb: j.run.Verb, Plan: j.run.Plan, Owner: j.run.Owner, Epoch: j.run.Epoch, Items: items})
}

func itemsOfPlan(p *plan.Plan, only []string) (items []event.Item) {
	table := p.Names()
	selected, _ := p.WithDependencies(only)
	for i := range p.Items {
		it := &p.Items[i]
		if it.Action != action.Noop && (len(only) == 0 || selected[it.ID]) {
			items = append(items, event.Item{ID: it.ID, Gen: it.Gen, Type: it.Type, Action: ownAction(it), Physical: it.Physical,
				Name: table.IfOther(it.ID), After: it.RunsAfter(), PublishesFor: table.Of(it.PublishesFor())})
		}
	}
	return items
}

// ownAction returns what an item's own steps do. Those of a retained version only retain it; see noteDeleteWithParent.
func ownAction(it *plan.Item) action.Kind {
	if it.IsRetainedUntilParentGoes() {
		return action.Retain
	}
	return it.Action
}

func (j *journal) task(ref record.Ref) *journalTask {
	if j.tasks[ref] == nil {
		j.tasks[ref] = &journalTask{ref: ref}
	}
	return j.tasks[ref]
}

// step reports a new phase of its task. If the record is still as this step wrote it, its status also tells whether the task is done.
func (j *journal) step(v record.View, s record.Step) {
	if s.RunID != j.run.ID {
		return
	}
	if !concernsTask(s) {
		j.noteDeleteWithParent(s)
		return
	}
	t := j.task(record.Ref{ID: s.ID, Gen: s.Gen})
	// A resource that the plan leaves alone may still have its record brought up to date.
	neverStarted := t.action == "" && t.last.Name == ""
	leftAlone := j.planned && neverStarted && !s.IsCall()
	if leftAlone || t.settled {
		return
	}
	if t.last.Name == "" {
		j.started = append(j.started, t)
	}
	t.last = s
	if s.IsFollow() && s.Detail != "" {
		t.phase = t.phaseOf(s)
		j.add(s.At, event.Phase{ID: s.ID, Gen: s.Gen, Phase: t.phase, Detail: s.Detail})
	}
	if phase := t.phaseOf(s); phase != t.phase {
		t.phase = phase
		j.add(s.At, event.Phase{ID: s.ID, Gen: s.Gen, Phase: phase})
	}
	if s.Name == record.StepDropped(s.ID) {
		t.action = cmp.Or(t.action, action.Delete) // the version that a replacement left
		t.open = false
		if t.action == action.Delete {
			j.settle(t, s.At, event.Settled{Result: event.Done})
		}
		return
	}
	t.open = s.IsCreate() || s.IsCall() || s.IsSettle() || s.IsFollow()
	r, found, err := v.Record(s.Stack, s.ID, s.Gen)
	stillAsWritten := err == nil && found && r.Seq == s.Seq
	if t.open || !stillAsWritten {
		return
	}
	t.open = r.Status != record.Created
	if !t.open {
		j.settle(t, s.At, event.Settled{Result: event.Done, Physical: r.Physical})
	}
}

// noteDeleteWithParent settles a retained version as deleted, if the step confirms that AWS has deleted the version with its parent.
func (j *journal) noteDeleteWithParent(s record.Step) {
	t := j.tasks[record.Ref{ID: s.ID, Gen: s.Gen}]
	if t != nil && t.action == action.Retain && s.Name == record.StepConfirmed(s.ID) {
		t.action = action.Delete
		j.settle(t, s.At, event.Settled{Result: event.Done})
	}
}

func (t *journalTask) phaseOf(s record.Step) string {
	switch {
	case t.action == action.Delete:
		return "delete"
	case s.IsCreate():
		return "create"
	case s.IsSettle():
		return "settle"
	case s.IsFollow():
		return "follow"
	case s.IsCall():
		return "sync"
	}
	return cmp.Or(t.phase, "sync")
}

func (j *journal) settle(t *journalTask, at time.Time, e event.Settled) {
	t.settled = true
	e.ID = t.ref.ID
	e.Gen = t.ref.Gen
	e.Action = t.action
	j.add(at, e)
}

// end settles what the steps left open, by the run's summary.
func (j *journal) end(run record.Run) {
	ended := event.Ended{Counts: map[event.Result]int{}, Exit: run.Exit, Summary: run.Result, Released: true}
	for result, n := range run.Counts {
		ended.Counts[event.Result(result)] = n
	}
	unnamed := ended.Counts[event.Failed] + ended.Counts[event.Uncertain]
	for _, p := range run.Problems {
		result := event.Result(p.Result)
		if result.Fails() {
			unnamed--
		}
		j.settle(j.taskOf(p), p.At, event.Settled{Result: result, Reason: p.Reason, Answer: p.Answer})
	}
	for _, ref := range run.NotChanged {
		t := j.taskOf(record.Problem{ID: ref.ID, Gen: ref.Gen})
		j.settle(t, cmp.Or(t.last.At, run.Ended), event.Settled{Result: event.Skipped, NotChanged: true})
	}
	for _, t := range j.started {
		switch {
		case t.settled:
		case !t.open || run.Exit == 0:
			j.settle(t, t.last.At, event.Settled{Result: event.Done})
		case unnamed > 0: // the summary is cut short, or an older version wrote it
			j.settle(t, t.last.At, event.Settled{Result: event.Failed, Reason: t.last.Detail})
		default:
			j.settle(t, t.last.At, event.Settled{Result: event.Skipped, Reason: t.last.Detail})
		}
	}
	j.add(run.Ended, ended)
}

// taskOf finds the task of a problem. A replacement that made no new version is reported under the old one.
func (j *journal) taskOf(p record.Problem) *journalTask {
	next := j.tasks[record.Ref{ID: p.ID, Gen: p.Gen + 1}]
	if next == nil || next.action != action.Replace || next.settled {
		return j.task(record.Ref{ID: p.ID, Gen: p.Gen})
	}
	if notStarted := next.last.Name == ""; next.open || notStarted {
		return next
	}
	return j.task(record.Ref{ID: p.ID, Gen: p.Gen})
}
