package app

import (
	"context"
	"encoding/json"
	"errors"
	"time"

	"reclaim/engine/deploy"
	"reclaim/engine/event"
	"reclaim/engine/record"
	"reclaim/engine/resource"
	"reclaim/ui/text"
)

// Events returns the events that a run has written so far. Those of old runs are deleted.
func (a *App) Events(run string) (events []event.Envelope, err error) {
	err = a.eachEvent(run, func(e event.Envelope) { events = append(events, e) })
	return events, err
}

func (a *App) eachEvent(run string, visit func(event.Envelope)) error {
	st, err := a.Store()
	if err != nil {
		return err
	}
	return a.Spooled(st.Dir(), run, decodeEvents(visit))
}

// decodeEvents skips lines that it cannot decode: a newer version may have written them.
func decodeEvents(visit func(event.Envelope)) func([]byte) {
	return func(line []byte) {
		var e event.Envelope
		if json.Unmarshal(line, &e) == nil {
			visit(e)
		}
	}
}

func (a *App) addProgress(s *text.Stack) (err error) {
	if s.Hold == nil {
		return nil
	}
	if p := text.ProgressOf(func(yield func(event.Envelope)) { err = a.eachEvent(s.Hold.Execution, yield) }); p.Events > 0 {
		s.Progress = p
	}
	return err
}

var errRunOver = errors.New("the run is over")

// Watch sends all events of another process's run to sink, and returns its outcome. It does not slow the run down.
// If the process dies, the error is a *text.DiedError and the outcome has the commands to run next.
func (a *App) Watch(ctx context.Context, lock record.Hold, sink event.Sink) (deploy.Outcome, error) {
	o := deploy.Outcome{Execution: lock.Execution}
	st, err := a.Store()
	if err != nil {
		return o, err
	}
	if a.runsElsewhere(lock.Execution) {
		return a.watchJournal(ctx, lock, sink)
	}
	running, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	go a.stopWhenDead(running, lock.Owner, stop)
	ended, sent := false, 0
	send := func(e event.Envelope) {
		if ended {
			return
		}
		sent++
		sink.Emit(e)
		if end, ok := e.Event.(event.Ended); ok {
			ended = true
			o.Summary, o.Exit, o.Exits, o.Next = end.Summary, end.Exit, end.Exits, end.Next
			stop(errRunOver)
		}
	}
	if err := a.Follow(running, st.Dir(), lock.Execution, decodeEvents(send)); !errors.Is(context.Cause(running), errRunOver) {
		return o, err
	}
	n := 0
	err = a.eachEvent(lock.Execution, func(e event.Envelope) { // it may have written more just before it exited
		if n++; n > sent {
			send(e)
		}
	})
	if ended || err != nil {
		return o, err
	}
	return a.afterDeath(ctx, lock)
}

func (a *App) afterDeath(ctx context.Context, dead record.Hold) (deploy.Outcome, error) {
	name := a.ShortName(ctx, dead.Stack)
	o := deploy.Outcome{Execution: dead.Execution, Next: []string{a.Line("status", name)}}
	lock, err := a.Lock(ctx, dead.Stack)
	if err != nil {
		return o, err
	}
	stillLocked := lock != nil && lock.Execution == dead.Execution
	if stillLocked {
		o.Exit, o.Exits, o.Next = deploy.ExitHeld, []int{deploy.ExitHeld}, a.nextAfterLock(name, lock)
	}
	return o, &text.DiedError{Execution: dead.Execution, Held: stillLocked}
}

func (a *App) stopWhenDead(ctx context.Context, owner record.Owner, stop context.CancelCauseFunc) {
	for a.alive(owner) != resource.No {
		select {
		case <-ctx.Done():
			return
		case <-time.After(time.Second):
		}
	}
	stop(errRunOver)
}
