package deploy

import (
	"context"
	"slices"

	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/verdict"
	"reclaim/engine/recovery"
	"reclaim/engine/words"
)

// Cloud Control accepts a create, and reports its failure later. Such a failure does not say whether the object was
// made first. For example, a create ends with GeneralServiceException and "The maximum number of objects has been
// reached". A retry could make a second object, and leaving the create uncertain would block the stack. So this file
// searches for the object. If there is none, the create simply fails with the service's reason.

// settleRefusal finds out whether a create that the service accepted and then rejected has left an object (S10). If
// not, the create fails or is retried like any other refusal. Otherwise the next round judges the object.
func (t *task) settleRefusal(ctx context.Context, rec *record.Record, refusal error, retries *retrier) (end ending, retry bool) {
	// Asked before the wait too, because the search may outlast the time in which a refusal is retried.
	retry = retries.tries == 0 && retries.shouldRetry(refusal)
	began := t.now()
	leftNothing, end := t.searchLeftover(ctx, rec, refusal)
	if !leftNothing {
		return end, false
	}
	retries.countWait(t.now().Sub(began))
	markRefused(rec.Intent)
	last := rec.Intent.Last()
	last.Retries = retry || retries.shouldRetry(refusal)
	detail := words.RunTry.With(last.N, last.Outcome, last.Code).String()
	if err := t.journal.put(uncancelled(ctx, rec.ID), rec, record.StepCreating(rec.ID, rec.Gen), detail); err != nil {
		return ends(event.Uncertain, err), false
	}
	return failed(refusal), last.Retries
}

// searchLeftover searches for an object that a failed create has left, and searches again once such an object would be
// visible. It reports whether the create certainly left nothing.
func (t *task) searchLeftover(ctx context.Context, rec *record.Record, refusal error) (leftNothing bool, end ending) {
	g := recovery.Gatherer{Store: t.env.Store, Cloud: t.env.Cloud, Sealer: t.env.Sealer, Now: t.now}
	for range maxRounds {
		var evidence recovery.Evidence
		var err error
		t.withSlot(func() { evidence, err = g.Gather(ctx, *rec, true) })
		if err != nil {
			return false, failed(err)
		}
		finding := recovery.Judge(evidence)
		if finding.Refused || finding.Verdict != verdict.NotVisible {
			return finding.Refused, proceed
		}
		status := words.SearchingLeftover.With(refusal)
		until := later(t.now().Add(minWait()), finding.Until)
		t.phase("wait", status.String(), until)
		if !t.sleep(ctx, until.Sub(t.now())) {
			return false, ends(event.Uncertain, words.RunStoppedWaiting.With(status))
		}
	}
	return false, proceed
}

// markRefused marks every attempt of a request as rejected, which records that the request created nothing. Attempts
// with the same token are a single request to the service.
func markRefused(in *record.Intent) {
	in.Attempts = slices.Clone(in.Attempts)
	for i := range in.Attempts {
		if a := &in.Attempts[i]; a.MaybeExecuted() {
			a.Outcome = verdict.Rejected
			a.Spent = true
		}
	}
}
