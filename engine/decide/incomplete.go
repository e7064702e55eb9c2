package decide

import (
	"slices"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/recovery"
	"reclaim/engine/state"
	"reclaim/engine/support/command"
	"reclaim/engine/words"
)

// This file has the plan's helpers for objects that exist but do not work. A "half-made" object is left by a create
// that failed, such as an ECS service whose tasks never started. It is ours, but may lack some params and our ownership
// tags. A failed object is one that AWS itself reports as failed. To "remake" either is to delete it and create it
// again, which needs the user's approval.

// noteIncomplete marks an item whose object is only partly created.
func (s *Subject) noteIncomplete(it *plan.Item, why string) {
	if why == "" || it.Action == action.Blocked {
		return
	}
	it.Incomplete = why
	it.Marks.FollowsFailure = true
	it.Explain(slices.Concat(words.Messages{words.HalfMade.With(why)}, it.Why)...)
}

// IsUnusedFailedVersion reports whether the subject is a partly created version that nothing depends on or retains. For
// example, SnapStart runs a function's start-up code when a version is published, and the version is Failed for good if
// that code lacks a permission. No update can fix it, and it has no data, so a deploy publishes it again (S88).
func (s *Subject) IsUnusedFailedVersion() bool {
	r := s.Record
	schema := s.Provider.Schema()
	isVersion := schema.Revision && schema.OnePerEdit
	if r == nil || r.Incomplete == "" || !isVersion || !s.Wanted || s.shared.isRollback() {
		return false
	}
	isRetained := state.Keeps(r.UpdateReplacePolicy) || state.Keeps(s.Policies.UpdateReplace)
	return !isRetained && len(s.shared.atStart.Dependents(r.Ref())) == 0
}

// howToRemake returns the message with the flags that delete a partly created object and create it again.
func (s *Subject) howToRemake() words.Message {
	remake := plan.Item{ID: s.ID, Needs: s.RemakeApprovals()}
	return words.HalfMadeAgain.With(command.Shell(remake.FlagsBeyond(nil)...))
}

// missingTags returns the ownership tags that a partly created or moved object lacks. It returns nil if the object has
// them, or if no call can add them.
func (s *Subject) missingTags(obs *resource.Observation) resource.Tags {
	r := s.Record
	wasHalfMade := r != nil && r.Incomplete != "" && r.Intent != nil
	halfMade := wasHalfMade && obs.Owner[resource.TagNonce] != r.Intent.Nonce
	switch {
	case !halfMade && !s.tagsOutdated(obs), !s.canRetag(obs):
		return nil
	case halfMade:
		return recovery.Marks(s.storeID(), s.Stack, s.ID, r.Intent.Nonce)
	}
	return s.newAddress(obs)
}

// canRetag reports whether an object's tags were read and can be changed.
func (s *Subject) canRetag(obs *resource.Observation) bool {
	schema := s.Provider.Schema()
	tags := schema.Param(schema.TagParam)
	mutable := tags == nil || tags.Mode == resource.Mutable // without a property for tags, a type has only ours
	return obs.Owner != nil && schema.HasTags() && mutable
}

// AsFound returns the values that a partly created object has for the params that were sent. They identify the object
// until it is complete.
func AsFound(in *record.Intent, obs *resource.Observation) value.Map {
	out := value.Map{}
	for name, sent := range in.Params {
		if v, ok := obs.Params[name]; ok {
			//seed:half-made-secret
			if sent.HasHash() || sent.HasReference() { // The read has the secret in plain text.
				v = sent
			}
			out[name] = v
		}
	}
	return out
}

// noteFailed reports an object that the service has put in a final failed state, and offers to replace it (S41).
func (s *Subject) noteFailed(it *plan.Item, obs *resource.Observation) {
	if !obs.Failed || it.Incomplete != "" {
		return
	}
	if it.Action == action.Noop {
		it.Action = action.Update
		it.Needs = []plan.Approval{plan.ApprovalChange}
	}
	switch {
	case it.Action == action.Update:
		it.Incomplete = obs.NotReady
		it.HasFailed = true
		it.Explain(GaveUp(s.ID, obs))
	case it.Action == action.Replace && s.remake:
		it.Explain(words.HalfMade.With(obs.NotReady))
	}
}

// GaveUp returns a message with the service's reason for a failed object, and the ways to resolve the failure.
func GaveUp(id string, obs *resource.Observation) words.Message {
	return words.ServiceGaveUp.With(obs.NotReady, plan.ApprovalLine(plan.ApprovalDeleteFirst, id, ""))
}
