package release

import (
	"cmp"
	"slices"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
)

// NeedsRecreate reports whether the rollback of a run must create a resource again that is no revision. That is a
// resource which the rollback's target had, and which a later deploy has deleted. Without the plans, the result is false.
func NeedsRecreate(v record.View, stack record.StackID, run string, isRevision func(typ string) bool) bool {
	runs := optional.Value(v.Executions(stack))
	target := record.TargetBefore(runs, indexOf(runs, run))
	if target < 0 || AreUpdatesUndone(runs, run) {
		return false
	}
	deploys := lists.Filter(runs[target+1:], func(e record.Execution) bool { return e.Verb == record.VerbDeploy })
	var removed []string
	isAdded := map[string]bool{}
	for _, deployed := range deploys {
		p := cmp.Or(optional.Value(plan.LoadUsable(v, deployed.Plan)), &plan.Plan{})
		for _, it := range lists.Where(p.Items, (*plan.Item).CanRun) {
			removes := it.Removal || it.Action == action.Replace
			if removes && !isAdded[it.ID] && !isRevision(it.Type) {
				removed = append(removed, it.ID)
			}
			isAdded[it.ID] = isAdded[it.ID] || it.Action == action.Create
		}
	}
	if len(removed) == 0 { // Most releases end here, without a read of the journal.
		return false
	}
	deleted := optional.Value(DeletedBy(v, stack, runIDs(deploys)))
	return slices.ContainsFunc(removed, func(id string) bool { return deleted[id] })
}

// WholeNeedsRecreate is NeedsRecreate for all stacks of a run's release. stack is any of those stacks.
func WholeNeedsRecreate(v record.View, stack record.StackID, run string, isRevision func(typ string) bool) bool {
	l, err := readDeployLog(v, stack)
	if err != nil || l.attemptOf[run] == nil {
		return false
	}
	attempts := l.releaseOf(l.attemptOf[run])
	return slices.ContainsFunc(stacksOf(attempts), func(stack record.StackID) bool {
		part := l.partOf(attempts, stack)
		return part != nil && NeedsRecreate(v, stack, part.Run, isRevision)
	})
}
