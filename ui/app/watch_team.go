package app

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"reclaim/engine/deploy"
	"reclaim/engine/event"
	"reclaim/engine/plan"
	"reclaim/engine/record"
	"reclaim/engine/resource"
)

// runsElsewhere reports whether a run writes its events on another machine.
func (a *App) runsElsewhere(run string) bool {
	if a.teamStore() == nil {
		return false
	}
	events, _ := a.Events(run) // unreadable events are as good as none
	return len(events) == 0
}

// journalWatch turns the journal of a run on another machine into events.
type journalWatch struct {
	lock    record.Hold
	next    uint64 // step to read
	events  []event.Envelope
	actions map[string]string // planned, by ID
	done    map[record.Ref]bool
	locked  bool
	run     record.Execution
}

func (a *App) watchJournal(ctx context.Context, lock record.Hold, sink event.Sink) (deploy.Outcome, error) {
	o := deploy.Outcome{Execution: lock.Execution}
	if a.Offline {
		return o, errors.New("a run on another machine cannot be followed with --offline")
	}
	w := &journalWatch{lock: lock, actions: map[string]string{}, done: map[record.Ref]bool{}}
	for sent := 0; ; {
		dead, readCtx := a.alive(lock.Owner) == resource.No, ctx
		if dead { // it may have finished just before it exited
			readCtx = record.Latest(ctx)
		}
		if err := a.teamStore().Read(readCtx, w.read); err != nil {
			return o, err
		}
		for ; sent < len(w.events); sent++ {
			sink.Emit(w.events[sent])
		}
		switch {
		case !w.run.Ended.IsZero():
			o.Summary, o.Exit = w.run.Result, w.run.Exit
			return o, nil
		case dead || !w.locked:
			return a.afterDeath(ctx, lock)
		}
		select {
		case <-ctx.Done():
			return o, ctx.Err()
		case <-time.After(500 * time.Millisecond):
		}
	}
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
	lock, _, lockErr := v.Hold(w.lock.Stack)
	w.locked = lock.Execution == w.lock.Execution
	runs, runErr := v.Executions(w.lock.Stack)
	if i := slices.IndexFunc(runs, func(r record.Execution) bool { return r.ID == w.lock.Execution && !r.Ended.IsZero() }); i >= 0 {
		w.end(runs[i])
	}
	return cmp.Or(stepErr, lockErr, runErr)
}

func (w *journalWatch) begin(v record.View) {
	began := event.Began{Stack: w.lock.Stack, Verb: w.lock.Verb, Plan: w.lock.Plan, Owner: w.lock.Owner, Epoch: w.lock.Epoch}
	if p, _ := savedPlan(v, w.lock.Plan); p != nil { // a recovery has no plan
		for _, it := range p.Items {
			if it.CanRun() {
				began.Items = append(began.Items, event.Item{ID: it.ID, Gen: it.Gen, Type: it.Type, Action: string(it.Action)})
				w.actions[it.ID] = string(it.Action)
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
	case !found && w.actions[s.ID] != string(plan.Delete): // an old version, or a create that was undone
	case !found, r.Status == record.Made:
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
	w.run = run
	w.add(run.Ended, ended)
}
