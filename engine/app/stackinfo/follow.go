package stackinfo

import (
	"context"

	"reclaim/engine/app/workspace"
	"reclaim/engine/deploy"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/runevents"
	"reclaim/engine/support/command"
	"reclaim/engine/support/optional"
	"reclaim/engine/words"
)

// eachEvent visits the events that a run has written so far. Old runs have none, because their event files are deleted.
func (si *Reader) eachEvent(run string, visit func(event.Envelope)) error {
	st, err := si.Store()
	if err != nil {
		return err
	}
	return runevents.Replay(st, run, visit)
}

// RecordedTimeline returns the timeline of the events that a run has written on this machine. It is never nil.
func (si *Reader) RecordedTimeline(run string) (*runevents.Timeline, error) {
	timeline := &runevents.Timeline{}
	return timeline, si.eachEvent(run, timeline.Add)
}

func (si *Reader) addProgress(s *Status) error {
	if s.Lock == nil {
		return nil
	}
	timeline, err := si.RecordedTimeline(s.Lock.RunID)
	if p := timeline.Progress(); p.Events > 0 {
		s.Progress = p
	}
	return err
}

// Follow sends all events of another process's run to sink, and returns its outcome. It does not slow the run down. If
// the process dies, the error is a *runevents.DiedError and the outcome has the commands to run next.
func (si *Reader) Follow(ctx context.Context, lock record.Lock, sink event.Sink) (deploy.Outcome, error) {
	o := deploy.Outcome{RunID: lock.RunID}
	st, err := si.Store()
	if err != nil {
		return o, err
	}
	source := runevents.File(st, lock.RunID)
	written := optional.Value(st.ReadSpool(lock.RunID, 0, func([]byte) {})) // The journal can replace the event file.
	if written == 0 && si.TeamStore() != nil {
		if si.Offline {
			return o, words.FollowOffline.With()
		}
		source = runevents.Journal(st, lock)
	}
	end, err := source.Follow(ctx, func() bool { return si.IsRunAlive(lock) == resource.No }, sink)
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
	return si.afterDeath(ctx, lock)
}

// afterDeath builds Follow's result for a run whose process has died.
func (si *Reader) afterDeath(ctx context.Context, dead record.Lock) (deploy.Outcome, error) {
	name := si.ShortName(ctx, dead.Stack)
	o := deploy.Outcome{RunID: dead.RunID}
	o.Advice = si.Advice(command.Words("status", name))
	lock, err := si.Lock(ctx, dead.Stack)
	if err != nil {
		return o, err
	}
	stillLocked := lock != nil && lock.RunID == dead.RunID
	if stillLocked {
		o.Exit = deploy.ExitLocked
		o.Exits = []int{deploy.ExitLocked}
		o.Advice = si.Advice(workspace.NextAfterLock(name, lock))
	}
	return o, &runevents.DiedError{RunID: dead.RunID, Locked: stillLocked}
}
