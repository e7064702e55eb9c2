package deploy

import (
	"context"
	"slices"
	"time"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/support/crash"
	"reclaim/engine/words"
)

// A killed run may have a call "in flight": journaled, without a response, and perhaps still on its way to AWS. For
// example, a CI job dies as it sends CreateRole. If the next run read at once, it could find no role, and the role
// could appear a moment later. So that run first waits for the call's deadline (S33). Start at awaitEarlierCall.

// awaitEarlierCall waits for the deadline of an earlier run's unanswered call (S33).
func (t *task) awaitEarlierCall(ctx context.Context) ending {
	rec := t.record()
	//seed:takeover-wait
	if rec == nil {
		return proceed
	}
	return t.sleepUntil(ctx, t.inFlightUntil(rec), words.RunDeadRunsCall.With())
}

// loadEarlierRuns loads the stack's runs, if any record has an unanswered call or a started rollout.
func (s *activeRun) loadEarlierRuns(ctx context.Context) error {
	mayHaveOpenCall := func(r record.Record) bool {
		return r.InFlight != nil || r.UnansweredCreate() != nil || r.PendingRollout.Started()
	}
	if !slices.ContainsFunc(s.atStart.Records(), mayHaveOpenCall) {
		return nil
	}
	return s.env.Store.Read(ctx, func(v record.View) (err error) {
		s.earlierRuns, err = v.Runs(s.stack)
		return err
	})
}

// sentBy returns the latest time, by our clock, at which an earlier run can have journaled a call. The recorded time
// counts only for a run on this machine, because another machine's clock cannot be trusted (S46).
func (s *activeRun) sentBy(run string, recorded time.Time) time.Time {
	sender := s.lock.Owner
	if at := slices.IndexFunc(s.earlierRuns, func(other record.Run) bool { return other.ID == run }); at >= 0 {
		sender = s.earlierRuns[at].Owner
	} else if s.lock.Taken != nil {
		sender = s.lock.Taken.Owner
	}
	//seed:foreign-clock
	if !sender.SharesClock(s.lock.Owner) {
		return record.SentBy(s.earlierRuns, run, s.lock.Begun())
	}
	return earlier(recorded, s.now()) // The clock may have been set back.
}

// inFlightUntil returns the time by which another run's last call on the record has certainly ended.
func (s *activeRun) inFlightUntil(rec *record.Record) (until time.Time) {
	p, ok := s.env.Cloud.Provider(rec.Type)
	if !ok {
		return time.Time{}
	}
	if p.Schema().Local && s.lock.Taken != nil && s.env.Alive(s.lock.Taken.Owner) == resource.No {
		return time.Time{} // A local call dies with its process.
	}
	if c := rec.InFlight; c.Unanswered() && c.RunID != s.lock.RunID {
		until = s.sentBy(c.RunID, c.SentAt).Add(c.Deadline)
	}
	if a := rec.UnansweredCreate(); a != nil && a.RunID != s.lock.RunID {
		sent := s.sentBy(a.RunID, a.SentAt)
		if !rec.AckedAt.IsZero() { // A recovery has already waited for it, but the attempt stays on the record for good.
			sent = earlier(sent, a.SentAt)
		}
		until = later(until, sent.Add(crash.Scale(p.Schema().Deadlines.Call)))
	}
	return until
}

// earlierCallsEnd returns the time by which earlier runs' calls on the records have ended, or the zero time if that has
// passed.
func (s *activeRun) earlierCallsEnd(records []record.Record) time.Time {
	var until time.Time
	for i := range records {
		until = later(until, s.inFlightUntil(&records[i]))
	}
	if until.After(s.now()) {
		return until
	}
	return time.Time{}
}
