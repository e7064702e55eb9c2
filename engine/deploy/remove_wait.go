package deploy

import (
	"cmp"
	"context"
	"time"

	"reclaim/engine/decide"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/support/crash"
	"reclaim/engine/words"
)

// This file waits until a deleted object is gone (S21). For example, the delete of a new role responds "not found", because
// IAM does not show the role everywhere yet. That proves nothing, so the delete is sent again if a read shows the role.

// confirmGone polls until the object is gone. A read that finds nothing is conclusive only once the time in visible has
// passed. If the delete was not acknowledged and a read still shows the object, the delete is sent again (S21).
func (t *task) confirmGone(ctx context.Context, s *decide.Subject, sent *sentDelete, visible time.Time) ending {
	rec := s.Record
	retries := &retrier{t: t, rec: rec, endsAtStop: t.provider.Schema().FreedLate && !t.closesGap()}
	deadline := later(visible, t.now()).Add(crash.Scale(t.provider.Schema().Deadlines.Delete))
	for n := 0; ; n++ {
		l := t.read(resource.Briefly(ctx), rec.Key)
		t.drainExpired(l.Err)
		now := t.now()
		switch {
		case l.Err != nil && !now.Before(deadline), resource.Is(l.Err, resource.Expired):
			return failed(words.RunDeleteUnconfirmed.With(l.Err))
		case l.Err == nil && l.Obs == nil && !now.Before(visible):
			return proceed
		case l.Obs != nil && rec.Identity.Differs(l.Obs.Identity):
			t.keyReused = true
			return proceed
		case l.Obs != nil && !now.Before(deadline):
			return failed(cmp.Or[error](sent.notFound, words.RunDeleteSlow.With()))
		case l.Obs != nil && sent.notFound != nil && s.IsRecorded(l.Obs):
			if end := t.deleteAgain(ctx, rec, sent, retries); end.ended() {
				return end
			}
			continue
		}
		t.phase("confirm", words.RunUntilGone.With().String(), deadline)
		if !t.poll(ctx, n) {
			return ends(event.Skipped, words.RunStoppedDeleting.With())
		}
	}
}

// notFoundBudget is how long a delete is repeated that responds "not found" for an object that reads still show.
const notFoundBudget = time.Minute

// deleteAgain repeats a delete, and pauses if that is not acknowledged either. The provider checks the identity each time (S20).
func (t *task) deleteAgain(ctx context.Context, rec *record.Record, sent *sentDelete, retries *retrier) ending {
	end := t.runCall(ctx, rec, sent.call)
	if end.ended() || sent.notFound == nil {
		return end
	}
	// Once reads have caught up, the delete itself is at fault, unless it misses something that AWS has yet to release.
	schema := t.provider.Schema()
	if !schema.FreedLate && retries.refusedFor() > crash.Scale(max(notFoundBudget, schema.Window)) {
		return failed(words.DeleteMissesResource.With(sent.notFound))
	}
	if !retries.awaitRetry(ctx, sent.notFound) {
		return ends(event.Skipped, words.RunStoppedDeleting.With())
	}
	return proceed
}
