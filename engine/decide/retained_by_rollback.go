package decide

import (
	"slices"

	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
	"reclaim/engine/words"
)

// A release adds a function, and its log group with DeletionPolicy: Retain. A rollback deletes the function and retains
// the group, which leaves a tombstone in the store. The corrected release declares the same group again. Reclaiming an
// object by its tags normally needs --decide, which would stop a pipeline here for no reason.

// reclaimAfterRollback lets an item reclaim an object without --decide if a rollback has retained that object, and the
// object needs no replacement. Nobody removed the resource from the template, so the corrected release means the same
// object (S38).
func (s *Subject) reclaimAfterRollback(it *plan.Item, obs *resource.Observation) {
	tombstone := s.ownTombstone(obs)
	if it.Action != action.Reclaim || tombstone == nil {
		return
	}
	isUnknownAndImmutable := func(f diff.Field) bool { return f.Immutable && f.Verdict == diff.Unknown }
	mayNeedReplacement := len(it.Cause) > 0 || slices.ContainsFunc(it.Fields, isUnknownAndImmutable)
	mayHaveOtherOwner := s.wasLetGo(obs.Key) || obs.Owner[resource.TagCloudFormation] != ""
	byRollback := slices.ContainsFunc(optional.Value(s.shared.atStart.Runs()), func(run record.Run) bool {
		return run.ID == tombstone.DroppedBy() && run.Verb == record.VerbRollback
	})
	if !byRollback || mayNeedReplacement || mayHaveOtherOwner {
		return
	}
	it.Needs = lists.Filter(it.Needs, func(approval plan.Approval) bool { return approval != plan.ApprovalReclaim })
	it.Need(plan.ApprovalChange)
	changes := it.Why.Without(words.YoursByTags)
	it.Explain(words.RetainedByRollback.With(tombstone.DroppedBy()))
	it.Also(changes...)
}

// ownTombstone returns the newest tombstone with which this resource has retained an object that still has our tags,
// or nil. obs may be nil.
func (s *Subject) ownTombstone(obs *resource.Observation) *record.Tombstone {
	if obs == nil || !s.OwnTags(obs.Owner) {
		return nil
	}
	for _, tombstone := range slices.Backward(s.retainedOfType()) {
		hasSameMarks := tombstone.Nonce == obs.Owner[resource.TagNonce] && !tombstone.Identity.Differs(obs.Identity)
		if tombstone.ID == s.ID && tombstone.Key.Equal(obs.Key) && hasSameMarks {
			return &tombstone
		}
	}
	return nil
}
