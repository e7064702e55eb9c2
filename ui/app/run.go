package app

import (
	"context"
	"errors"
	"io"
	"slices"

	"reclaim/engine/deploy"
	"reclaim/engine/event"
	"reclaim/engine/record"
	"reclaim/ui/text"
)

// Control connects a run to its caller. Both fields may be nil.
type Control struct {
	Sink event.Sink
	// Stop, once closed, lets running calls finish and starts no new ones. Cancelling the context stops at once.
	Stop <-chan struct{}
}

func (c Control) stopped() bool {
	select {
	case <-c.Stop:
		return true
	default:
		return false
	}
}

// Result says how a run ended.
type Result struct {
	deploy.Outcome
	Backup string `json:"backup,omitempty"` // a copy of the store, made before the run dropped records
}

// execute calls the engine. Every run that changes something goes through it.
func (a *App) execute(ctx context.Context, w *workspace, ctl Control,
	run func(deploy.Env) (deploy.Outcome, error)) (deploy.Outcome, error) {
	events := &spool{store: w.store, notify: a.notify}
	defer events.close()
	env := deploy.Env{Store: w.store, Cloud: w.cloud, Clock: a.Clock, Sealer: w.sealer, Owner: a.Owner(), Alive: a.alive,
		Flags: a.flags(), Drain: ctl.Stop, Sink: events}
	if ctl.Sink != nil {
		env.Sink = text.Sinks(ctl.Sink, events)
	}
	o, err := run(env)
	if locked, ok := errors.AsType[*record.HeldError](err); ok {
		return o, a.Locked(ctx, a.withLiveness(locked.Hold))
	}
	o.Next = slices.Concat(o.Next, a.forgetCommands(w.stack, o.Items))
	return o, err
}

// spool writes a run's events for watchers in other processes. A failure does not stop the run: the journal is what counts.
type spool struct {
	store  Store
	notify func(format string, args ...any)
	run    string
	file   io.WriteCloser
	events *text.Events
	failed bool
}

// Emit appends an event to the file of its run.
func (s *spool) Emit(e event.Envelope) {
	if s.run != e.Execution { // a rollback can follow a failed deploy
		s.close()
	}
	if s.failed {
		return
	}
	if s.file == nil {
		f, err := s.store.SpoolWriter(e.Execution)
		if err != nil {
			s.fail(err)
			return
		}
		s.file, s.events, s.run = f, text.NewEvents(f), e.Execution
	}
	s.events.Emit(e)
}

func (s *spool) fail(err error) {
	s.failed = true
	s.notify("other processes cannot watch this run: %v", err)
}

func (s *spool) close() {
	if s.file == nil {
		return
	}
	if err := errors.Join(s.events.Close(), s.file.Close()); err != nil {
		s.fail(err)
	}
	s.file = nil
}
