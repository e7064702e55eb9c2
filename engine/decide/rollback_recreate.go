package decide

import (
	"slices"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// A rollback creates again what the undone runs deleted or replaced (S24). The plan marks each such item, and the run may
// create only what has that mark.
//
// For example, a release has deleted the schedule Daily, and added Hourly. The rollback creates Daily again. A deleted
// table would come back empty, so it also needs --allow-data-loss. The "undone runs" are the deploys that the rollback
// takes back.

// SetRecreating tells the plan of a rollback what it may create again. deleted has the logical IDs that the undone runs
// deleted, or began to delete. published has the resources whose drift the rollback overwrites, because a new publication
// would copy that drift. Call it before the first decision.
func (sh *Shared) SetRecreating(deleted map[string]bool, published map[string]resource.Copies) {
	sh.deleted = deleted
	sh.published = published
}

// mayCreateAgain reports whether a rollback's item creates a resource other than a revision, or may come to do so, and
// is allowed to.
func (s *Subject) mayCreateAgain(it *plan.Item) bool { return s.isRecreating() && s.canCreateAgain(it) }

// isRecreating reports whether the rollback creates the subject again if that is necessary. A run takes the answer from its plan.
func (s *Subject) isRecreating() bool {
	if s.run != nil {
		return s.run.CreatesAgain
	}
	return s.shared.isRollback()
}

// canCreateAgain reports whether a rollback's item creates a resource that the undone runs deleted, or may come to.
func (s *Subject) canCreateAgain(it *plan.Item) bool {
	if s.Provider.Schema().Revision || s.wasKeptElsewhere() {
		return false
	}
	isOfUndone := s.Record != nil && s.shared.MadeByUndone(s.Record)
	switch it.Action {
	case action.Create, action.Wait:
		return s.run != nil || s.wasDeletedByUndone()
	case action.Replace: // The replaced object is deleted, so the undone runs must have created it.
		return isOfUndone && it.ReturnsTo == 0
	case action.Reclaim: // A killed run has left the create unfinished.
		return isOfUndone && s.wasDeletedByUndone()
	case action.Update:
		return isOfUndone && it.MayBeReplaced() && !s.IsCustom()
	}
	return false
}

// wasKeptElsewhere reports whether the earlier object was retained, let go or moved, or may have been.
func (s *Subject) wasKeptElsewhere() bool {
	isKept := !slices.Contains([]state.FateKind{state.Unknown, state.Here, state.Deleted}, s.fate().Kind)
	return isKept && s.outdatedLogGroup() == ""
}

// outdatedLogGroup returns the name of the log group that an undone run retained, if the template now gives the group
// another name, and otherwise "". The CDK names a log group after its function, and a recreated function has a new name.
// The retained group is then of no use, so it is treated as deleted.
func (s *Subject) outdatedLogGroup() string {
	schema := s.Provider.Schema()
	if !schema.ContainsLogs || s.Generated {
		return ""
	}
	fate := s.fate()
	if fate.Kind != state.Retained || !fate.Undone || fate.Tombstone == nil {
		return ""
	}
	retained := schema.Physical(fate.Tombstone.Key)
	if wanted, _ := s.Desired[schema.Name.Param].Str(); wanted == retained {
		return ""
	}
	return retained
}

// wasDeletedByUndone reports whether the undone runs are the reason why the resource lacks an object. If its record is
// complete, somebody has deleted the object outside Reclaim.
func (s *Subject) wasDeletedByUndone() bool {
	r := s.Record
	lacksCompleteRecord := r == nil || r.DeleteBegun() || r.Status == record.Creating
	isDeleted := s.shared.deleted[s.ID] || s.outdatedLogGroup() != ""
	return (isDeleted && lacksCompleteRecord) || (r != nil && s.isLeftApart())
}

// markCreatedAgain explains an item for which mayCreateAgain is true, and adds the approval that its data needs.
func (s *Subject) markCreatedAgain(it *plan.Item) {
	if s.isServedRoute() {
		it.Explain(slices.Concat(words.Messages{words.RollbackRestoresRoute.With()}, it.Why)...)
		it.Marks.RestoresRoute = true
		return
	}
	it.Marks.Recreates = true
	switch it.Action {
	case action.Create, action.Replace:
		it.Explain(slices.Concat(words.Messages{words.RollbackCreatesAgain.With()}, it.Why)...)
		isGone := s.retained != nil && s.retained.gone
		if old := s.outdatedLogGroup(); old != "" && !isGone {
			it.Also(words.RollbackOldLogsStay.With(old))
		}
		s.requireNameIfEmpty(it)
	case action.Wait:
		it.Also(words.RollbackMayCreateAgain.With())
		s.requireNameIfEmpty(it)
	default:
		it.Also(words.RollbackMayCreateAgain.With())
	}
}

// requireNameIfEmpty makes a resource need --allow-data-loss if it comes back without its data. Otherwise --yes would
// switch a function from a table with data to an empty table (S25).
func (s *Subject) requireNameIfEmpty(it *plan.Item) {
	var warning words.Message
	switch schema := s.Provider.Schema(); {
	case schema.EncryptsData:
		warning = words.RollbackNewKey.With()
	case schema.ContainsAppData() && schema.DeleteLosesData(s.Desired):
		warning = words.RollbackComesBackEmpty.With(schema.Data)
	default:
		return
	}
	it.Marks.ComesBackEmpty = true
	if len(it.Lost) > 0 { // The replacement deletes the present data, which is the greater loss.
		it.Also(warning)
	} else {
		it.LeavesData = true
		it.Lose(warning)
	}
	it.Needs = lists.Without(it.Needs, plan.ApprovalChange) // Otherwise --yes alone would start the item.
	it.Need(plan.ApprovalDataLoss)
}

// copiesRecreated reports whether the subject is a publication of a resource that may get the values of a recreated
// resource. A retained publication would still have the old values, such as the name of a deleted table.
func (s *Subject) copiesRecreated() bool {
	if !s.shared.isRollback() || s.planned == nil {
		return false
	}
	isRecreated := func(id string) bool {
		recorded := s.shared.atStart.Peek(id) // An earlier attempt of the rollback may have created it.
		return s.planned(id).MayCreateAgain() || (recorded != nil && s.shared.MadeByUndone(recorded))
	}
	inOtherStack := slices.ContainsFunc(s.shared.env.Earlier, (*plan.Plan).Recreates)
	return slices.ContainsFunc(s.shared.PartsBefore(s.ID), func(id string) bool {
		copied := s.planned(id)
		return copied.CanRun() && (inOtherStack || slices.ContainsFunc(copied.DependsOn, isRecreated))
	})
}
