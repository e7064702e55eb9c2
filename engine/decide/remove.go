package decide

import (
	"cmp"
	"errors"
	"slices"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/words"
)

// This file decides what becomes of a record that is no longer wanted. Start at decideRemoval. For a role that has left
// the template:
//
//	it is as we left it                  delete it, with approval
//	it has DeletionPolicy: Retain        drop the record, and keep the role
//	it is already gone                   drop the record
//	another role has taken its name      drop the record, and leave that "stranger" alone
//	it is too new for a read to show it  wait, and read again
//
// ApprovalChange is the approval that --yes gives.

// decideRemoval handles a resource that left the template, was replaced, or is being destroyed. It chooses the policy
// that decides between deleting and retaining: UpdateReplacePolicy for a replaced generation, and otherwise
// DeletionPolicy. Neither applies if the user has asked to delete this object after it was retained (S23), or has let
// go of it (S93).
func (s *Subject) decideRemoval(it *plan.Item) {
	if why := s.runState().LetGo; len(why) > 0 {
		s.remove(it, record.PolicyRetain)
		if it.Action == action.Retain {
			it.Explain(why...)
			it.Marks.RetainedByPolicy = false
		}
		return
	}
	policy := s.Record.DeletionPolicy
	if s.replaced() && (s.IsCustom() || !s.needsVerdict()) {
		policy = s.Record.UpdateReplacePolicy
	}
	if s.shared.atStart.OverridesPolicy(s.Record) {
		policy = record.PolicyDelete
		it.PolicyDelete = ""
		it.PolicyReplace = ""
	}
	s.remove(it, policy)
}

// remove deletes or retains the record's object, according to policy.
//
// The action Delete does not always delete an object. With ApprovalChange and no calls it only drops the record, as when the object is gone
// already, even if another object has taken its place. A call to delete an object always needs ApprovalDelete.
func (s *Subject) remove(it *plan.Item, policy string) {
	if s.IsCustom() {
		s.removeCustom(it, policy)
		return
	}
	if s.needsVerdict() {
		s.removeUnfinished(it, policy)
		return
	}
	obs := s.Look.Obs
	switch {
	case state.Keeps(policy):
		if s.replaced() {
			it.Act(action.Retain, plan.ApprovalChange, words.Retained.With("UpdateReplacePolicy"))
		} else {
			it.Act(action.Retain, plan.ApprovalChange, words.Retained.With("DeletionPolicy"))
		}
		it.Marks.RetainedByPolicy = true
	case len(s.members.leaving.leftTo) > 0:
		s.leaveMembers(it)
	case s.Record.IsBorrowed():
		s.leaveInPlace(it, words.NotOursToDelete.With())
	case policy == record.PolicySnapshot && !s.Provider.Schema().Snapshots:
		it.Block(verdict.Unsupported, words.WantsSnapshot.With(it.Type))
	case s.Provider.Schema().Setting.OfRegion():
		// Other stacks may rely on the Region's API Gateway log role.
		it.Act(action.Delete, plan.ApprovalChange, words.LogRoleStays.With())
	case s.Provider.Schema().Undeletable:
		it.Act(action.Delete, plan.ApprovalChange, words.GoesWithParent.With())
		it.Marks.GoesWithParent = true
	case state.OnAnotherMachine(s.Record, s.Look.Machine):
		it.Act(action.Retain, plan.ApprovalChange, words.OnOtherMachine.With())
	case s.Look.Err != nil:
		s.BlockUnread(it)
	case s.stage.serves && s.sharesStage():
		// Deleting this API deployment would take a stage offline that others use.
		s.leaveToStage(it)
	case obs == nil && s.inWindow() && s.Record.DeleteBegun():
		s.wait(it, words.BeingDeleted.With())
	case obs == nil && s.inWindow(), s.tagsLag(obs):
		s.waitToDelete(it)
	case obs == nil:
		it.Act(action.Delete, plan.ApprovalChange, words.GoneAlready.With())
	case s.isStranger(obs):
		s.removeStranger(it, obs)
	//seed:nothing-recorded
	case s.unidentifiable(obs):
		it.Block(verdict.Foreign, words.NothingToTellBy.With())
	case s.outsideChanges(obs) != "":
		it.Block(verdict.Foreign, words.EditedSince.With(s.outsideChanges(obs)))
	case s.stage.err != nil:
		s.blockUnreadStage(it)
	default:
		s.planDelete(it, obs)
	}
}

// removeStranger handles a record whose key now leads to an object that is not known to be ours. That object is never deleted.
// The item is a Delete only if a different unique ID proves that the recorded object is gone (S20).
func (s *Subject) removeStranger(it *plan.Item, obs *resource.Observation) {
	switch {
	case s.Record.Identity.Differs(obs.Identity):
		it.Act(action.Delete, plan.ApprovalChange, s.whyStranger(obs), words.LeftAlone.With())
	case s.mayBeInherited(s.Record, obs):
		takeOverFlag := plan.ApprovalLine(plan.ApprovalAdopt, s.ID, it.Physical)
		it.Block(verdict.Foreign, words.AncestorUnproven.With(obs.Owner[resource.TagStore], takeOverFlag),
			words.ToDropRecord.With(s.ForgetCommand()))
	default:
		s.leaveInPlace(it, s.whyStranger(obs))
	}
}

// leaveInPlace drops the record of an object that is no longer ours. The action is Retain, so that nothing reports a delete.
func (s *Subject) leaveInPlace(it *plan.Item, why words.Message) {
	s.NoLongerOurs = true
	it.Act(action.Retain, plan.ApprovalChange, why, words.LeftAlone.With())
}

// waitToDelete plans another read of an object that is so new that it, or its tags, may not be visible yet. The run
// deletes the object if it then appears (S12).
func (s *Subject) waitToDelete(it *plan.Item) {
	s.wait(it, words.NotVisibleYet.With())
	it.Need(plan.ApprovalDelete)
	s.requireDeleteApprovals(it, true)
}

// replaced reports whether a later generation has replaced the record, and that generation was not abandoned.
func (s *Subject) replaced() bool {
	if s.runState().Replaced {
		return true
	}
	if s.current || s.successorGivenUp() {
		return false
	}
	return s.Record.Status == record.Retired || s.LastGen > s.Record.Gen
}

// successorGivenUp reports whether the resource is removed after every create of the record's successor was refused.
// The record's object is then still the resource, and DeletionPolicy applies to it (S23).
func (s *Subject) successorGivenUp() bool {
	next := s.shared.atStart.Current(s.ID)
	if next == nil || !next.Refused() {
		return false
	}
	return next.Intent.Replaces == s.Record.Gen && !s.shared.inTemplate(s.ID)
}

// unidentifiable reports whether nothing identifies the object. An interrupted adoption, for example, has no nonce and no params (S20).
func (s *Subject) unidentifiable(obs *resource.Observation) bool {
	r := s.Record
	noIdentity := r.Identity.IsZero() && obs.Identity.IsZero()
	noParams := len(r.Params) == 0 && len(r.Pending) == 0
	return noIdentity && r.Nonce == "" && noParams
}

// outsideChanges lists the properties that somebody else has changed, on an object that only its properties identify.
// Any such change blocks the delete, because the object may belong to someone else and have taken the place of
// ours (S20).
//
// It returns "" if a nonce or a unique ID proves that the object is ours, whatever its properties are. The params of an
// interrupted update are treated as ours. Params that we never set are ignored, because no deploy would restore them,
// and the delete would be blocked forever.
func (s *Subject) outsideChanges(obs *resource.Observation) string {
	r := s.Record
	marked := r.Nonce != "" && obs.Owner[resource.TagNonce] == r.Nonce
	if marked || r.Identity.Matches(obs.Identity) {
		return ""
	}
	moved := s.differingFrom(r.Params, obs)
	if len(moved) > 0 && r.Pending != nil {
		moved = s.differingFrom(r.Pending, obs)
	}
	return plan.JoinPaths(slices.DeleteFunc(moved, func(p value.Path) bool { return !r.Params[p.Top()].IsSet() && !r.Pending[p.Top()].IsSet() }))
}

func (s *Subject) planDelete(it *plan.Item, obs *resource.Observation) {
	it.Act(action.Delete, plan.ApprovalDelete, words.WillBeDeleted.With())
	// A record that was restored from a tombstone for deletion (ToDelete) is not part of a replacement. It is retired
	// only because its logical ID has another record.
	if s.replaced() && !s.Record.ToDelete {
		why := words.OldOneDeleted
		if s.Record.RolledBack {
			why = words.OrphanRolledBack
		}
		it.Explain(why.With())
	}
	calls, err := s.deleteCalls(obs, it.Order)
	it.Calls = calls
	destroysStack := s.shared.graph == nil && s.Undo == nil && len(s.shared.atStart.Removes) == 0
	if protected, isProtected := errors.AsType[resource.ProtectedError](err); isProtected && destroysStack {
		err = words.DestroyProtected.With(protected.Property, s.ID)
	}
	if err != nil {
		it.BlockUnsendable(err)
		return
	}
	s.requireDeleteApprovals(it, true)
}

// deleteCalls names the calls that delete the record's object.
func (s *Subject) deleteCalls(obs *resource.Observation, order plan.Order) ([]string, error) {
	calls, err := s.callsBeforeDelete(s.DeleteOf(obs, false), obs, s.expectedToGiveWay(order != plan.DeleteFirst))
	return append(callNames(calls), s.deleteCall()), err
}

// deleteCall returns the name of the API call that deletes the object itself.
func (s *Subject) deleteCall() string {
	var params value.Map
	switch r := s.Record; {
	case s.Look.Obs != nil:
		params = s.Look.Obs.Params
	case r != nil && r.Intent != nil:
		params = r.Intent.Params
	case r != nil:
		params = r.Params
	}
	return s.recordedSchema().DeleteCall(params)
}

// removeUnfinished removes a record whose create is uncertain. Its object is deleted only if the finding says that it is ours.
func (s *Subject) removeUnfinished(it *plan.Item, policy string) {
	f := s.Finding
	it.Finding = f
	it.Physical = cmp.Or(f.Physical, it.Physical)
	ours := f.Verdict == verdict.Ours || f.Verdict == verdict.Presumed
	switch {
	case ours && state.Keeps(policy):
		it.Act(action.Retain, plan.ApprovalChange, f.Why...)
		it.Also(words.Retained.With("DeletionPolicy"))
		it.Marks.RetainedByPolicy = true
		return
	case ours && policy == record.PolicySnapshot && !s.Provider.Schema().Snapshots:
		it.Block(verdict.Unsupported, words.WantsSnapshot.With(it.Type))
		return
	}
	switch f.Verdict {
	case verdict.Ours, verdict.Presumed:
		it.Action = action.Delete
		it.Needs = []plan.Approval{plan.ApprovalDelete}
		it.Calls = []string{s.deleteCall()}
		it.Explain(f.Why...)
		it.Also(words.ReclaimedThenDeleted.With())
		if f.Verdict == verdict.Presumed {
			it.Needs = append(it.Needs, plan.ApprovalPresumed)
		}
		it.Marks.IsEmpty = s.Contents.IsEmpty()
		if schema := s.Provider.Schema(); schema.DeleteLosesData(state.SentParams(s.Record)) && !s.Superseded() && !it.Marks.IsEmpty {
			it.Needs = append(it.Needs, plan.ApprovalDataLoss)
			it.Lose(words.LosesData.With(schema.Data))
		}
	case verdict.NotCreated, verdict.Gone:
		it.Act(action.Delete, plan.ApprovalChange, words.NothingToDelete.With())
		if s.Record.Refused() {
			it.Explain(words.NeverCreated.With())
		}
	case verdict.Adopting:
		it.Act(action.Retain, plan.ApprovalChange, words.TakeOverDropped.With())
	case verdict.NotVisible, verdict.Deleting:
		it.Act(action.Wait, plan.ApprovalChange, f.Why...)
		if s.hasCancellableCreate() && !state.Keeps(policy) {
			it.Need(plan.ApprovalDelete)
		}
	default:
		it.Block(verdict.Uncertain, f.Why...)
	}
}
