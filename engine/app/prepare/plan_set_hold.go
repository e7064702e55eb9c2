package prepare

import (
	"slices"

	"reclaim/engine/model/action"
	"reclaim/engine/plan"
	"reclaim/engine/planner"
)

// May the next stack start? The run, the review and the advice all go by IsHeldUpBy.

// IsHeldUpBy reports whether later stacks must wait while an item of the change is not done. They can do without a deploy's clean-up.
// Those that follow its exports can do without any delete, or the app would stay half changed.
func (c *Change) IsHeldUpBy(it *plan.Item) bool {
	onlyRemoves := it.Action == action.Delete || it.Action == action.Retain
	mayStay := c.isCleanUp(it) || (onlyRemoves && c.hasFollowers())
	return !mayStay
}

// isCleanUp reports whether an item belongs to a deploy's clean-up, or is any removal in the rollback of a release.
func (c *Change) isCleanUp(it *plan.Item) bool {
	if c.RollsBackRelease() {
		return it.Removal
	}
	return c.Plan.Verb == plan.VerbDeploy && it.IsCleanUp()
}

func (c *Change) hasFollowers() bool {
	return c.Plan.Verb == plan.VerbRollback || slices.ContainsFunc(c.Impacts, planner.Impact.NeedsFollower)
}

// WouldHoldUp foresees whether later stacks would wait after an unattended run of what is approved of a part of the plan.
func (c *Change) WouldHoldUp(part *plan.Plan, approved plan.Selection) bool {
	if len(approved.Ready) == 0 && part.HasChanges() {
		return !c.MayBePassed(part)
	}
	return slices.ContainsFunc(approved.LeftOut, c.IsHeldUpBy)
}

// BlocksOthers reports whether later stacks would wait for a part of the plan, whatever is approved.
func (c *Change) BlocksOthers(part *plan.Plan) bool {
	return part.Any(func(it *plan.Item) bool { return it.Action == action.Blocked && c.IsHeldUpBy(it) })
}

// MayBePassed reports whether later stacks can do without any run of a part of the plan, because it is only a clean-up.
func (c *Change) MayBePassed(part *plan.Plan) bool {
	isOther := func(it *plan.Item) bool { return IsChange(it) && !c.isCleanUp(it) }
	doesMore := part.Any(isOther) || part.ChangesGuards() || c.addsOutputs()
	return (part.Verb == plan.VerbDeploy || c.RollsBackRelease()) && !doesMore
}

// IsBlockedChange reports whether an item is blocked and is no removal.
func IsBlockedChange(it *plan.Item) bool { return it.Action == action.Blocked && !it.Removal }
