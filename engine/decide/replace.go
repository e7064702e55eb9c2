package decide

import (
	"cmp"
	"slices"
	"strings"

	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/words"
)

// This file plans a replacement, which gives a resource a new object (its "successor"). Start at planReplace.
//
// For example, a role's Path cannot be updated. If the role has a generated name, the new role gets another name, and
// the old role is deleted once its dependents have switched. If the template sets RoleName, both roles would need that
// name, which is then "contested". The old role must be deleted first. That is an outage, so it needs its own approval,
// and is blocked if a policy retains the old role.

// planReplace fills in a replacement: order, what becomes of the old object, and every approval it needs.
func (s *Subject) planReplace(it *plan.Item, cause []value.Path) {
	if s.inPlace {
		it.Block(verdict.Unsupported, words.KeptInPlace.With(plan.JoinPaths(cause)))
		return
	}
	schema := s.Provider.Schema()
	r := s.Record
	wantsSnapshot := r != nil && (r.UpdateReplacePolicy == record.PolicySnapshot || it.PolicyReplace == record.PolicySnapshot)
	if wantsSnapshot && !schema.Snapshots {
		it.Block(verdict.Unsupported, words.WantsSnapshot.With(it.Type), words.Immutable.With(words.Settings(cause)))
		return
	}
	if r == nil || it.Action == action.Reclaim || it.Action == action.Adopt {
		// Keeping an object decides only whose it is. The next plan shows the replacement and asks for it (S16).
		it.Cause = cause
		it.Also(words.ReplacedNext.With(words.Settings(cause)))
		return
	}
	it.Action = action.Replace
	it.Cause = cause
	it.Order = plan.CreateFirst
	it.Gen = s.LastGen + 1
	it.Needs = []plan.Approval{plan.ApprovalReplace}
	it.Calls = s.createCalls(s.Desired)
	source := s.publishesFor(cause)
	if source != "" {
		s.markPublishing(it)
	}
	if s.earlier != nil {
		s.planReturn(it)
		return
	}
	sameKey, contested := s.nameSuccessor(it)
	if contested != "" || schema.DeleteFirst || s.remake {
		it.Order = plan.DeleteFirst
	}
	if s.blockIfRetyped(it, sameKey) || s.blockIfKeyTaken(it) {
		return
	}
	switch {
	case s.remake:
		it.Explain(words.HalfMade.With(r.Incomplete))
	case len(s.runState().RefusedInPlace) > 0:
		it.Explain(words.NeedsReplacement.With(plan.JoinPaths(cause)))
	case source != "":
		it.Explain(s.whyPublish(source))
	default:
		it.Explain(s.whyNotInPlace(cause))
	}
	s.deleteFirstAfterConflict(it)
	s.planOldFate(it, contested)
	it.Retained = s.fittingPredecessor()
}

// noteLostPosition warns that the successor of a stream's reader starts at its own starting position. A replaced generation
// that the plan returns to still has its position.
func (s *Subject) noteLostPosition(it *plan.Item) {
	getsNewObject := it.Action == action.Replace && it.ReturnsTo == 0
	if getsNewObject && s.Provider.Schema().Consumer.HasPosition(s.Record.Params) {
		it.Also(words.LosesPosition.With())
	}
}

// keyPart is what a replacement contests if the new object has the old one's key.
const keyPart = "name"

// isName reports whether the value that the old and new objects of a replacement cannot share is a name, as opposed to,
// for example, a subnet's address range.
func isName(contested string) bool {
	return contested == keyPart || strings.HasSuffix(contested, "Name")
}

// nameSuccessor gives the item the new object's name and key. It reports whether the old object has that key,
// and what the two cannot share, if anything: the key, or a param such as a name that must be unique although AWS assigns the ID.
func (s *Subject) nameSuccessor(it *plan.Item) (sameKey bool, contested string) {
	schema := s.Provider.Schema()
	desired := s.Desired
	//seed:new-name
	if s.Generated && s.newName != "" {
		desired = desired.With(schema.Name.Param, value.Of(s.newName))
		it.Name = s.newName
		it.Desired = s.Sealer.SealMap(desired)
	}
	it.Key = nil
	it.Physical = ""
	if s.setKey(it, desired) && s.Record.Claim != "" && schema.Claim(s.Stack.Scope, it.Key) == s.Record.Claim {
		return true, keyPart
	}
	if s.Record.Type != schema.Type {
		return false, ""
	}
	//seed:contested
	return false, schema.Contested(s.Sealer.SealMap(desired), s.placeOfObject())
}

// planOldFate plans whether the replaced object is retained or deleted. contested is the value that the old and new
// objects cannot share, or "".
func (s *Subject) planOldFate(it *plan.Item, contested string) {
	it.Old = s.Record.Physical
	it.OldFate = words.DeletedAfter.With(it.Old).String()
	if state.Keeps(s.Record.UpdateReplacePolicy) || state.Keeps(it.PolicyReplace) || s.Record.IsBorrowed() {
		s.keepOld(it, contested)
	} else {
		s.deleteOld(it, contested)
	}
}

// DeleteFirstFor makes a replacement delete its old object before it creates the new one, and adds the approval for
// that. It is used when the old object depends on another object, which must be deleted before successor can be
// created.
func (s *Subject) DeleteFirstFor(it *plan.Item, successor string) {
	if it.Order == plan.DeleteFirst {
		return
	}
	creates := len(s.createCalls(s.Desired))
	it.Order = plan.DeleteFirst
	it.Calls = slices.Concat(it.Calls[creates:], it.Calls[:creates])
	it.OldFate = words.DeletedWithParent.With(it.Old, successor).String()
	it.Need(plan.ApprovalDeleteFirst)
}

// keepOld retains the replaced object, or blocks if it is in the way.
func (s *Subject) keepOld(it *plan.Item, contested string) {
	switch {
	case isName(contested):
		it.Block(verdict.Unsupported, words.OldOneMustStay.With(plan.JoinPaths(it.Cause)))
	case contested != "":
		it.Block(verdict.Unsupported, words.OldOneKeepsPart.With(plan.JoinPaths(it.Cause), contested))
	case it.Order == plan.DeleteFirst:
		it.Block(verdict.Unsupported, words.KeptAndFirst.With(cmp.Or(plan.JoinPaths(it.Cause), it.Detail)))
	default:
		it.OldFate = words.OldOneKept.With(it.Old).String()
		s.requireDeleteApprovals(it, false)
	}
}

// deleteOld adds the calls and approvals that delete the replaced object.
func (s *Subject) deleteOld(it *plan.Item, contested string) {
	deletes, err := s.deleteCalls(s.Look.Obs, it.Order)
	if it.Order == plan.DeleteFirst {
		it.Needs = append(it.Needs, plan.ApprovalDeleteFirst)
		it.Calls = append(deletes, it.Calls...)
		it.OldFate = words.DeletedFirst.With(it.Old).String()
	} else {
		it.Calls = append(it.Calls, deletes...)
	}
	if contested == keyPart {
		it.OldFate = words.DeletedForName.With(it.Old).String()
	} else if contested != "" {
		it.OldFate = words.DeletedForPart.With(it.Old, contested).String()
	}
	if err != nil {
		it.BlockUnsendable(err)
		return
	}
	s.requireDeleteApprovals(it, true)
}

// replacementCauses lists the fields that cannot be changed in place.
func (s *Subject) replacementCauses(fields []diff.Field, obs *resource.Observation) []value.Path {
	changes := ClassifyChanges(fields)
	cause := changes.Replace
	for _, refused := range s.runState().RefusedInPlace {
		if slices.Contains(changes.Write, refused.Top()) { // If the service refuses a value that we merely repeated, that is our fault.
			cause = append(cause, refused)
		}
	}
	if s.namesStage() {
		for _, param := range changes.Write {
			cause = append(cause, value.Path(param))
		}
	}
	if replaces := s.Provider.Schema().Replaces; replaces != nil {
		cause = append(cause, replaces(obs.Params, diff.WithKeptDrift(s.Desired, fields))...)
	}
	return cause
}

// namesStage reports whether the resource is a revision that creates its own stage, before or after the change. Only a
// create passes on that stage's name and settings, so any edit publishes a new revision.
func (s *Subject) namesStage() bool {
	stage := s.Provider.Schema().Stage
	if stage == nil || s.Record == nil {
		return false
	}
	return !s.Desired[stage.Param].IsNil() || !s.Record.Params[stage.Param].IsNil()
}

// blockIfRetyped blocks a change of type where both types mean the same object, as AWS::DynamoDB::Table and GlobalTable do with one
// TableName. The replacement would delete the very table that the template still wants. Two types with an equal key are taken to share
// their objects, unless that key is just called Name, which many unrelated types use.
func (s *Subject) blockIfRetyped(it *plan.Item, sameClaim bool) bool {
	r := s.Record
	foundAtNewKey := sameClaim && s.next.Obs != nil
	sharedKey := !s.Provider.Schema().Local && it.Key.Equal(r.Key) && it.Key["Name"] == ""
	sameObject := foundAtNewKey || sharedKey
	if r.Type == it.Type || !sameObject {
		return false
	}
	it.Block(verdict.Foreign, words.OnlyTypeChanged.With(r.Physical, r.Type, s.ForgetCommand(), plan.ApprovalLine(plan.ApprovalAdopt, s.ID, it.Physical)))
	return true
}

// mustReplace reports whether the object that was read cannot be updated in place.
func (s *Subject) mustReplace() bool {
	changesType := s.oldProvider != nil
	if changesType || s.remake || s.outdatedBy() != "" {
		return true
	}
	obs := s.Look.Obs
	return len(s.replacementCauses(s.compare(obs).Fields, obs)) > 0
}

// maybeReplacing lists the changed fields for which only the service knows whether they need a replacement.
func maybeReplacing(schema *resource.Schema, fields []diff.Field) []value.Path {
	maybe := maybeMutable("", schema.Params)
	var out []value.Path
	for _, f := range fields {
		if f.Changes() && !f.Immutable && overlaps(f.Path, maybe) {
			out = append(out, f.Path)
		}
	}
	return out
}

// maybeMutable lists the paths of all MaybeMutable fields. above are the fields that contain these.
func maybeMutable(at value.Path, fields []resource.Field, above ...*resource.Field) []value.Path {
	var out []value.Path
	for i := range fields {
		f := &fields[i]
		if f.Mode == resource.MaybeMutable {
			out = append(out, at.Child(f.Name))
		} else if f.Type == resource.TObject && !slices.Contains(above, f) { // A type may contain itself.
			out = append(out, maybeMutable(at.Child(f.Name), f.Fields, append(above, f)...)...)
		}
	}
	return out
}

// AsReplacement returns the item that an update would become if it turned into a replacement.
func (s *Subject) AsReplacement(it plan.Item) plan.Item {
	s.planReplace(&it, it.MaybeReplace)
	s.requireGuardConsent(&it)
	return it
}
