package deploy

import (
	"cmp"
	"context"
	"slices"
	"time"

	"reclaim/engine/decide"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/support/crash"
	"reclaim/engine/support/trace"
	"reclaim/engine/words"
)

// This file stops a rollout ("work"), such as an instance refresh or a CodeDeploy traffic shift. A rollout continues in
// AWS when its run ends, so it must be stopped explicitly:
//   - The template now has another image than the running refresh rolls out (endSuperseded).
//   - An alarm fires, or a rollback is about to follow, and no more traffic may shift to the release (cancelWork,
//     stopUnattendedWork).
//   - The next deploy cannot even begin, and an earlier run's rollout must not continue (StopWork).

// cancelWork makes the run start no more rollouts, and stop those that it has started. Only the first reason is kept.
func (h *halt) cancelWork(why error) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.cancelled == nil {
		h.cancelled = why
	}
}

// workCancelled returns the reason that was passed to cancelWork, or nil.
func (h *halt) workCancelled() error {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.cancelled
}

// endSuperseded stops a rollout that the template no longer asks for, and records how it ended.
func (t *task) endSuperseded(ctx context.Context, rec *record.Record) ending {
	p, end := t.awaitWork(ctx, rec, true)
	if end.ended() {
		return end
	}
	if p.State != resource.JobSucceeded {
		return t.recordEnd(ctx, rec, p)
	}
	why := describeProgress(rec.PendingRollout.Job, p)
	for _, param := range rec.PendingRollout.Carries {
		rec.Params = rec.Params.With(param, rec.PendingRollout.Target[param])
	}
	rec.PendingRollout = nil
	return t.saveWork(ctx, rec, why)
}

// stopWork journals and sends the request to stop the record's rollout. It retries if the service throttles, is busy,
// or does not respond (S40).
func (t *task) stopWork(ctx context.Context, rec *record.Record) ending {
	job := rec.PendingRollout.Job
	name := decide.NameOfJob(job)
	call := cmp.Or(job.Cancel, "stop")
	stopping := words.WorkStopping.With(name).String()
	for tries := 1; ; tries++ {
		var end ending
		err := t.journalAndSend(ctx, call, func() (time.Time, bool) {
			end = t.commitWork(ctx, rec, record.StepCall(rec.ID, call, "before"), stopping)
			return t.now(), !end.ended()
		}, func(ctx context.Context) error {
			t.phase("follow", stopping, time.Time{})
			began := t.now()
			err := t.rolloutProvider().Stop(ctx, job)
			t.emitCall(call, job.ID, began, err)
			return err
		})
		if err == nil {
			return end
		}
		// A second stop does no harm, so even a lost answer is worth another try. A failing run always tries.
		mayPass := resource.Is(err, resource.Throttled) || resource.Is(err, resource.Busy) || resource.Is(err, resource.Uncertain)
		if !mayPass || tries == maxStopTries || !t.sleep(ctx, crash.Scale(t.backoff(tries, longestPause))) {
			return failed(words.WorkNotStopped.With(name, err))
		}
	}
}

const maxStopTries = 6

// startedWork returns the records whose rollout may be running in AWS.
func (d *deployment) startedWork() []record.Record {
	return d.records.Find(func(r *record.Record) bool { return r.PendingRollout.Started() && r.Current() })
}

// stopUnattendedWork stops the rollouts that no task is waiting for, if the run has cancelled its rollouts. An earlier
// run may have started such a rollout, and this run has not reached its resource, or the wait for it has timed out.
func (d *deployment) stopUnattendedWork(ctx context.Context) {
	if d.halt.workCancelled() == nil || d.halt.stopped() != nil {
		return
	}
	for _, rec := range d.startedWork() {
		if d.remover(rec.Ref()) == nil { // --only leaves it out.
			d.out.emit(event.Warning{ID: rec.ID, Text: words.RolloutLeftOut.With(decide.NameOfJob(rec.PendingRollout.Job)).String()})
			continue
		}
		p, supported := d.env.Cloud.Provider(rec.Type)
		if !supported {
			continue
		}
		t := &task{activeRun: d.activeRun, provider: p, planned: &plan.Item{ID: rec.ID, Type: rec.Type, Gen: rec.Gen}}
		if end := t.awaitSuccess(crash.With(ctx, rec.ID), &rec); end.ended() {
			d.out.emit(event.Warning{ID: rec.ID, Text: end.reason()})
			d.amendResult(rec.ID, end)
		}
	}
}

// amendResult overwrites the result of a resource that already has one.
func (d *deployment) amendResult(id string, end ending) {
	d.mu.Lock()
	defer d.mu.Unlock()
	for i := range d.items {
		if d.items[i].ID == id {
			d.items[i].Result = end.result
			d.items[i].Reason = end.reason()
		}
	}
}

// reportWork reads and reports the state of a started rollout, and records its ID if that was missing. A recovery does
// nothing else with a rollout.
func (t *task) reportWork(ctx context.Context, rec *record.Record) ending {
	p, end, err := t.pollWork(ctx, rec)
	if end.ended() {
		return end
	}
	if err != nil {
		return leftUnfinished(rec, failed(err))
	}
	status := describeProgress(rec.PendingRollout.Job, p)
	if p.State == resource.JobAbsent || p.State == resource.JobBusy { // One read cannot rule it out.
		status = words.WorkSought.With(decide.NameOfJob(rec.PendingRollout.Job)).String()
	}
	report := words.WorkLeftOpen.With(status)
	t.phase("follow", report.String(), time.Time{})
	return ends(event.Done, report)
}

// A StopRequest names the resources whose started work must stop.
type StopRequest struct {
	Stack    record.StackID
	IDs      []string
	Why      error
	Parallel int
}

// StopWork stops the rollouts that an earlier run left running, for a deploy that cannot begin. It needs no plan, so
// history lists it as a recovery. It returns an error only if the run did not start.
func StopWork(ctx context.Context, env Env, r StopRequest) (Outcome, error) {
	lock, err := env.Store.Acquire(ctx, env.newLock(r.Stack, record.VerbRecover))
	if err != nil {
		return Outcome{}, err
	}
	ctx = trace.WithRun(ctx, lock.RunID)
	sh, err := begin(ctx, env, lock, nil, r.Parallel)
	if err != nil {
		return Outcome{}, abort(ctx, env, lock, err)
	}
	sh.halt.cancelWork(r.Why)
	working := sh.records.Find(func(rec *record.Record) bool {
		return rec.PendingRollout.Started() && rec.Current() && slices.Contains(r.IDs, rec.ID)
	})
	return (&recoveryRun{activeRun: sh}).run(ctx, working), nil
}
