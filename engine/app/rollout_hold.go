package app

import (
	"cmp"
	"slices"

	"reclaim/engine/deploy"
	"reclaim/engine/model/action"
	"reclaim/engine/plan"
	"reclaim/engine/planner"
)

// May the next stack start? The run, the review and the advice all go by isHeldUpBy.

// isHeldUpBy reports whether later stacks must wait while an item of the change is not done. They can do without a deploy's clean-up.
// Those that follow its exports can do without any delete, or the app would stay half changed.
func (c *Change) isHeldUpBy(it *plan.Item) bool {
	isCleanUp := c.Plan.Verb == plan.VerbDeploy && it.IsCleanUp()
	onlyRemoves := it.Action == action.Delete || it.Action == action.Retain
	mayStay := isCleanUp || (onlyRemoves && c.hasFollowers())
	return !mayStay
}

func (c *Change) hasFollowers() bool {
	return c.Plan.Verb == plan.VerbRollback || slices.ContainsFunc(c.impacts, planner.Impact.NeedsFollower)
}

// leavesOnlyWhatMayStay reports whether a run has failed at nothing, and later stacks can do without what was blocked or not approved.
func (r *StackRun) leavesOnlyWhatMayStay() bool {
	find := r.Part.Plan.Finder()
	holdsUp := func(result deploy.ItemResult) bool {
		left := *cmp.Or(find(result.ID, result.Gen), &plan.Item{})
		left.Action = result.Action // The delete of a replaced version has no item of its own.
		return !result.Result.Succeeded() && r.Step.Change.isHeldUpBy(&left)
	}
	return r.Result.Exit == deploy.ExitBlocked && !slices.ContainsFunc(r.Result.Items, holdsUp)
}

// WouldHoldUp foresees whether later stacks would wait after an unattended run of what is approved of a part of the plan.
func (c *Change) WouldHoldUp(part *plan.Plan, approved plan.Selection) bool {
	if len(approved.Ready) == 0 && part.HasChanges() {
		return !c.mayBePassed(part)
	}
	return slices.ContainsFunc(approved.LeftOut, c.isHeldUpBy)
}

// blocksOthers reports whether later stacks would wait for a part of the plan, whatever is approved.
func (c *Change) blocksOthers(part *plan.Plan) bool {
	return part.Any(func(it *plan.Item) bool { return it.Action == action.Blocked && c.isHeldUpBy(it) })
}

// mayBePassed reports whether later stacks can do without any run of a part of the plan, because it is only a deploy's clean-up.
func (c *Change) mayBePassed(part *plan.Plan) bool {
	isOther := func(it *plan.Item) bool { return isChange(it) && !it.IsCleanUp() }
	doesMore := part.Any(isOther) || part.ChangesGuards() || c.addsOutputs()
	return part.Verb == plan.VerbDeploy && !doesMore
}
