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
	"reclaim/engine/support/lists"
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
// If that version is the replaced one, it stays, and if the stack has retained it, it returns. It lets the task proceed if
// the newest version is of no use.
func (t *task) useNewestPublication(ctx context.Context, s *decide.Subject, refused *record.Record, newest string) ending {
	old := t.records.Current(refused.ID)
	if old == nil {
		return t.reclaimPublication(ctx, s, refused, newest)
	}
	if old.Gen != refused.Intent.Replaces || newest == "" {
		return proceed
	}
	if old.Physical != newest {
		return t.borrowPublication(ctx, s, refused, newest)
	}
	label := t.provider.Schema().Label
	if value.DigestMap(old.Params.Without(label)) != value.DigestMap(refused.Intent.Params.Without(label)) {
		return proceed
	}
	t.keptLabel = value.DigestMap(old.Params) != value.DigestMap(refused.Intent.Params)
	return t.keepPublication(ctx, persisting(old, words.RunPublicationKept.With(newest)), refused, old.IsBorrowed())
}

// reclaimPublication records a version again that a policy of this stack has retained (S73). For example, a rename of a
// function publishes version 3, and its rollback retains that version. The second try of the rename needs an equal one.
func (t *task) reclaimPublication(ctx context.Context, s *decide.Subject, refused *record.Record, physical string) ending {
	schema := t.provider.Schema()
	retained := lists.Where(t.records.Tombstones(), func(tomb *record.Tombstone) bool {
		return tomb.Type == refused.Type && tomb.Why == record.WhyRetained && schema.Physical(tomb.Key) == physical
	})
	if len(retained) == 0 {
		return proceed
	}
	rec, end := t.recordOfPublication(ctx, s, refused, physical)
	if rec == nil {
		return end
	}
	why := words.RunPublicationReclaimed.With(physical)
	revived := change{rec: rec, revives: new(*retained[0]), step: record.StepRestore(rec.ID, rec.Gen), why: why.String()}
	return t.keepPublication(ctx, revived, refused, false)
}

// borrowPublication records a version that somebody else has published, as with a hotfix that the template has since got too.
func (t *task) borrowPublication(ctx context.Context, s *decide.Subject, refused *record.Record, physical string) ending {
	if !t.planned.Marks.Publishes {
		return proceed
	}
	rec, end := t.recordOfPublication(ctx, s, refused, physical)
	if rec == nil {
		return end
	}
	return t.keepPublication(ctx, persisting(rec, words.RunPublicationBorrowed.With(physical)), refused, true)
}

// recordOfPublication returns a record for an existing version, in place of a refused create. The record is nil if the version
// has an owner already, or other settings than the template.
func (t *task) recordOfPublication(ctx context.Context, s *decide.Subject, refused *record.Record, physical string) (*record.Record, ending) {
	schema := t.provider.Schema()
	key, err := schema.ParsePhysical(physical, t.env.Cloud.Machine())
	if err != nil {
		return nil, failed(err)
	}
	claimant, err := record.ClaimantIn(ctx, t.env.Store, schema.Claim(t.stack.Scope, key))
	if err != nil {
		return nil, failed(err)
	}
	obs := t.read(ctx, key).Obs
	if claimant != nil || obs == nil {
		return nil, proceed
	}
	if isEqual, _ := diff.EqualParams(schema, s.Desired, obs.Params, obs.Gaps, t.env.Sealer); !isEqual {
		return nil, proceed
	}
	rec := t.recordFor(s, &plan.Item{ID: refused.ID, Type: refused.Type, Gen: refused.Gen}, obs)
	rec.Origin = record.ByAdopt
	rec.Status = record.Updating
	rec.Params = refused.Intent.Params
	return rec, proceed
}

func persisting(rec *record.Record, why words.Message) change {
	return change{rec: rec, step: record.StepPersist(rec.ID), why: why.String()}
}

// keepPublication commits the record of an existing version, with the contents that the refused create would have had.
func (t *task) keepPublication(ctx context.Context, kept change, refused *record.Record, isBorrowed bool) ending {
	if refused.Contents != nil {
		kept.rec.Contents = new(*refused.Contents)
		kept.rec.Contents.Borrowed = isBorrowed
	}
	t.keptPublication = true
	t.leftBehind = append(t.leftBehind, kept.why)
	if err := t.journal.commit(ctx, kept); err != nil {
		return t.commitFailed(err)
	}
	t.acted = true
	return replan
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
		return words.RunSameRevisionUnrecorded.With(plan.ApprovalLine(plan.ApprovalAdopt, rec.ID, newest))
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
