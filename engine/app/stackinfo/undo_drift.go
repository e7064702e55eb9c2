package stackinfo

import (
	"reclaim/engine/app/workspace"
	"reclaim/engine/support/command"
	"reclaim/engine/words"
)

// PlanUndoingDrift suggests the plan of inv with --undo-drift for the drifted resources. A remark warns that those in
// deleted come back empty.
func PlanUndoingDrift(inv command.Invocation, drifted, deleted []string) command.Suggestion {
	inv.DriftFlags = inv.OverriddenBy(command.DriftFlags{UndoDrift: drifted})
	planning := inv.As(command.Plan).Suggest()
	if len(deleted) == 0 {
		return planning
	}
	return Remarked(planning, words.CreatesDeletedAgain, workspace.ShortList(deleted))
}
