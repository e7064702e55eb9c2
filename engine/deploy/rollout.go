package deploy

import (
	"cmp"
	"context"
	"time"

	"reclaim/engine/decide"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/state"
	"reclaim/engine/words"
)

// A rollout, which the code also calls "work", must follow a write before the change counts as deployed (S79). For
// example, an Auto Scaling group gets a new image, which no running instance uses until an instance refresh has
// replaced it. An update calls these functions in order:
//
//	beforeWrite  ends an earlier run's refresh, or checks that a new one can start
//	owe          puts the refresh on the record as pending, so that a kill after the write cannot lose it
//	afterWrite   starts the refresh once, and waits until it has succeeded
//
// rollout_wait.go has the waits, and rollout_stop.go what ends a rollout early.

// rolloutProvider returns the task's provider as a RolloutProvider. The assertion is safe because records and decisions
// have rollouts only for such providers.
func (t *task) rolloutProvider() resource.RolloutProvider {
	return t.provider.(resource.RolloutProvider)
}

// beforeWrite stops or waits for a rollout that an earlier run started, or else checks that a new rollout can start
// after the write.
func (t *task) beforeWrite(ctx context.Context, rec *record.Record, w decide.Work) ending {
	switch {
	case w.Supersedes:
		return cmp.Or(t.endSuperseded(ctx, rec), replan)
	case w.Resumes:
		return t.awaitSuccess(ctx, rec)
	case w.Next == nil:
		return proceed
	}
	if waits := value.OfMap(w.Next.Request).Waits(); len(waits) > 0 {
		return failed(t.whyMissing(waits))
	}
	if w.Next.Call == "" { // Nothing can be in the way of a wait.
		return proceed
	}
	_, end := t.prepareWork(ctx, *w.Next)
	return end
}

// owe adds a new pending rollout to the record, so that the commit before the first call stores it.
func (t *task) owe(s *decide.Subject, w decide.Work) {
	if w.Next == nil || w.Resumes {
		return
	}
	rec := s.Record
	t.beforeUpdate = cmp.Or(t.beforeUpdate, rec.Clone())
	rec.PendingRollout = w.ToRecord(s)
	rec.Pending = state.NextPending(rec, s.Desired, t.env.Sealer)
	rec.DependsOn = union(rec.DependsOn, s.Refs) // Until the work ends, the object uses both the old and the new dependencies.
	if rec.Status == record.Created || rec.Status == record.Retired {
		rec.Status = record.Updating
	}
}

// afterWrite starts a new rollout, and waits for it to succeed.
func (t *task) afterWrite(ctx context.Context, rec *record.Record, w decide.Work) ending {
	if w.Next == nil || w.Resumes {
		return proceed
	}
	if t.beforeUpdate == nil { // The write was answered. If the run ends before the start, the next one need not wait for that call.
		if end := t.saveWork(ctx, rec, ""); end.ended() {
			return end
		}
	}
	if end := t.startWork(ctx, rec, *w.Next); end != proceed {
		return end
	}
	return t.awaitSuccess(ctx, rec)
}

// startWork journals and sends the call that starts a rollout. It repeats the call only after a refusal that certainly
// started nothing (S40). f is the record's rollout with its secrets. If the response is lost, the record has no rollout
// ID, and a poll searches for the rollout.
func (t *task) startWork(ctx context.Context, rec *record.Record, f resource.FollowUp) ending {
	retries := &retrier{t: t, rec: rec, changed: rec.TouchedAt, due: t.now(), endsAtStop: true}
	for {
		before, end := t.prepareWork(ctx, f)
		if end != proceed {
			return end
		}
		job := resource.Job{FollowUp: f, Nonce: random(16), Before: before}
		if f.Call == "" {
			t.markSent(rec, job)
			return t.saveWork(ctx, rec, words.WorkBegins.With(decide.NameOfJob(job)).String())
		}
		err := t.journalAndSend(ctx, f.Call, func() (time.Time, bool) {
			job.SentAt = t.markSent(rec, job)
			end = t.commitWork(ctx, rec, record.StepCall(rec.ID, f.Call, "before"), "")
			return job.SentAt, !end.ended()
		}, func(ctx context.Context) (err error) {
			t.phase("sync", f.Call, time.Time{})
			job.ID, err = t.rolloutProvider().Start(ctx, job)
			t.emitCall(f.Call, job.ID, job.SentAt, err)
			return err
		})
		if end.ended() {
			return end
		}
		if !resource.DefinitelyNotExecuted(err) {
			return t.recordStart(ctx, rec, job.ID)
		}
		if end := t.recordRefusedStart(ctx, rec, err); end.ended() {
			return end
		}
		if !retries.shouldRetry(err) || !retries.awaitRetry(ctx, err) {
			return t.skipIfNotChanged(rec, err, failed(words.WorkNotStarted.With(decide.NameOfWork(f.Kind), err)))
		}
	}
}

// markSent sets job as the latest attempt to start the record's rollout, and returns the time of sending.
func (t *task) markSent(rec *record.Record, job resource.Job) time.Time {
	sent := rec.PendingRollout.Owed()
	sent.Nonce = job.Nonce
	sent.Before = t.env.Sealer.SealMap(job.Before)
	sent.SentAt = t.now().UTC()
	sent.RunID = t.lock.RunID
	rec.PendingRollout = sent
	return sent.SentAt
}

// recordStart commits the service's ID of the rollout. If id is "", the response was lost, and nothing is committed.
func (t *task) recordStart(ctx context.Context, rec *record.Record, id string) ending {
	t.beforeUpdate = nil
	for _, d := range rec.DependsOn {
		t.used.Store(d, t.now())
	}
	if id == "" {
		t.lostStarts++
		return proceed
	}
	rec.PendingRollout = new(*rec.PendingRollout)
	rec.PendingRollout.ID = id
	begins := words.WorkBegins.With(decide.NameOfJob(rec.PendingRollout.Job)).String()
	t.phase("follow", begins, time.Time{})
	return t.saveWork(uncancelled(ctx, rec.ID), rec, begins)
}

// recordRefusedStart commits that the rollout was not started. If no write preceded it, the object is unchanged, so the
// record is stored as it was before the update.
func (t *task) recordRefusedStart(ctx context.Context, rec *record.Record, why error) ending {
	rec.PendingRollout = rec.PendingRollout.Owed()
	stored := rec
	if t.beforeUpdate != nil {
		stored = t.beforeUpdate.Clone()
		stored.Rev = rec.Rev
	}
	end := t.commitWork(uncancelled(ctx, rec.ID), stored, record.StepCall(rec.ID, rec.PendingRollout.Call, record.CallRejected), why.Error())
	rec.Rev = stored.Rev
	return end
}

// maxLostStarts is how many starts may get no answer, and turn out to have started nothing, before the resource fails.
const maxLostStarts = 3

// awaitSuccess waits for the record's rollout to end. Even after a success, the record keeps the rollout until the
// update is recorded too.
func (t *task) awaitSuccess(ctx context.Context, rec *record.Record) ending {
	p, end := t.awaitWork(ctx, rec, false)
	if end.ended() {
		return end
	}
	name := decide.NameOfJob(rec.PendingRollout.Job)
	if p.State == resource.JobSucceeded {
		t.phase("follow", words.WorkPassed.With(name).String(), time.Time{})
		rec.TouchedAt = t.now().UTC() // Reads may show the end late (S12).
		return proceed
	}
	if end := t.recordEnd(ctx, rec, p); end.ended() {
		return end
	}
	cancelled := t.halt.workCancelled()
	switch {
	case cancelled != nil:
		return failed(words.WorkCancelled.With(name, cmp.Or(p.Detail, "it never began"), cancelled))
	case p.State == resource.JobFailed:
		return failed(words.WorkFailed.With(name, p.Detail))
	case t.lostStarts >= maxLostStarts:
		return failed(words.WorkNotStarted.With(name, t.refusal))
	}
	return replan
}

// recordEnd commits that the record's rollout has failed, was stopped, or was never started. The rollout stays pending.
func (t *task) recordEnd(ctx context.Context, rec *record.Record, p resource.Progress) ending {
	why := describeProgress(rec.PendingRollout.Job, p)
	rec.PendingRollout = rec.PendingRollout.Owed()
	t.phase("follow", why, time.Time{})
	return t.saveWork(uncancelled(ctx, rec.ID), rec, why)
}

// describeProgress describes the state of a rollout that a poll has returned.
func describeProgress(job resource.Job, p resource.Progress) string {
	name := decide.NameOfJob(job)
	switch p.State {
	case resource.JobRunning:
		return words.WorkProgress.With(name, p.Detail).String()
	case resource.JobSucceeded:
		return words.WorkPassed.With(name).String()
	case resource.JobFailed:
		return words.WorkEnded.With(name, p.Detail).String()
	}
	return words.WorkAbsent.With(name).String()
}

// saveWork commits the progress of the record's rollout.
func (t *task) saveWork(ctx context.Context, rec *record.Record, why string) ending {
	return t.commitWork(ctx, rec, record.StepFollow(rec.ID), why)
}

func (t *task) commitWork(ctx context.Context, rec *record.Record, step, why string) ending {
	if err := t.journal.put(ctx, rec, step, why); err != nil {
		return t.commitFailed(err)
	}
	t.acted = true
	return proceed
}

// owedParams returns the params that the resource's pending rollout could change when the run began. A plan does not
// show what the rollout did to them, so the plan's approval covers writing them.
func (t *task) owedParams() []string {
	rec := t.atStart.Peek(t.planned.ID)
	if rec == nil {
		return nil
	}
	return rec.PendingRollout.Changes()
}
