package deploy

import (
	"cmp"
	"context"
	"slices"

	"reclaim/engine/decide"
	"reclaim/engine/diff"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/support/command"
	"reclaim/engine/support/crash"
	"reclaim/engine/words"
)

// This file handles a create that gets "already exists", although the read before it found nothing. settleExists tells
// the causes apart:
//   - Lambda refuses to publish a version of an unchanged function. Nothing was created (metEarlierRevision), and the
//     newest version is as good as a new one (useNewestPublication).
//   - An earlier attempt of ours got no response, and may have made the object. The next round's recovery judges that.
//   - Another resource has the same security group rule, and both now share it.
//   - The object that is being replaced is in the way; see create_conflict.go.
//   - Somebody has created the log group a moment before us. The record is dropped, and the result suggests
//     --take-over.

// settleExists ends a create that got the response "already exists", if a record has that object or the create
// certainly created nothing. It lets the task proceed if one of the create's own attempts may have created the object,
// which only recovery can judge (S10).
func (t *task) settleExists(ctx context.Context, s *decide.Subject, rec *record.Record, refusal error) ending {
	rec.Intent.Last().Outcome = verdict.Exists
	newest, met := t.metEarlierRevision(ctx, s, rec)
	if met {
		if end := t.dropRecord(ctx, rec, nil, words.RunNothingCreated.With().String(), ""); end.ended() {
			return end
		}
		if end := t.checkCodeOfNewest(ctx, s, newest); end.ended() {
			return end
		}
		if end := t.useNewestPublication(ctx, s, rec, newest); end != proceed {
			return end
		}
		t.sameRevision = true
		return failed(t.explainSameRevision(rec, newest))
	}
	if !rec.MadeNothing() && t.provider.Schema().Sharing == nil {
		return proceed
	}
	existing := t.findExisting(ctx, s)
	if end := t.share(ctx, s, rec, existing); end != proceed {
		return end
	}
	if !rec.MadeNothing() {
		return proceed
	}
	if old := t.conflictingOld(rec, refusal); old != nil && (existing == nil || existing.Key.Equal(old.Key)) {
		return t.recordConflict(ctx, s, rec, old, refusal)
	}
	// Without the record, the next plan reads as before a first create, and offers what it finds for a take-over (S5).
	if end := t.dropRecord(ctx, rec, nil, words.RunNothingCreated.With().String(), ""); end.ended() {
		return end
	}
	if existing == nil {
		return failed(words.RunExistsUnseen.With(refusal))
	}
	physical := t.provider.Schema().Physical(existing.Key)
	claimant, err := record.ClaimantIn(ctx, t.env.Store, t.provider.Schema().Claim(t.stack.Scope, existing.Key))
	switch {
	case err != nil:
		return failed(err)
	case claimant != nil:
		return ends(event.Blocked, plan.InStack(t.provider.Schema(), physical, claimant.ID, claimant.Stack.Name))
	case rec.Intent.Replaces > 0 && !rec.Intent.DeleteFirst: // The resource still has its old object, so it can take over no other.
		return ends(event.Blocked, words.Messages{words.RunExistsAlready.With(physical), plan.AskForAnother(t.provider.Schema())})
	}
	return ends(event.Blocked, append(words.Messages{words.RunExistsAlready.With(physical)}, s.AdviceAfterRefusedCreate(existing)...))
}

// metEarlierRevision reports whether "already exists" referred to a revision from before the create. That is the case
// if, after the visibility delay, a complete search lists revisions and none of them is new. searchLeftover cannot
// determine this, because a recovery's search ignores objects that existed before.
func (t *task) metEarlierRevision(ctx context.Context, s *decide.Subject, rec *record.Record) (newest string, met bool) {
	schema := t.provider.Schema()
	if !schema.OnePerEdit || hasOpenAttempt(rec) {
		return "", false
	}
	until := t.now().Add(crash.Scale(schema.Window))
	t.phase("wait", words.RunNotVisible.With().String(), until)
	for n := 0; t.now().Before(until); n++ {
		if !t.awaitLateRead(ctx, n) {
			return "", false
		}
	}
	var now decide.Look
	t.withSlot(func() { now = s.SearchAfresh(ctx) })
	isWhole := now.Err == nil && now.Partial == nil
	isNew := func(id string) bool { return !slices.Contains(rec.Intent.Preflight.Existing, id) }
	hasOnlyEarlier := len(now.Existing) > 0 && !slices.ContainsFunc(now.Existing, isNew)
	return now.NewestRevision(), isWhole && hasOnlyEarlier
}

// hasOpenAttempt reports whether any attempt of the record's creates may have made an object.
func hasOpenAttempt(rec *record.Record) bool {
	return slices.ContainsFunc(rec.Intents(), func(in record.Intent) bool { return in.MaybeExecuted() })
}

// checkCodeOfNewest fails a create that was refused as needless, although the newest version lacks its function's code.
// An alias would otherwise stay on the old code after a successful deploy. A function of another stack is not checked.
func (t *task) checkCodeOfNewest(ctx context.Context, s *decide.Subject, newest string) ending {
	schema := t.provider.Schema()
	originals := t.records.Find(func(r *record.Record) bool {
		return r.Type == schema.Copies.Original && r.Current() && state.Mentions(s.Desired[schema.RevisionOf], r)
	})
	provider, isKnown := t.env.Cloud.Provider(schema.Copies.Original)
	if newest == "" || len(originals) != 1 || !isKnown || schema.Param(provider.Schema().Witness.Name) == nil {
		return proceed
	}
	key, err := schema.ParsePhysical(newest, t.env.Cloud.Machine())
	if err != nil {
		return failed(err)
	}
	version := t.read(ctx, key)
	var original decide.Look
	t.withSlot(func() { original = decide.At(ctx, t.env.Cloud, provider, t.stack.Scope, originals[0].Key) })
	err = cmp.Or(version.Err, original.Err)
	if err != nil {
		return failed(err)
	}
	witness := provider.Schema().Witness
	published := witness.In(version.Obs)
	live := witness.In(original.Obs)
	if published.IsSet() && live.IsSet() && published.Reveal() != live.Reveal() {
		return failed(words.RunRevisionHasOtherCode.With(newest))
	}
	return proceed
}

// useNewestPublication ends the publishing of a version if "already exists" has proved that the newest version is up to date.
// If that version is the replaced one, it stays. It lets the task proceed if the newest version is of no use.
func (t *task) useNewestPublication(ctx context.Context, s *decide.Subject, refused *record.Record, newest string) ending {
	old := t.records.Current(refused.ID)
	if old == nil || old.Gen != refused.Intent.Replaces || newest == "" {
		return proceed
	}
	if old.Physical != newest {
		return t.borrowPublication(ctx, s, refused, newest)
	}
	if value.DigestMap(old.Params) != value.DigestMap(refused.Intent.Params) {
		return proceed
	}
	return t.keepPublication(ctx, old, refused, old.IsBorrowed(), words.RunPublicationKept.With(newest))
}

// borrowPublication records a version that somebody else has published, as with a hotfix that the template has since got too.
func (t *task) borrowPublication(ctx context.Context, s *decide.Subject, refused *record.Record, physical string) ending {
	if !t.planned.Marks.Publishes {
		return proceed
	}
	schema := t.provider.Schema()
	key, err := schema.ParsePhysical(physical, t.env.Cloud.Machine())
	if err != nil {
		return failed(err)
	}
	claimant, err := record.ClaimantIn(ctx, t.env.Store, schema.Claim(t.stack.Scope, key))
	if err != nil {
		return failed(err)
	}
	obs := t.read(ctx, key).Obs
	if claimant != nil || obs == nil {
		return proceed
	}
	if isEqual, _ := diff.EqualParams(schema, s.Desired, obs.Params, obs.Gaps, t.env.Sealer); !isEqual {
		return proceed
	}
	borrowed := t.recordFor(s, &plan.Item{ID: refused.ID, Type: refused.Type, Gen: refused.Gen}, obs)
	borrowed.Origin = record.ByAdopt
	borrowed.Status = record.Updating
	borrowed.Params = refused.Intent.Params
	return t.keepPublication(ctx, borrowed, refused, true, words.RunPublicationBorrowed.With(physical))
}

// keepPublication gives the record of an existing version the contents that the refused create would have had.
func (t *task) keepPublication(ctx context.Context, kept, refused *record.Record, isBorrowed bool, why words.Message) ending {
	if refused.Contents != nil {
		kept.Contents = new(*refused.Contents)
		kept.Contents.Borrowed = isBorrowed
	}
	t.keptPublication = true
	t.leftBehind = append(t.leftBehind, why.String())
	return cmp.Or(t.save(ctx, kept, why.String()), replan)
}

// explainSameRevision returns the message for a create that was refused because an equal revision exists. It suggests
// taking over the newest revision if the stack has no record of it, and a move if its logical ID leaves the template.
// Any other revision has older content.
func (t *task) explainSameRevision(rec *record.Record, newest string) words.Message {
	isNewest := func(r *record.Record) bool { return r.Physical == newest }
	if newest == "" {
		return words.RunSameRevisionOnly.With()
	}
	holders := t.records.Find(isNewest)
	if len(holders) == 0 {
		return words.RunSameRevisionUnrecorded.With(plan.ApprovalLine(plan.GrantAdopt, rec.ID, newest))
	}
	if !t.leavesTemplate(holders[0].ID) {
		return words.RunSameRevisionOnly.With()
	}
	if t.deployment.req.Plan.Verb == plan.VerbRollback { // It has no --move, but its next plan implies the move.
		return words.RunSameRevisionInRollback.With()
	}
	pair := plan.Qualified(t.stack.Name, holders[0].ID) + "=" + plan.Qualified(t.stack.Name, rec.ID)
	return words.RunSameRevision.With(command.Shell("--move", pair))
}

// leavesTemplate reports whether the run's plan removes every generation of a resource, so that a move can take it.
func (t *task) leavesTemplate(id string) bool {
	isWanted := func(it *plan.Item) bool { return it.ID == id && !it.Removal }
	return t.deployment != nil && !t.deployment.req.Plan.Any(isWanted)
}

// findExisting returns the existing object that made the service refuse a create, or nil if no read shows it. It waits
// for the visibility delay only if the object can be shared, because any other object is needed only for the error
// message.
func (t *task) findExisting(ctx context.Context, s *decide.Subject) *resource.Observation {
	schema := t.provider.Schema()
	until := t.now().Add(crash.Scale(schema.Window))
	for n := 0; ; n++ {
		var existing *resource.Observation
		var err error
		t.withSlot(func() { existing, err = s.FindExisting(ctx) })
		mayStillShow := existing == nil && err == nil && t.now().Before(until)
		if !mayStillShow || schema.Sharing == nil {
			return existing
		}
		t.phase("wait", words.RunNotVisible.With().String(), until)
		if !t.awaitLateRead(ctx, n) {
			return nil
		}
	}
}
