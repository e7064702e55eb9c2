package app

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"reclaim/engine/deploy"
	"reclaim/engine/follow"
	"reclaim/engine/input/project"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/support/command"
	"reclaim/engine/words"
)

// Control connects a run to its caller. Both fields may be nil.
type Control struct {
	Sink event.Sink
	// Stop, once closed, lets running calls finish and starts no new ones. Cancelling the context stops at once.
	Stop <-chan struct{}
}

// isInterrupted reports whether nothing new may start.
func (c Control) isInterrupted(ctx context.Context) bool {
	select {
	case <-c.Stop:
		return true
	default:
		return ctx.Err() != nil
	}
}

// Result says how a run ended.
type Result struct {
	deploy.Outcome
	Backup string `json:"backup,omitempty"` // a copy of the store, made before the run dropped records
}

// execute calls the engine. Every run that changes something goes through it.
func execute[R any](ctx context.Context, a *App, w *workspace, ctl Control,
	run func(context.Context, deploy.Env, R) (deploy.Outcome, error), request R) (Result, error) {
	events := &follow.Recorder{Files: w.store, Failed: func(err error) { a.notify(words.RunUnwatchable.With(err)) }}
	defer events.Close()
	env := deploy.Env{Store: w.store, Cloud: w.cloud, Clock: a.Clock, Sealer: w.sealer, Owner: a.Owner(), Alive: a.alive, Git: gitOf,
		Flags: a.flags(), Ignored: w.ignores.For, Drain: ctl.Stop, Turns: &a.turns, Sink: follow.Tee(ctl.Sink, events)}
	env.Advise = func(ctx context.Context, e deploy.Ending) command.Advice {
		return a.advice(a.adviseOnRun(ctx, e)...)
	}
	o, err := run(ctx, env, request)
	if locked, ok := errors.AsType[*record.LockedError](err); ok {
		err = a.Locked(ctx, a.withLiveness(locked.Lock))
	}
	return Result{o, w.backup}, err
}

func gitOf(ctx context.Context, template string) record.Git {
	commit, dirty := project.Commit(ctx, template)
	return record.Git{Commit: commit, Dirty: dirty}
}

// backUp copies the store before a run drops records.
func (a *App) backUp(ctx context.Context, w *workspace, verb string) error {
	a.backingUp.Lock()
	defer a.backingUp.Unlock()
	path, err := w.store.Backup(ctx, "", "before-"+verb)
	if err != nil {
		return fmt.Errorf("back up the store before the %s: %w. Nothing was changed", verb, err)
	}
	w.backup = cmp.Or(w.backup, path)
	return nil
}

// SetAdvice replaces the advice, also in the result of an automatic rollback.
func (r *Result) SetAdvice(advice command.Advice) {
	r.Advice = advice
	if r.Rollback != nil {
		r.Rollback.Advice = advice
	}
}
