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

// endsTrial reports whether this is a destroy of a stack that CloudFormation still has. Such a destroy only drops the records (S50).
func (s *Subject) endsTrial() bool {
	stack := s.shared.atStart
	destroys := !s.Wanted && s.shared.graph == nil && s.Undo == nil && len(stack.Removes) == 0
	return destroys && stack.InCloudFormation() && s.Record != nil
}

// inCloudFormation reports whether CloudFormation's stack still has the recorded object.
func (s *Subject) inCloudFormation() bool {
	return s.Record != nil && s.shared.atStart.CloudFormationHas(s.Record)
}

// leaveToCloudFormation keeps an object whatever its policy says. That goes for what a deploy has added too, since CloudFormation's
// resources may have come to use it.
func (s *Subject) leaveToCloudFormation(it *plan.Item) {
	switch {
	case s.inCloudFormation():
		it.Act(action.Retain, plan.GrantChange, whyStays(s.Record))
	case slices.Contains(s.shared.atStart.Disowned, s.Record.Ref()):
		it.Act(action.Retain, plan.GrantChange, words.Disowned.With())
	case s.needsVerdict():
		s.remove(it, record.PolicyRetain)
		if it.Action == action.Retain { // No policy is the reason.
			it.Explain(append(it.Why.Without(words.Retained), words.AddedSinceImport.With())...)
		}
	case s.shared.atStart.SucceedsImported(s.Record):
		it.Act(action.Retain, plan.GrantChange, words.RemadeSinceImport.With())
	default:
		it.Act(action.Retain, plan.GrantChange, words.AddedSinceImport.With())
	}
}

// whyStays warns of a rename since the import. CloudFormation has not seen the move, and would take the new ID for another resource.
func whyStays(r *record.Record) words.Message {
	if id := r.IDAtImport(); id != r.ID {
		return words.StaysRenamed.With(id)
	}
	return words.StaysInCloudFormation.With()
}

// blockIfInCloudFormation blocks what would take an object away from under CloudFormation's stack (S50). Retaining it counts too,
// because its note would be offered for deletion. So does a change of members, such as a policy's roles: CloudFormation counts on
// those that it knows, and nobody would know of an added one once the trial has ended.
func (s *Subject) blockIfInCloudFormation(it *plan.Item) {
	if !s.inCloudFormation() || s.endsTrial() {
		return
	}
	deletes := it.Action == action.Delete && len(it.Calls) > 0
	// The advice for such a block, as to delete the object by hand, must wait until CloudFormation has let go.
	cannotDelete := it.Removal && it.Action == action.Blocked && (it.Reason == verdict.Foreign || it.Reason == verdict.Unsupported)
	var why words.Code
	switch {
	case deletes, cannotDelete, it.Action == action.Replace, it.Action == action.Retain:
		why = words.StillInCloudFormation
	case it.Action == action.Update && s.Provider.Schema().ChangesMembers(s.Record.Key, s.Desired):
		why = words.OtherMembersOnTrial
	default:
		return
	}
	it.Lose()
	it.OldFate = ""
	it.Block(verdict.Unsupported, why.With(ImportCommand(s.flags, s.Stack, s.shared.atStart.TrialImporters...)))
}

// ImportCommand imports a stack, or finishes its import. It names the region, because a CDK stack's may differ from the shell's.
func ImportCommand(flags command.Flags, stack record.StackID, importers ...string) string {
	args := record.ImportArgs(stack.Name, importers...)
	if !slices.Contains(flags, "--region") {
		args = append(args, "--region", stack.Scope.Region)
	}
	return flags.Line(args...)
}
