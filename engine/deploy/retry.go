package deploy

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"
	"time"

	"reclaim/engine/decide"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/support/crash"
	"reclaim/engine/support/pace"
	"reclaim/engine/words"
)

const (
	retryBudget  = 5 * time.Minute   // the sum of one call's pauses
	busyBudget   = 100 * time.Second // shorter, because some services give a quota the same code
	firstPause   = 250 * time.Millisecond
	longestPause = 8 * time.Second
)

// retrier decides whether one refused call is sent again, and when (S40).
//
// For example, Lambda refuses a function for some seconds after its role was created, with the same error code as for
// any invalid value. So a refused create or update is retried whatever its code, for as long as retry_limit.go allows
// (S14). A mistake in the template takes that long to fail, which is why a pause shows the service's reason.
//
// A create that got no response may have run, so it is recovered instead of retried (S10).
type retrier struct {
	t       *task
	rec     *record.Record
	changed time.Time // the object's last change before this call; zero for a create
	due     time.Time // when the call was ready to be sent, or the last wait for its object ended
	since   time.Time // of the first refusal
	retried time.Time // when the last pause ended; zero during the first attempt
	tries   int
	paused  time.Duration
	usesNew bool // see usesSomethingNew, which searches all records
	// shown is the reason that the pauses report. shownCode and shownHint are from the same error.
	shown, shownCode string
	shownHint        resource.Hint
	// endsAtStop is set if a stopping run never repeats the call, because the call starts or awaits very slow work.
	endsAtStop bool
}

// outlastsStop reports whether even a stopping run retries the refused call.
func (r *retrier) outlastsStop(refusal error) bool {
	return r.t.mustFinish() && !r.endsAtStop && !r.t.isFreedLate(refusal)
}

// isStopped reports whether the run is stopping, and therefore does not retry the refused call.
func (r *retrier) isStopped(refusal error) bool { return r.t.isStopping() && !r.outlastsStop(refusal) }

// isFreedLate reports whether a refusal says that the object is in use, and AWS may take very long to release it.
func (t *task) isFreedLate(refusal error) bool {
	return resource.Is(refusal, resource.InUse) && t.provider.Schema().FreedLate
}

// shouldRetry reports whether a refused call may succeed if it is retried later.
func (r *retrier) shouldRetry(err error) bool {
	e, ok := errors.AsType[*resource.Error](err)
	if !ok || r.isStopped(err) {
		return false
	}
	if r.t.isFreedLate(err) {
		return r.refusedFor() < crash.Scale(r.t.provider.Schema().Deadlines.Delete)
	}
	if r.mayCountFormerUser(e) {
		return true
	}
	if r.paused >= retryBudget {
		return false
	}
	//seed:retry
	switch e.Kind {
	case resource.Throttled, resource.Cooldown:
		return true
	case resource.Busy:
		return r.paused < busyBudget
	case resource.NotFound, resource.NotReady:
		return r.recent(r.changed) || r.mayBeTooEarly(e)
	case resource.InUse:
		at, used := r.t.used.Load(r.rec.Ref())
		dependentJustChanged := used && r.recent(at.(time.Time))
		if r.recent(r.changed) || dependentJustChanged {
			return true
		}
	}
	return r.mayBeTooEarly(e)
}

// withRetainedUser turns an "in use" refusal, for which the run would wait a long time, into a final error if a
// retained dependent still uses the object.
func (t *task) withRetainedUser(rec *record.Record, refusal error) error {
	if !t.isFreedLate(refusal) {
		return refusal
	}
	if users := t.records.RetainedDependents(rec); len(users) > 0 {
		return words.UsedByRetained.With(users[0].ID)
	}
	return refusal
}

// refusedFor returns the time since the call was first refused. It includes the time spent in attempts, because a
// handler may take minutes to fail.
func (r *retrier) refusedFor() time.Duration {
	first := r.firstRefusal()
	return r.t.now().Sub(first)
}

// firstRefusal returns the time of the call's first refusal. Its first call records that time.
func (r *retrier) firstRefusal() time.Time {
	if r.since.IsZero() {
		r.since = r.t.now()
	}
	return r.since
}

// recent reports whether the object's visibility delay after a change has not passed yet.
func (r *retrier) recent(change time.Time) bool {
	return r.t.now().Before(change.Add(crash.Scale(r.t.provider.Schema().Window)))
}

// awaitRetry sleeps until the next attempt of a refused call, and reports whether that attempt may still be sent.
func (r *retrier) awaitRetry(ctx context.Context, refusal error) bool {
	sleep := r.t.sleepUntilInterrupt
	if r.outlastsStop(refusal) {
		sleep = r.t.sleep
	}
	hasSlept := sleep(ctx, r.nextPause(refusal))
	r.retried = r.t.now()
	return !r.isStopped(refusal) && hasSlept
}

// nextPause reports the refusal, and returns the pause before the next attempt. It deducts the pause from the budget.
func (r *retrier) nextPause(refusal error) time.Duration {
	// The pauses are short at first, because a new role usually takes five to ten seconds to propagate.
	longest := min(max(r.paused/4, time.Second), longestPause)
	d := r.t.backoff(r.tries, longest)
	r.tries++
	r.paused += d
	pause := r.fitToBriefLimit(refusal, crash.Scale(d))
	r.report(refusal, pause)
	return pause
}

// report emits the service's reason for a refusal, and the pause before the next attempt.
func (r *retrier) report(refusal error, pause time.Duration) {
	e, ok := errors.AsType[*resource.Error](refusal)
	if ok && r.isNewReason(e) {
		r.shown = words.Retrying.With(cmp.Or(e.Op, "the call"), e.Reason()).String()
		r.shownCode = e.Code
		r.shownHint = e.Hint
	}
	t := r.t
	t.out.emit(event.Phase{ID: t.planned.ID, Gen: t.planned.Gen, Phase: "wait", Detail: r.shown,
		Until: t.now().Add(pause), RefusedSince: r.firstRefusal()})
}

// isNewReason reports whether a refusal differs from the one that is shown. A mere repeat has only a new request ID,
// and would fill the log.
func (r *retrier) isNewReason(e *resource.Error) bool {
	return r.shown == "" || e.Code != r.shownCode || e.Hint != r.shownHint
}

// countWait deducts time that passed outside of pauses from the retry budget.
func (r *retrier) countWait(d time.Duration) { r.paused += d }

// awaitLateRead sleeps before a stale read is repeated, after n earlier pauses. It returns false if the run was stopped
// or interrupted.
func (t *task) awaitLateRead(ctx context.Context, n int) bool {
	return t.sleep(ctx, t.lagPause(n))
}

// poll sleeps between two reads while the service works on the task's change, after n earlier pauses.
// It returns false when the run was stopped, or was interrupted and has lost its endpoint.
func (t *task) poll(ctx context.Context, n int) bool {
	if t.hasLostEndpoint() {
		return t.sleepWithGrace(ctx, pace.Pause(n))
	}
	return t.env.Clock.Sleep(ctx, pace.Pause(n)) == nil
}

// lagPause returns the pause before a stale read is repeated, after n earlier pauses. It grows faster than the pause of
// a poll, because a read that has not caught up quickly may never do so.
func (t *task) lagPause(n int) time.Duration { return crash.Scale(t.backoff(n, pace.LongestPause)) }

// backoff returns the pause after n earlier pauses. The jitter is a hash, so that resources do not retry in step and a
// run stays repeatable.
func (t *task) backoff(n int, longest time.Duration) time.Duration {
	d := min(longest, firstPause<<min(n, 8))
	jitter := sha256.Sum256(fmt.Appendln(nil, t.stack.Name, t.planned.ID, n))[0]
	return d - d*time.Duration(jitter)/512
}

// stillThere are the refusals that cast no doubt on the object, so the call is sent again without a read.
var stillThere = []resource.Kind{resource.Throttled, resource.Cooldown, resource.Busy, resource.InUse}

// await waits until a refused call on an existing object may be sent again, or ends the task with the service's last
// error.
func (r *retrier) await(ctx context.Context, refusal error) ending {
	t := r.t
	schema := r.t.provider.Schema()
	for r.shouldRetry(refusal) && r.awaitRetry(ctx, refusal) {
		var obs *resource.Observation
		switch kind := resource.KindOf(refusal); {
		case kind == resource.Busy && t.settles(r.rec): // The earlier change may take longer than the budget.
			var end ending
			isGone := false
			obs, end = t.pollUntilReady(ctx, r.rec, &readyPoll{isNeedless: func(l decide.Look) bool {
				isGone = l.IsAbsent()
				return isGone || r.isStopped(refusal)
			}})
			r.due = t.now()
			isDelete := r.rec.Status == record.Deleting
			if isDelete && isGone { // The repeated delete checks the identity (S20), and a read confirms its result (S21).
				return proceed
			}
			deletesFailed := obs != nil && isDelete // A failed object can still be deleted.
			if end.ended() && !deletesFailed {
				return end
			}
		case slices.Contains(stillThere, kind):
			return proceed
		default: // It may really be gone, and somebody may have taken its name.
			obs = t.read(resource.Needing(ctx, onlyOwner), r.rec.Key).Obs
		}
		if obs == nil || r.isStopped(refusal) {
			continue
		}
		if store := obs.Owner[resource.TagStore]; t.isNewOwner(store) {
			return ends(event.Blocked, words.Retagged.With(store))
		}
		same, known := r.rec.Identity.Same(obs.Identity)
		if obs.Partial && !known { // Its tags may yet show that it is somebody else's.
			continue
		}
		nonceCanTell := r.rec.Nonce != "" && schema.Taggable() && obs.Owner != nil
		nonceFits := !nonceCanTell || obs.Owner[resource.TagNonce] == r.rec.Nonce
		//seed:retry-identity
		if same || (!known && nonceFits) {
			return proceed
		}
		if known || !schema.Untagged(obs) {
			return failed(words.ReplacedMeanwhile.With(refusal))
		}
	}
	return t.skipIfNotChanged(r.rec, refusal, failed(refusal))
}

// isNewOwner reports whether another store has tagged the object since the task decided to change it (S4).
// A take-over begins with such a tag, and a late read may still show it.
func (t *task) isNewOwner(store string) bool {
	return store != "" && store != t.decidedOwner && !slices.Contains(t.stores, store)
}

// onlyOwner asks a read for the object's identity and tags, and for no param.
var onlyOwner = resource.Need{Param: func(string) bool { return false }}
