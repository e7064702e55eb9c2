package deploy

import (
	"context"

	"reclaim/engine/decide"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/recovery"
	"reclaim/engine/state"
	"reclaim/engine/words"
)

// A replacement creates the new object first, but AWS may refuse that while the old object exists. For example, Cognito
// answers a pool's second domain with "User pool already has a domain configured". The schema lists that conflict, so
// its plan deletes first. This file handles the unlisted ones, on which every later deploy would fail too. The run
// stores the conflict in the old record, and the next plan asks for approval to delete first (S22). Start at
// settleConflict.

// settleConflict calls recordConflict for a create that the old object has probably blocked, once the create is known
// to have created nothing. In every other case it returns end, the create's result so far.
func (t *task) settleConflict(ctx context.Context, s *decide.Subject, rec *record.Record, refusal error, end ending) ending {
	old := t.conflictingOld(rec, refusal)
	if old == nil || hasOpenAttempt(rec) {
		return end
	}
	if !rec.MadeNothing() && (end.ended() || !t.findsOnlyOld(ctx, rec)) {
		return end
	}
	return t.recordConflict(ctx, s, rec, old, refusal)
}

// conflictingOld returns the generation that a refused create was to replace, if its object may be the cause of the refusal.
// Otherwise it returns nil. If the replacement has a new name, "already exists" is about that name, and so about another object.
func (t *task) conflictingOld(rec *record.Record, refusal error) *record.Record {
	conflict := resource.ConflictOf(refusal)
	createsFirst := rec.Intent.Replaces > 0 && !rec.Intent.DeleteFirst
	if conflict == "" || !createsFirst || t.mode == recovering { // Without a template, a recovery cannot identify the replacement.
		return nil
	}
	old := t.records.Generation(record.Ref{ID: rec.ID, Gen: rec.Intent.Replaces})
	if old == nil || old.Status != record.Retired || old.Type != rec.Type {
		return nil
	}
	if conflict == resource.Duplicate && !t.provider.Schema().SameName(state.SentParams(old), rec.Intent.Params) {
		return nil
	}
	return old
}

// findsOnlyOld reports whether a complete search after the visibility delay finds nothing but the old object.
// Under a token, "exists" alone does not prove that nothing was created, because a handler may have repeated its
// request and met its own object (S10).
func (t *task) findsOnlyOld(ctx context.Context, rec *record.Record) bool {
	if end := t.sleepUntil(ctx, windowEnd(rec, t.provider.Schema()), words.RunNotVisible.With()); end.ended() {
		return false
	}
	g := recovery.Gatherer{Store: t.env.Store, Cloud: t.env.Cloud, Sealer: t.env.Sealer, Now: t.now}
	var evidence recovery.Evidence
	var err error
	t.withSlot(func() { evidence, err = g.Gather(ctx, *rec, true) })
	if err != nil { // The next round gathers again, and reports the error.
		return false
	}
	found := recovery.Judge(evidence).Verdict
	foundNothingNew := found == verdict.Unreadable || found == verdict.Deleting
	return foundNothingNew && evidence.SearchedAll()
}

// recordConflict drops the record of the refused create, and makes the old generation current again in the same transaction.
func (t *task) recordConflict(ctx context.Context, s *decide.Subject, rec, old *record.Record, refusal error) ending {
	old = old.Clone()
	old.Restore()
	old.ConflictsWith = s.SuccessorDigest()
	why := words.RunNothingCreated.With().String()
	if end := t.dropRecord(ctx, rec, nil, why, "", change{rec: old, step: record.StepPersist(old.ID), why: why}); end.ended() {
		return end
	}
	if state.Keeps(old.UpdateReplacePolicy) { // The next plan says what to do about the policy.
		return failed(refusal)
	}
	return failed(words.RunOldConflicts.With(refusal, old.Physical, plan.ApprovalLine(plan.ApprovalDeleteFirst, rec.ID, "")))
}
