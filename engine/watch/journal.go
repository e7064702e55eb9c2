package watch

import (
	"cmp"
	"context"
	"slices"
	"time"

	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
)

// journalWatch turns the journal of a run on another machine into events.
type journalWatch struct {
	lock    record.Lock
	next    uint64 // step to read
	events  []event.Envelope
	actions map[string]action.Kind // planned, by ID
	done    map[record.Ref]bool
	locked  bool
}

// Journal derives events from the journal of the run that has a lock.
func Journal(st record.Store, lock record.Lock) Source {
	w := &journalWatch{lock: lock, actions: map[string]action.Kind{}, done: map[record.Ref]bool{}}
	sent := 0
	return Source{500 * time.Millisecond, func(ctx context.Context, emit func(event.Envelope)) (bool, error) {
		err := st.Read(ctx, w.read)
		for ; sent < len(w.events); sent++ { // outside the read, because a sink may block
			emit(w.events[sent])
		}
		return w.locked, err
	}}
}

func (w *journalWatch) add(at time.Time, e event.Event) {
	w.events = append(w.events, event.Envelope{N: uint64(len(w.events) + 1), At: at, Execution: w.lock.Execution, Event: e})
}

func (w *journalWatch) read(v record.View) error {
	if len(w.events) == 0 {
		w.begin(v)
	}
	steps, stepErr := v.Steps(w.lock.Stack, w.next, 0)
	for _, s := range steps {
		if w.next = s.Seq + 1; s.Execution == w.lock.Execution && s.ID != "" {
			w.step(v, s)
		}
	}
	lock, _, lockErr := v.Lock(w.lock.Stack)
	w.locked = lock.Execution == w.lock.Execution
	runs, runErr := v.Executions(w.lock.Stack)
	if i := slices.IndexFunc(runs, func(r record.Execution) bool { return r.ID == w.lock.Execution && !r.Ended.IsZero() }); i >= 0 {
		w.end(runs[i])
	}
	return cmp.Or(stepErr, lockErr, runErr)
}

func (w *journalWatch) begin(v record.View) {
	began := event.Began{Stack: w.lock.Stack, Verb: w.lock.Verb, Plan: w.lock.Plan, Owner: w.lock.Owner, Epoch: w.lock.Epoch}
	if p, _ := plan.Load(v, w.lock.Plan); p != nil { // a recovery has no plan
		for _, it := range p.Items {
			if it.CanRun() {
				began.Items = append(began.Items, event.Item{ID: it.ID, Gen: it.Gen, Type: it.Type, Action: it.Action})
				w.actions[it.ID] = it.Action
			}
		}
	}
	w.add(w.lock.Since, began)
}

var phaseOfStatus = map[record.Status]string{record.Creating: "create", record.Deleting: "delete"}

// step reports the state that a resource is in now, at the step that wrote it.
func (w *journalWatch) step(v record.View, s record.Step) {
	ref := record.Ref{ID: s.ID, Gen: s.Gen}
	switch r, found, err := v.Record(s.Stack, s.ID, s.Gen); {
	case err != nil, w.done[ref], found && r.Seq != s.Seq, r.Status == record.Retired:
	case !found && w.actions[s.ID] != action.Delete: // an old version, or a create that was undone
	case !found, r.Status == record.Created:
		w.done[ref] = true
		w.add(s.At, event.Settled{ID: s.ID, Gen: s.Gen, Action: w.actions[s.ID], Result: event.Done, Physical: r.Physical})
	default:
		w.add(s.At, event.Phase{ID: s.ID, Gen: s.Gen, Phase: cmp.Or(phaseOfStatus[r.Status], "sync")})
	}
}

func (w *journalWatch) end(run record.Execution) {
	ended := event.Ended{Counts: map[event.Result]int{}, Exit: run.Exit, Summary: run.Result, Released: true}
	for result, n := range run.Counts {
		ended.Counts[event.Result(result)] = n
	}
	w.add(run.Ended, ended)
}
