package prepare

import (
	"context"
	"slices"

	"reclaim/engine/app/workspace"
	"reclaim/engine/input/assembly"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/release"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
)

// This file keeps a rejected release out of the stages that never had it. For example, a release reaches only Dev, and
// is rolled back there. One command then deploys the next merge to Dev and Prod. Prod has no rollback, so its own plan
// would call the rejected edit ordinary.

// Stage returns the CDK stage of the change's stack, or "".
func (c *Change) Stage() string {
	if c.Plan.Basis.CDK.Stack == "" {
		return ""
	}
	return assembly.StageOf(c.Plan.Template.Path)
}

// shareHolds gives each stage's holds to the steps of the stages that never had the release. It reports whether there
// are any, and the steps must then be planned again.
func (r *PlanSet) shareHolds() (isShared bool) {
	staged := lists.Filter(r.Planned(), func(s *Step) bool { return s.Change.Stage() != "" })
	stages := lists.GroupBy(staged, func(s *Step) string { return s.Change.Stage() })
	for _, held := range staged {
		p := held.Change.Plan
		for _, h := range p.HoldsOn(lists.Where(p.Items, (*plan.Item).IsHeld)) {
			h.Stage = held.Change.Stage()
			for _, steps := range stages {
				if h.Rejected == nil || slices.ContainsFunc(steps, func(s *Step) bool { return s.Change.hasHad(h.Rejected) }) {
					continue
				}
				for _, s := range steps {
					s.Request.heldElsewhere = append(s.Request.heldElsewhere, h)
				}
				isShared = true
			}
		}
	}
	return isShared
}

// findRejected restores Hold.Rejected in a saved plan, whose file lacks it. If the store cannot tell, every dependent
// stack waits for the hold.
func (pl *Planner) findRejected(ctx context.Context, c *Change) {
	if len(c.Plan.Holds) == 0 {
		return
	}
	read := func(v record.View) ([]*release.Rejection, error) { return release.Rejections(v, c.runs) }
	for _, r := range optional.Value(workspace.Read(ctx, pl.Workspace, read)) {
		for _, h := range lists.Where(c.Plan.Holds, func(h *plan.Hold) bool { return h.Release == r.ID }) {
			h.Rejected = r.Rejected
		}
	}
}

// hasHad reports whether the command or the commit of a deploy has reached the change's stack, or found it unchanged.
func (c *Change) hasHad(deployed *record.Run) bool {
	stack, git := c.Plan.Stack, deployed.Basis.Git
	wasUnchanged := deployed.Release != nil && deployed.Release.Has(stack) && !deployed.Release.IsPending(stack)
	return wasUnchanged || slices.ContainsFunc(c.runs, func(run record.Run) bool {
		hasSameCommit := git.Commit != "" && !git.Dirty && run.Basis.Git.Is(git)
		hasDeployed := run.Verb == record.VerbDeploy && !run.Refused
		return hasDeployed && (hasSameCommit || run.CommandID() == deployed.CommandID())
	})
}
