package ledger

import (
	"context"

	"reclaim/engine/app/workspace"
	"reclaim/engine/deploy"
	"reclaim/engine/follow"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/support/command"
	"reclaim/engine/words"
)

// eachEvent visits the events that a run has written so far. Those of old runs are deleted.
func (lg *Ledger) eachEvent(run string, visit func(event.Envelope)) error {
	st, err := lg.Store()
	if err != nil {
		return err
	}
	return follow.Replay(st, run, visit)
}

func (lg *Ledger) addProgress(s *Status) (err error) {
	if s.Lock == nil {
		return nil
	}
	var timeline follow.Timeline
	err = lg.eachEvent(s.Lock.Execution, timeline.Add)
	if p := timeline.Progress(); p.Events > 0 {
		s.Progress = p
	}
	return err
}

// Follow sends all events of another process's run to sink, and returns its outcome. It does not slow the run down.
// If the process dies, the error is a *follow.DiedError and the outcome has the commands to run next.
func (lg *Ledger) Follow(ctx context.Context, lock record.Lock, sink event.Sink) (deploy.Outcome, error) {
	o := deploy.Outcome{Execution: lock.Execution}
	st, err := lg.Store()
	if err != nil {
		return o, err
	}
	source := follow.File(st, lock.Execution)
	if written, _ := st.ReadSpool(lock.Execution, 0, func([]byte) {}); written == 0 && lg.TeamStore() != nil {
		if lg.Offline {
			return o, words.FollowOffline.With()
		}
		source = follow.Journal(st, lock)
	}
	end, err := source.Follow(ctx, func() bool { return lg.IsAlive(lock.Owner) == resource.No }, sink)
	if end != nil {
		o.Summary = end.Summary
		o.Exit = end.Exit
		o.Exits = end.Exits
		o.Advice = end.Advice
		return o, err
	}
	if err != nil {
		return o, err
	}
	return lg.afterDeath(ctx, lock)
}

// afterDeath is what Watch returns for a run whose process is gone.
func (lg *Ledger) afterDeath(ctx context.Context, dead record.Lock) (deploy.Outcome, error) {
	name := lg.ShortName(ctx, dead.Stack)
	o := deploy.Outcome{Execution: dead.Execution}
	o.Advice = lg.Advice(command.Words("status", name))
	lock, err := lg.Lock(ctx, dead.Stack)
	if err != nil {
		return o, err
	}
	stillLocked := lock != nil && lock.Execution == dead.Execution
	if stillLocked {
		o.Exit = deploy.ExitLocked
		o.Exits = []int{deploy.ExitLocked}
		o.Advice = lg.Advice(workspace.NextAfterLock(name, lock))
	}
	return o, &follow.DiedError{Execution: dead.Execution, Locked: stillLocked}
}
