package deploy

import (
	"cmp"
	"context"
	"fmt"
	"strings"
	"sync"
	"time"

	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/support/crash"
	"reclaim/engine/support/pace"
	"reclaim/engine/words"
)

// This file sends calls that change AWS, and writes each to the journal first (S33). Start at runCall.
//
// For example, a run is killed just after it has sent PutRolePolicy. The call may still arrive, and overwrite what the
// next run writes. So the record says which call was sent and when (InFlight), no call is sent after its deadline, and
// the next run waits for that deadline. A slot is one of the --parallel calls that may be under way at once.

// taskLimit returns how many tasks may run at once. The limit exceeds --parallel, so that waiting tasks can free their
// slots and share commits.
func (s *activeRun) taskLimit() int {
	if n := cap(s.slots); n > 1 {
		return max(n, min(32*n, maxTasks))
	}
	return 1
}

// maxTasks stays below the usual limit on open files.
const maxTasks = 512

// withSlot runs f in one of the --parallel slots.
func (s *activeRun) withSlot(f func()) {
	s.slots <- struct{}{}
	defer func() { <-s.slots }()
	f()
}

// journalAndSend calls note to journal a call and, if that succeeds, sends the call. It returns only the error from
// sending.
//
// A cloud call takes its slot before the commit, so that waiting for a slot does not use up its deadline (S33). A local
// call takes its slot afterwards, so that many files share one commit.
func (t *task) journalAndSend(ctx context.Context, op string, note func() (at time.Time, ok bool), send func(context.Context) error) error {
	leave := sync.OnceFunc(func() { <-t.slots })
	if !t.provider.Schema().Local {
		t.slots <- struct{}{}
		defer leave()
		t.awaitSignIn(ctx)
	}
	at, ok := note()
	if !ok {
		return nil
	}
	if t.provider.Schema().Local {
		t.slots <- struct{}{}
		defer leave()
	}
	return t.sendInTime(resource.WithSlot(ctx, leave), op, at, send)
}

// A SignInWaiter is a resource.Cloud whose credentials may need a slow renewal, such as a prompt for an MFA code.
type SignInWaiter interface {
	// AwaitSignIn returns when a call would not have to wait for a renewal.
	AwaitSignIn(ctx context.Context)
}

// awaitSignIn comes before a call is journaled, because the call's deadline starts then and is never extended (S33).
func (t *task) awaitSignIn(ctx context.Context) {
	if cloud, ok := t.env.Cloud.(SignInWaiter); ok {
		cloud.AwaitSignIn(ctx)
	}
}

// lockRecheck is how long a journaled local call may wait before the lock is checked again.
const lockRecheck = 100 * time.Millisecond

// sendInTime sends a call unless its deadline has passed, so that a stalled process sends nothing (S33).
func (t *task) sendInTime(ctx context.Context, op string, at time.Time, send func(context.Context) error) error {
	schema := t.provider.Schema()
	since := t.now().Sub(at)
	remaining := schema.Deadlines.Call - since // This is not scaled, because a kill test would then time out on a busy machine.
	if remaining <= 0 {
		return &resource.Error{Kind: resource.Busy, Op: op, Executed: resource.No,
			Err: words.RunSendTooLate.With(since.Round(time.Millisecond))}
	}
	if schema.Local && since > lockRecheck {
		if err := t.journal.checkLock(ctx); err != nil {
			return &resource.Error{Kind: resource.Rejected, Op: op, Executed: resource.No, Err: fmt.Errorf("not sent: %w", err)}
		}
	}
	call, cancel := context.WithTimeout(ctx, remaining)
	defer cancel()
	// A late retry could still be on its way when the next owner of the lock stops waiting for this call (S33).
	call = pace.WithRetryLimit(call, schema.Deadlines.Call/2-since)
	return send(resource.WithRun(call, ctx))
}

// runCalls journals and sends the calls in order. The caller's next commit records the last response.
func (t *task) runCalls(ctx context.Context, rec *record.Record, calls []resource.Call) ending {
	for _, c := range calls {
		if err := t.halt.stopped(); err != nil {
			return ends(event.Skipped, err)
		}
		if rec.Status == record.Created || rec.Status == record.Retired { // A retired record gets a call only if it is current again.
			rec.Status = record.Updating
		}
		if end := t.runCall(ctx, rec, c); end != proceed {
			return end
		}
	}
	return proceed
}

// runCall journals and sends one call on an existing object. It repeats the call only after the service has refused it (S40).
func (t *task) runCall(ctx context.Context, rec *record.Record, c resource.Call) ending {
	retries := &retrier{t: t, rec: rec, changed: rec.TouchedAt, due: t.now()}
	for {
		release, end := t.awaitTurn(rec)
		if end.ended() {
			return end
		}
		corrections := resource.CorrectionsOf(c).Count
		err := t.journalAndSend(t.listening(ctx, rec), c.Name, func() (time.Time, bool) {
			end = t.journalCall(ctx, rec, c.Name)
			return rec.TouchedAt, !end.ended()
		}, func(ctx context.Context) error { return t.sendCall(ctx, rec, c) })
		release()
		if end.ended() {
			return end
		}
		if err == nil || !resource.DefinitelyNotExecuted(err) {
			t.noteSentCode(c)
		}
		if err == nil {
			rec.InFlight = nil
			t.beforeUpdate = nil
			t.intact = false
			for _, d := range rec.DependsOn {
				t.used.Store(d, t.now())
			}
			return proceed
		}
		if resource.Is(err, resource.NeedsReplacement) && len(t.refusedInPlace) == 0 && !t.replaced {
			return t.replaceInstead(ctx, rec, c)
		}
		failedMidway := resource.RefusalOf(err) == resource.RefusedMidway
		if !failedMidway && !resource.DefinitelyNotExecuted(err) { // The call stays on the record as in flight, so the next run waits it out and reads.
			//seed:unanswered-call
			return failed(words.RunUnanswered.With(err))
		}
		//seed:failed-midway
		if failedMidway { // The request is over, but any of its values may have been written, so they stay pending (S86).
			t.beforeUpdate = nil
			t.intact = false
			t.failedMidway = true
			t.executed = t.executed || c.MayBeHalfApplied == nil // Otherwise a stopping run asks the provider.
		}
		rec.InFlight = nil
		if resource.CorrectionsOf(c).Count > corrections { // The next try is another request, whose time starts now (S14).
			retries.due = t.now()
		}
		refusal := t.withRetainedUser(rec, err)
		end = retries.await(ctx, refusal)
		if end.ended() && t.mustFinishAfterAll(ctx, c, refusal) {
			t.executed = true
			end = retries.await(ctx, refusal)
		}
		if end.ended() {
			return cmp.Or(t.recordRejection(ctx, rec, c, err.Error()), end)
		}
	}
}

// recordRejection commits that a call was refused, and will not be sent again.
func (t *task) recordRejection(ctx context.Context, rec *record.Record, c resource.Call, why string) ending {
	rec.InFlight = nil
	rec.DeleteRefused = t.intact
	t.refusedUndo.call = c
	if t.beforeUpdate != nil { // A refused write has deployed nothing (S31).
		rec.DependsOn = t.beforeUpdate.DependsOn
		rec.Pending = t.beforeUpdate.Pending
		rec.Unconfirmed = t.beforeUpdate.Unconfirmed
		rec.Resolved = t.beforeUpdate.Resolved
		rec.Lasting = t.beforeUpdate.Lasting
		rec.PendingRollout = t.beforeUpdate.PendingRollout
		t.beforeUpdate = nil
	}
	if err := t.journal.put(uncancelled(ctx, rec.ID), rec, record.StepCall(rec.ID, c.Name, record.CallRejected), why); err != nil {
		return t.commitFailed(err)
	}
	return proceed
}

// sendCall makes one journaled call.
func (t *task) sendCall(ctx context.Context, rec *record.Record, c resource.Call) error {
	phase := "sync"
	if rec.Status == record.Deleting && t.firstAction != action.Update { // A deploy may want a half-deleted object back.
		phase = "delete"
	}
	t.phase(phase, strings.TrimSpace(c.Name+" "+c.Detail), time.Time{})
	began := t.now()
	err := maskedError(c.Run(ctx), t.maskSecrets)
	t.emitCall(c.Name, c.Detail, began, err)
	return err
}

// journalCall journals a call. The same transaction checks the lock (S33).
func (t *task) journalCall(ctx context.Context, rec *record.Record, call string) ending {
	now := t.now().UTC()
	rec.TouchedAt = now
	rec.DeleteRefused = false
	rec.InFlight = &record.InFlight{Call: call, RunID: t.lock.RunID, SentAt: now, Deadline: crash.Scale(t.provider.Schema().Deadlines.Call)}
	if err := t.journal.put(ctx, rec, record.StepCall(rec.ID, call, "before"), ""); err != nil {
		return t.commitFailed(err)
	}
	t.acted = true
	return proceed
}
