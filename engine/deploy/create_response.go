package deploy

import (
	"context"
	"errors"
	"slices"

	"reclaim/engine/decide"
	"reclaim/engine/diff"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/words"
)

// This file records the response to a create, and decides what is left to do. Start at recordAnswer, which passes a
// success to acknowledge.
//
//	success, with all params and outputs   done
//	success, with params still to write    further calls, now (sendRest) or in the next round
//	success of an upsert                   a read must show our nonce (verifyUpsert)
//	failure that has left an object        the object is recorded as half-made (leaveHalfMade)
//	refusal                                a retry, or the task fails
//	no response                            the next round searches for the object
//
// An upsert is a create that would also overwrite somebody else's object, as PutRule does. The nonce is the random tag
// that each create puts on its object.

// recordAnswer commits an attempt's outcome, and reports whether to retry it.
func (t *task) recordAnswer(ctx context.Context, s *decide.Subject, rec *record.Record, created resource.Created, err error,
	retries *retrier) (end ending, retry bool) {
	leftObject := created.Incomplete != "" && len(created.Key) > 0
	if err == nil || leftObject {
		if len(created.Key) == 0 {
			created.Key = rec.Intent.Key
		}
		if len(created.Key) > 0 {
			return t.acknowledge(ctx, s, rec, created), false
		}
		// A success without an ID is uncertain (S8).
		call := t.provider.Schema().CreateCall(s.Desired)
		err = &resource.Error{Kind: resource.Uncertain, Op: call, Executed: resource.Perhaps, Err: words.RunNoID.With()}
	}
	last := rec.Intent.Last()
	last.Outcome = outcomeOf(err)
	last.Message = err.Error()
	if e, ok := errors.AsType[*resource.Error](err); ok {
		last.Code = e.Code
		last.RequestID = e.RequestID
	}
	requestEnded := last.Request != "" && last.Outcome != verdict.MaybeRun
	turnedDown := last.Outcome == verdict.Rejected && resource.Is(err, resource.Rejected)
	last.Spent = requestEnded || turnedDown
	needsNewToken := last.Spent && rec.Intent.Token != "" // The same token would return the same error.
	// The refusal of a repeat says nothing of an earlier try that got no answer, and a new token could double its object (S11).
	earlierTryOpen := !requestEnded && rec.Intent.MaybeExecuted()
	couldDouble := needsNewToken && earlierTryOpen
	last.Retries = last.Outcome == verdict.Rejected && !couldDouble && retries.shouldRetry(err)
	detail := words.RunTry.With(last.N, last.Outcome, last.Code).String()
	if werr := t.journal.put(uncancelled(ctx, rec.ID), rec, record.StepCreating(rec.ID, rec.Gen), detail); werr != nil {
		return ends(event.Uncertain, werr), false
	}
	switch {
	case ctx.Err() != nil && last.Outcome == verdict.MaybeRun:
		return ends(event.Uncertain, words.RunStoppedCreating.With()), false
	case last.Outcome != verdict.Rejected:
		//seed:read-before-retry
		return proceed, false // It may have made an object, so the next round reads before anything is sent (S10).
	}
	retry = last.Retries
	if retry && needsNewToken {
		t.renewIntent(rec, s.Desired)
	}
	return failed(err), retry
}

// outcomeOf classifies a create's error (S10).
func outcomeOf(err error) verdict.Outcome {
	switch {
	case resource.Is(err, resource.AlreadyExists):
		return verdict.Exists
	case resource.DefinitelyNotExecuted(err):
		return verdict.Rejected
	default:
		//seed:unanswered-create
		return verdict.MaybeRun
	}
}

// acknowledge commits the key, identity and outputs of a successful create before any further call (S8). It then
// finishes the resource if the response is enough for that.
func (t *task) acknowledge(ctx context.Context, s *decide.Subject, rec *record.Record, created resource.Created) ending {
	schema := t.provider.Schema()
	now := t.now().UTC()
	created.Output = schema.Conceal(created.Output, rec.Intent.Params) // An answer may repeat a secret of the request (S32).
	created.Output = schema.KeepOnce(created.Output, t.env.Sealer)
	rec.SetKey(schema, created.Key)
	rec.Identity = created.Identity
	rec.Output = t.env.Sealer.SealMap(created.Output)
	rec.AckedAt = now
	rec.TouchedAt = now
	rec.Nonce = rec.Intent.Nonce
	rec.Intent.Last().Outcome = verdict.Acknowledged
	rec.Params = rec.Intent.Params.Without(created.Unsent...)
	rec.Resolved = nil
	t.noteSentSecrets(rec, s.Desired, t.createdWith, rec.Params.Keys())
	rec.Status = record.Acknowledged
	rec.Pending = rec.Intent.Params
	rec.Incomplete = created.Incomplete
	rec.Running = created.Running
	//seed:acknowledge
	trusted := conclusive(schema, rec)
	owes := rec.Lasting.Owed != ""
	sentAll := len(created.Unsent) == 0 && !s.LeavesSetting() && !owes
	applied := trusted && sentAll && rec.Running == ""
	complete := applied && hasAllOutputs(schema, created.Output)
	if complete {
		rec.Status = record.Created
		rec.Pending = nil
		rec.Intent = rec.Intent.Settled()
	}
	if err := t.journal.put(uncancelled(ctx, rec.ID), rec, record.StepPersist(rec.ID), words.RunAccepted.With().String()); err != nil {
		t.keepEvidence(ctx, rec, err)
		return ends(event.Uncertain, words.RunCreateNotRecorded.With(err))
	}
	switch {
	case rec.Running != "":
		t.publish(s.Desired, created.Output)
		return t.doneWith(words.NotAwaited.With())
	case complete:
		t.publish(s.Desired, created.Output)
		t.recordFirstEcho(ctx, rec, s.Desired)
		return done
	case applied: // Only a read for the other outputs is left.
		t.publish(s.Desired, created.Output)
		t.releaseDependents()
	case trusted && !owes && replacesRead(schema, created):
		return t.sendRest(ctx, s, rec, created)
	case rec.Incomplete != "":
		return t.leaveHalfMade(ctx, rec, rec.Incomplete)
	case schema.Identity == resource.Upsert:
		return t.verifyUpsert(ctx, rec)
	}
	return proceed
}

// replacesRead reports whether a create's response contains everything that a read before its follow-up calls would
// return (S45).
func replacesRead(schema *resource.Schema, created resource.Created) bool {
	finalOutputs := hasAllOutputs(schema, created.Output) && !outputsMove(schema)
	return !schema.Tokened() && created.Identity.UniqueID != "" && finalOutputs
}

// conclusive reports whether the acknowledgement alone shows that the object is there, ours and ready.
func conclusive(schema *resource.Schema, rec *record.Record) bool {
	//seed:read-back
	if schema.Serial.ReadBack {
		return false
	}
	if rec.PendingRollout != nil { // The object counts as ready only after that work, which the next round does.
		return false
	}
	replayed := rec.Intent.Token != "" && len(rec.Intent.Attempts) > 1 // The object may be gone since the first try.
	needsRead := schema.Identity == resource.Upsert || schema.Settles
	return rec.Incomplete == "" && !replayed && !needsRead
}

// sendRest writes the params that the create call could not carry. It needs no read first, because the create's
// response contained everything that a read would return (S45).
func (t *task) sendRest(ctx context.Context, s *decide.Subject, rec *record.Record, created resource.Created) ending {
	params, err := t.withSecrets(ctx, s.Desired)
	if err != nil {
		return failed(err)
	}
	fresh := &resource.Observation{Key: rec.Key, Identity: rec.Identity, Params: params.Without(created.Unsent...), Output: created.Output}
	calls, err := t.provider.Sync(resource.Change{Key: rec.Key, Desired: params, Recorded: rec.Params, Observed: fresh, Write: created.Unsent})
	if err != nil {
		return failed(err)
	}
	if end := t.runCalls(ctx, rec, calls); end != proceed {
		return end
	}
	rec.Params = rec.Pending
	rec.Pending = nil
	t.noteSentSecrets(rec, s.Desired, params, created.Unsent)
	s.Annotate(rec)
	rec.Status = record.Created
	rec.Intent = rec.Intent.Settled()
	if end := t.save(uncancelled(ctx, rec.ID), rec, words.RunInSync.With().String()); end.ended() {
		return end
	}
	t.publish(s.Desired, created.Output)
	t.recordFirstEcho(ctx, rec, s.Desired)
	return done
}

// verifyUpsert polls after an upsert until a read shows our nonce or, for a type without tags, an object where there
// was none (S9). If no read does, the next round leaves the create to recovery.
func (t *task) verifyUpsert(ctx context.Context, rec *record.Record) ending {
	schema := t.provider.Schema()
	for n := 0; ; n++ {
		l := t.read(resource.Expecting(ctx, rec.Output), rec.Key)
		if l.Err != nil && !resource.MayBeReadTooEarly(l.Err) {
			return proceed
		}
		if l.Obs != nil && !schema.Untagged(l.Obs) {
			if !showsOurWrite(schema, rec, l.Obs) {
				return proceed
			}
			if t.leavesDoubt(schema, rec, l.Obs) {
				rec.Origin = record.Presumed
			}
			rec.Identity = l.Obs.Identity
			rec.Status = record.Updating
			t.reuseRead(l.Obs)
			return t.save(ctx, rec, words.RunVerified.With().String())
		}
		until := windowEnd(rec, schema)
		if !t.now().Before(until) {
			return proceed
		}
		t.phase("wait", words.RunNotVisible.With().String(), until)
		if !t.awaitLateRead(ctx, n) {
			return ends(event.Uncertain, words.RunStoppedUnverified.With())
		}
	}
}

// showsOurWrite reports whether the object after an upsert is a new one of ours, and not somebody else's that we overwrote.
func showsOurWrite(schema *resource.Schema, rec *record.Record, obs *resource.Observation) bool {
	if schema.Taggable() {
		return obs.Owner[resource.TagNonce] == rec.Intent.Nonce
	}
	return rec.Intent.Preflight.Absent
}

// leavesDoubt reports whether a new object has neither a tag nor an ID, and differs from what we sent.
// The service may have rewritten it, or somebody else may have written it after us.
func (t *task) leavesDoubt(schema *resource.Schema, rec *record.Record, obs *resource.Observation) bool {
	if schema.Taggable() || rec.Identity.Matches(obs.Identity) {
		return false
	}
	equal, _ := diff.EqualParams(schema, rec.Params, obs.Params, obs.Gaps, t.env.Sealer)
	return !equal
}

// hasAllOutputs reports whether a create returned every output.
func hasAllOutputs(s *resource.Schema, output value.Map) bool {
	return !slices.ContainsFunc(s.Outputs, func(o resource.Output) bool { return !output[o.Name].IsSet() })
}

// keepEvidence saves an acknowledgement that could not be committed: as evidence (S34), or for the emergency file (S36).
func (t *task) keepEvidence(ctx context.Context, rec *record.Record, why error) {
	e := record.Evidence{At: t.now().UTC(), Stack: t.stack, ID: rec.ID, Type: rec.Type, Gen: rec.Gen, Nonce: rec.Intent.Nonce,
		Key: rec.Key, Identity: rec.Identity, RunID: t.lock.RunID, Epoch: t.lock.Epoch, Source: "stale holder"}
	//seed:late-evidence
	if errors.Is(why, record.ErrStale) && t.env.Store.AddEvidence(uncancelled(ctx, rec.ID), e) == nil {
		return
	}
	//seed:emergency
	t.halt.keepLost(e)
}

// onAccepted returns a callback that records the request's ID as soon as the service returns it, so that a recovery can
// ask for the request's status.
func (t *task) onAccepted(ctx context.Context, rec *record.Record) func(string) {
	return func(name string) {
		//seed:request-name
		rec.Intent.Last().Request = name
		t.journal.putOrHalt(uncancelled(ctx, rec.ID), rec, record.StepCreating(rec.ID, rec.Gen), "request "+name)
		t.askPerson(rec)
	}
}

// leaveHalfMade records a failed create that left an object. The next plan decides what to do with it.
func (t *task) leaveHalfMade(ctx context.Context, rec *record.Record, why string) ending {
	if t.attachHalfMade(ctx, rec) {
		if end := t.save(uncancelled(ctx, rec.ID), rec, words.HalfMade.With(why).String()); end.ended() {
			return end
		}
	}
	return failed(words.HalfMadeKept.With(resource.Recorded(why), rec.ID))
}

// attachHalfMade puts the values that a failed create has left into its record, and reports whether a read showed them.
func (t *task) attachHalfMade(ctx context.Context, rec *record.Record) bool {
	//seed:half-made-owner
	if l := t.read(ctx, rec.Key); l.Obs != nil && stillOurs(rec, l.Obs) {
		t.attach(rec, l.Obs)
		rec.Params = t.env.Sealer.SealMap(decide.AsFound(rec.Intent, l.Obs))
		return true
	}
	return false
}

// stillOurs reports whether a read shows the object that the create left, and not another one under its name.
func stillOurs(rec *record.Record, obs *resource.Observation) bool {
	if same, known := rec.Identity.Same(obs.Identity); known {
		return same
	}
	return obs.Owner[resource.TagNonce] == rec.Nonce
}
