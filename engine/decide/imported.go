package decide

import (
	"slices"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/words"
)

// This file protects a stack that is "on trial": imported with --keep-stack, so that CloudFormation still manages the
// same resources (S50). Updates are allowed. But if the user renames a log group, the replacement would delete a group
// that CloudFormation relies on, so blockIfInCloudFormation blocks it. A destroy ends the trial, and deletes nothing.

// endsTrial reports whether this is a destroy of a stack that CloudFormation still has. Such a destroy only drops the records (S50).
func (s *Subject) endsTrial() bool {
	return s.destroysStack() && s.shared.atStart.InCloudFormation() && s.Record != nil
}

// destroysStack reports whether the decision belongs to a destroy.
func (s *Subject) destroysStack() bool {
	hasTemplate := s.Wanted || s.shared.graph != nil
	removesOnlySome := s.Undo != nil || len(s.shared.atStart.Removes) > 0
	return !hasTemplate && !removesOnlySome
}

// inCloudFormation reports whether CloudFormation's stack still has the recorded object.
func (s *Subject) inCloudFormation() bool {
	return s.Record != nil && s.shared.atStart.CloudFormationHas(s.Record)
}

// leaveToCloudFormation retains an object at the end of a trial, whatever its policy says. That includes objects that a
// deploy has added, because CloudFormation's resources may now use them.
func (s *Subject) leaveToCloudFormation(it *plan.Item) {
	switch {
	case s.inCloudFormation():
		it.Act(action.Retain, plan.ApprovalChange, whyStays(s.Record))
	case slices.Contains(s.shared.atStart.Disowned, s.Record.Ref()):
		it.Act(action.Retain, plan.ApprovalChange, words.Disowned.With())
		it.Marks.Disowned = true
	case s.needsVerdict():
		s.remove(it, record.PolicyRetain)
		if it.Action == action.Retain { // No policy is the reason.
			it.Explain(append(it.Why.Without(words.Retained), words.AddedSinceImport.With())...)
			it.Marks.RetainedByPolicy = false
		}
	case s.shared.atStart.SucceedsImported(s.Record):
		it.Act(action.Retain, plan.ApprovalChange, words.RemadeSinceImport.With())
	default:
		it.Act(action.Retain, plan.ApprovalChange, words.AddedSinceImport.With())
	}
}

// whyStays returns the message that an object stays in CloudFormation, with a warning if it was renamed since the
// import. CloudFormation has not seen the move, and would treat the new logical ID as another resource.
func whyStays(r *record.Record) words.Message {
	if id := r.IDAtImport(); id != r.ID {
		return words.StaysRenamed.With(id)
	}
	return words.StaysInCloudFormation.With()
}

// blockIfInCloudFormation blocks deleting or replacing an object that is still in a CloudFormation stack (S50). It also
// blocks retaining the object, because its tombstone would be offered for deletion. A change of members, such as a
// policy's roles, is blocked too: CloudFormation relies on the members that it knows, and nothing would track an added
// member after the trial.
func (s *Subject) blockIfInCloudFormation(it *plan.Item) {
	if !s.inCloudFormation() || s.endsTrial() {
		return
	}
	deletes := it.Action == action.Delete && len(it.Calls) > 0
	// The advice for such a block, as to delete the object by hand, must wait until CloudFormation has let go.
	cannotDelete := it.Removal && it.Action == action.Blocked && (it.Reason == verdict.Foreign || it.Reason == verdict.Unsupported)
	endsObject := deletes || cannotDelete || it.Action == action.Replace || it.Action == action.Retain
	var why words.Code
	switch {
	case endsObject:
		why = words.StillInCloudFormation
	case it.Action == action.Update && s.Provider.Schema().ChangesMembers(s.Record.Key, s.Desired):
		why = words.OtherMembersOnTrial
	default:
		return
	}
	it.Lose()
	it.OldFate = ""
	it.Block(verdict.Unsupported, why.With(ImportCommand(s.flags, s.Stack, s.shared.atStart.TrialImporters...)))
	it.Marks.BlockedByTrial = true
	it.Marks.OwnedByCloudFormation = endsObject
}

// ImportCommand returns the command line that imports a stack or finishes its import. It includes the region, because a
// CDK stack's region may differ from the shell's.
func ImportCommand(flags command.Flags, stack record.StackID, importers ...string) string {
	args := record.ImportArgs(stack.Name, importers...)
	if !slices.Contains(flags, "--region") {
		args = append(args, "--region", stack.Scope.Region)
	}
	return flags.Line(args...)
}
