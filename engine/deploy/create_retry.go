package deploy

import (
	"context"
	"slices"
	"time"

	"reclaim/engine/decide"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/recovery"
	"reclaim/engine/support/crash"
	"reclaim/engine/words"
)

// This file sends an unfinished create again, once a recovery's finding or the user has allowed that. The intent is the
// recorded request, with its nonce (a random tag). How it is repeated depends on what could make a duplicate:
//   - CreateRole got no response, and there is no role. IAM refuses a second role of that name, so the same intent is
//     sent again.
//   - CreateVpc got no response, and no search finds the VPC. The request could still arrive, so the retry waits for
//     its deadline and uses a new intent. The old nonce stays in the record, to recognize a late VPC.
//   - The request has a client token, which makes AWS execute it only once. It is replayed unchanged.

// maxAttempts limits unanswered creates in one run. Refusals count against retryBudget instead.
const maxAttempts = 6

// retry repeats a create. It reuses the intent only if that created nothing and the params are the same (S15).
func (t *task) retry(ctx context.Context, s *decide.Subject) ending {
	rec := s.Record
	if rec.Intent == nil {
		return ends(event.Blocked, words.RunNoRequest.With(t.line("recover", t.stack.String(), "--decide", rec.ID+"=let-go")))
	}
	if t.attempts >= maxAttempts {
		why := words.Messages{words.RunTooManyTries.With(t.attempts, s.Finding.Why)}
		if last := rec.Intent.Last(); last.Message != "" {
			why = append(why, words.CreateEndedWith.With(resource.Recorded(last.Message)))
		}
		return ends(event.Uncertain, why)
	}
	if s.Finding.Verdict == verdict.Replayable {
		return t.replay(ctx, s)
	}
	if value.OfMap(s.Desired).HasHash() {
		return ends(event.Blocked, words.RunRetryNeedsSecrets.With())
	}
	if until := t.lateRequestShows(rec); s.Finding.MayRunLate && until.After(t.now()) {
		return t.sleepUntil(ctx, until, words.MayArrive.With()) // The next round searches again.
	}
	// A used token always returns its first result, so a type with tokens always needs a new request (S11).
	sameParams := value.DigestMap(rec.Intent.Params) == value.DigestMap(t.env.Sealer.SealMap(s.Desired))
	createdNothing := s.Finding.Verdict == verdict.NotCreated && !s.Finding.MayRunLate
	reusable := createdNothing && !t.provider.Schema().Tokened() && sameParams
	if !reusable {
		if end := t.startNewIntent(ctx, s); end.ended() {
			return end
		}
	}
	if t.mode != recovering { // The template may have changed since the first try, and may now retain the resource (S6).
		s.Annotate(rec)
	}
	return t.send(ctx, s, rec)
}

// lateRequestShows returns the time from which reads show an object that another run's unanswered create may have
// created. The finding used the sender's clock, which cannot be trusted if the sender was another machine (S46).
func (t *task) lateRequestShows(rec *record.Record) time.Time {
	return t.inFlightUntil(rec).Add(crash.Scale(t.provider.Schema().Window))
}

// startNewIntent gives the record a new request. The old one stays in the record, because it may still run and must stay searchable (S15).
func (t *task) startNewIntent(ctx context.Context, s *decide.Subject) ending {
	rec := s.Record
	if s.Finding.Refused {
		markRefused(rec.Intent)
	}
	rec.Former = rec.Intents()
	if end := t.preflight(ctx, s); end.ended() {
		return end
	}
	if end := t.refuseNewCandidates(ctx, s); end.ended() {
		return end
	}
	former := rec.Intent
	rec.Intent = t.newIntent(s)
	rec.Intent.DeleteFirst = former.DeleteFirst
	rec.Intent.Replaces = former.Replaces
	if len(rec.Intent.Key) > 0 {
		rec.SetKey(t.provider.Schema(), rec.Intent.Key)
	}
	return proceed
}

// replay repeats the identical request, even if the template has changed: a new token could create a second object (S11).
func (t *task) replay(ctx context.Context, s *decide.Subject) ending {
	params, same := recovery.Identical(t.provider, t.env.Sealer, t.stores[0], s.Record, s.Desired)
	if !same {
		return ends(event.Uncertain, words.TokenConflict.With())
	}
	first := *s
	first.Desired = params
	if end := t.send(ctx, &first, s.Record); end.result != event.Done {
		return end
	}
	return proceed
}

// refuseNewCandidates stops a retry if the search shows an object with our tags that the finding did not judge, because
// an earlier request may have created it. Replaced and retained generations have those tags too, but are ignored
// because other requests created them.
func (t *task) refuseNewCandidates(ctx context.Context, s *decide.Subject) ending {
	for _, c := range s.Look.Ours {
		physical := t.provider.Schema().Physical(c.Key)
		if slices.ContainsFunc(s.Finding.Candidates, func(judged recovery.Candidate) bool { return judged.Physical == physical }) {
			continue
		}
		explained, err := s.Explained(ctx, &c.Observation)
		if err != nil {
			return failed(err)
		}
		madeByThisCreate := slices.Contains(s.Record.Nonces(), c.Observation.Owner[resource.TagNonce])
		if madeByThisCreate || !explained {
			return ends(event.Uncertain, words.RunAppeared.With(physical, t.line("recover", t.stack.String())))
		}
	}
	return proceed
}

// renewIntent replaces an intent that is known to have created nothing.
func (t *task) renewIntent(rec *record.Record, params value.Map) {
	rec.Former = rec.Intents()
	former := &rec.Former[len(rec.Former)-1]
	former.Preflight.Existing = nil // The next intent keeps that list.
	if !former.MaybeExecuted() {
		former.Params = nil // A copy for each retry of a long definition would exceed the size of a record (S8).
	}
	next := *rec.Intent
	next.Nonce = random(16)
	next.Attempts = nil
	next.At = t.now().UTC()
	t.setToken(&next, params)
	rec.Intent = &next
}
