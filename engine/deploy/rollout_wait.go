package deploy

import (
	"context"
	"time"

	"reclaim/engine/decide"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/crash"
	"reclaim/engine/support/pace"
	"reclaim/engine/words"
)

// This file has the two waits of a rollout ("work"), such as an Auto Scaling group's instance refresh. prepareWork
// waits before the start, while somebody else's refresh is running. awaitWork polls ours until it ends.
//
// If the response to StartInstanceRefresh was lost, the record has no ID, and the polls search for the refresh. It
// counts as never started only after the call's deadline and the visibility delay. A refresh that is only presumed to
// be ours is awaited, but never stopped.

// workWait is one wait for work in the service. It has no deadline of its own, since a shift of traffic may rightly take hours.
type workWait struct {
	t     *task
	polls int
	// failingSince is the time of the first of the latest reads that all failed, or zero.
	failingSince time.Time
}

// deadline returns the time at which the user's --timeout ends all of the task's waits for rollouts, or the zero time.
func (w *workWait) deadline() time.Time {
	t := w.t
	limit := t.provider.Schema().Deadlines.Follow
	if t.workDeadline.IsZero() && limit > 0 {
		t.workDeadline = t.now().Add(crash.Scale(limit))
	}
	return t.workDeadline
}

// pause sleeps until the next poll. It ends the task instead if the run is stopped or interrupted, or if the deadline
// has passed.
func (w *workWait) pause(ctx context.Context) ending {
	t := w.t
	if err := t.halt.stopped(); err != nil {
		return ends(event.Skipped, err)
	}
	if deadline := w.deadline(); !deadline.IsZero() && !t.now().Before(deadline) {
		return failed(words.WorkTimedOut.With(words.Span(t.provider.Schema().Deadlines.Follow)))
	}
	if t.interrupted() || !t.sleepUntilInterrupt(ctx, pace.Pause(w.polls)) {
		t.halt.drain(whyInterrupted) // The run must know before the task reports its end.
		return ends(event.Skipped, words.RunStopped.With())
	}
	w.polls++
	return proceed
}

// givesUp reports whether a read's error ends the wait. A failed read says nothing about the rollout, so temporary
// errors are tolerated within the retry budget.
func (w *workWait) givesUp(err error) bool {
	if err == nil {
		w.failingSince = time.Time{}
		return false
	}
	w.t.drainExpired(err)
	if w.failingSince.IsZero() {
		w.failingSince = w.t.now()
	}
	switch resource.KindOf(err) {
	case resource.AccessDenied, resource.Expired, resource.Rejected, resource.ReadInvalid:
		return true
	}
	return w.t.now().Sub(w.failingSince) >= crash.Scale(retryBudget)
}

// prepareWork makes the reads before a rollout starts, and returns the values that Start needs. If somebody else's
// rollout is running, it waits for that to end and then has the resource decided again, because that rollout may have
// changed the resource.
func (t *task) prepareWork(ctx context.Context, f resource.FollowUp) (before value.Map, _ ending) {
	name := decide.NameOfWork(f.Kind)
	wait := &workWait{t: t}
	retries := &retrier{t: t, rec: t.record(), changed: t.record().TouchedAt, due: t.now(), endsAtStop: true}
	shown := ""
	for {
		if why := t.halt.workCancelled(); why != nil {
			return nil, failed(words.WorkNotStarted.With(name, why))
		}
		var p resource.Prepared
		var err error
		t.withSlot(func() { p, err = t.rolloutProvider().Prepare(ctx, f) })
		t.drainExpired(err)
		switch {
		case err != nil && retries.shouldRetry(err) && retries.awaitRetry(ctx, err):
			continue
		case err != nil:
			return nil, failed(words.WorkNotStarted.With(name, err))
		case p.Busy == "" && shown == "":
			return p.Before, proceed
		case p.Busy == "":
			return nil, replan
		case t.halt.draining() != "":
			return nil, ends(event.Skipped, words.WorkStaysOwed.With(name, words.Stopping(t.halt.draining())))
		case p.Busy != shown:
			shown = p.Busy
			t.phase("follow", words.WorkBusy.With(shown).String(), wait.deadline())
		}
		if end := wait.pause(ctx); end.ended() {
			return nil, ends(end.result, words.WorkStaysOwed.With(name, end.why))
		}
	}
}

// awaitWork polls until the record's rollout has ended, or has certainly never begun. If stop is true, or once the run
// cancels its rollouts, it first asks the service to stop the rollout.
func (t *task) awaitWork(ctx context.Context, rec *record.Record, stop bool) (resource.Progress, ending) {
	wait := &workWait{t: t}
	stopSent := false
	shown := ""
	for {
		readAt := t.now()
		p, end, err := t.pollWork(ctx, rec)
		if end.ended() {
			return p, end
		}
		if wait.givesUp(err) {
			return p, leftUnfinished(rec, failed(err))
		}
		job := rec.PendingRollout.Job
		cancelled := t.halt.workCancelled()
		status := shown
		switch {
		case err != nil:
		case p.State == resource.JobSucceeded, p.State == resource.JobFailed:
			return p, proceed
		case p.State != resource.JobRunning && !readAt.Before(t.startShowsBy(rec.PendingRollout)): // Only a read that began after that counts.
			return p, proceed
		case p.State != resource.JobRunning:
			status = words.WorkSought.With(decide.NameOfJob(job)).String()
		case cancelled != nil && (job.Call == "" || job.Presumed):
			return p, leftUnfinished(rec, failed(cancelled))
		case (stop || cancelled != nil) && !stopSent && !job.Presumed:
			stopSent = true
			if end := t.stopWork(ctx, rec); end.ended() {
				return p, end
			}
		default:
			status = describeProgress(job, p)
		}
		if status != shown {
			shown = status
			t.phase("follow", status, wait.deadline())
			if end := t.saveWork(ctx, rec, status); end.ended() {
				return p, leftUnfinished(rec, end)
			}
		}
		if end := wait.pause(ctx); end.ended() {
			return p, leftUnfinished(rec, end)
		}
	}
}

// pollWork reads the state of the record's rollout. If it finds a rollout whose start got no response, it commits the
// rollout's ID.
func (t *task) pollWork(ctx context.Context, rec *record.Record) (p resource.Progress, _ ending, err error) {
	t.withSlot(func() { p, err = t.rolloutProvider().Poll(ctx, rec.PendingRollout.Job) })
	hasBegun := err == nil && p.State != resource.JobAbsent && p.State != resource.JobBusy
	if hasBegun && len(rec.PendingRollout.Policy) > 0 { // The commit that ends the work stores this at the latest.
		rec.RolledOut = &record.RolledOut{Run: rec.PendingRollout.RunID, Policy: rec.PendingRollout.Policy}
	}
	if err != nil || p.ID == "" || rec.PendingRollout.ID != "" {
		return p, proceed, err
	}
	rec.PendingRollout = new(*rec.PendingRollout)
	rec.PendingRollout.ID = p.ID
	rec.PendingRollout.Presumed = p.Presumed
	return p, t.saveWork(ctx, rec, words.WorkBegins.With(decide.NameOfJob(rec.PendingRollout.Job)).String()), nil
}

// startShowsBy returns the time from which a poll is certain to show the rollout, if its start was executed (S12, S33).
func (t *task) startShowsBy(f *record.PendingRollout) time.Time {
	sent := f.SentAt
	if f.RunID != t.lock.RunID {
		sent = t.sentBy(f.RunID, sent)
	}
	schema := t.provider.Schema()
	return sent.Add(crash.Scale(schema.Deadlines.Call + schema.Window))
}

// leftUnfinished adds to an ending whether the rollout continues in AWS or stays pending.
func leftUnfinished(rec *record.Record, end ending) ending {
	rest := words.WorkStaysOwed
	if rec.PendingRollout.Started() {
		rest = words.WorkGoesOn
	}
	return ends(end.result, rest.With(decide.NameOfJob(rec.PendingRollout.Job), end.why))
}
