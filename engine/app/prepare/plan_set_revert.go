package prepare

import (
	"context"
	"slices"

	"reclaim/engine/app/workspace"
	"reclaim/engine/model/record"
	"reclaim/engine/planner"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
)

// findPartialReverts marks the steps that revert a release which another stack of their stage keeps. For example, the
// files of data lose a new parameter, but the code in api that reads it stays. --yes must then not delete the parameter
// (S25). It reports whether there are such steps, which must be planned again.
func (pl *Planner) findPartialReverts(ctx context.Context, r *PlanSet) (found bool) {
	for _, step := range lists.Filter(r.Planned(), func(s *Step) bool { return s.Change.Plan.Reverts != nil }) {
		keepsRelease := func(other *Step) bool {
			c := other.Change
			wasChanged := step.Change.Plan.Reverts.Release.IsPending(c.Plan.Stack)
			isOtherOfStage := other != step && c.Stage() == step.Change.Stage()
			return isOtherOfStage && wasChanged && !pl.isRevert(ctx, c)
		}
		if slices.ContainsFunc(r.Planned(), keepsRelease) {
			step.Request.keepsReleaseElsewhere = true
			found = true
		}
	}
	return found
}

// isRevert reports whether a change takes its stack's last release back. If the store cannot tell, it does not.
func (pl *Planner) isRevert(ctx context.Context, c *Change) bool {
	reverted := optional.Value(workspace.Read(ctx, pl.Workspace, func(v record.View) (*record.Execution, error) {
		return planner.RevertedBy(v, c.Plan, c.Stack.Graph, c.Stack.Sealer)
	}))
	return reverted != nil
}
