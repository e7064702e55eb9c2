package plan

import (
	"reclaim/engine/model/action"
)

// Clean-up is the removal of old resources at the end of a deploy. A release does not wait for clean-up, because a
// delete can stay blocked for weeks while further releases must continue (S60).

// IsCleanUp reports whether the item is a removal that later stacks need not wait for. They must wait if a guard
// forbids the removal, or if the resource moves or may have moved, because a later stack could then create a duplicate.
// A removal that another change waits for is part of that change.
func (it *Item) IsCleanUp() bool {
	mayMove := it.IsSuspectedMove() || it.MovesTo.ID != ""
	return it.Removal && it.Order != DeleteFirst && !mayMove && !it.Forbidden()
}

// OnlyCleansUp reports whether a plan of a template has nothing but clean-up to do.
func (p *Plan) OnlyCleansUp() bool {
	return p.HasTemplate() && !p.Any(func(it *Item) bool { return it.Action != action.Noop && !it.IsCleanUp() })
}

// AwaitsImport reports whether the item is a removal that is blocked because CloudFormation still manages the resource.
// No approval unblocks it, so a release is complete without it. Otherwise, an imported Lambda version would make every
// release of its function incomplete until the import is finished.
func (it *Item) AwaitsImport() bool {
	return it.Removal && it.Marks.OwnedByCloudFormation && !it.IsSuspectedMove()
}

// IsLive reports whether the plan has nothing to do, except for clean-up removals that are blocked.
func (p *Plan) IsLive() bool {
	isOpen := func(it *Item) bool {
		isBlockedCleanUp := p.Verb == VerbDeploy && it.Action == action.Blocked && it.IsCleanUp()
		return it.Action != action.Noop && !isBlockedCleanUp
	}
	return !p.Any(isOpen)
}

// IsComplete reports whether the plan is a deploy with nothing to do, except for removals that wait for an import from
// CloudFormation to finish.
func (p *Plan) IsComplete() bool {
	needsFix := func(it *Item) bool { return it.Action == action.Blocked && !it.AwaitsImport() }
	return p.Verb == VerbDeploy && p.IsLive() && !p.Any(needsFix)
}
