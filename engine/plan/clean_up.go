package plan

import (
	"reclaim/engine/model/action"
	"reclaim/engine/words"
)

// A release does not wait for its clean-up (S60). A delete can be blocked for weeks, and releases go on meanwhile.

// IsCleanUp reports whether later stacks can do without an item. They cannot if a guard forbids the removal, or if its resource moves
// or may have moved, since one of them would create it again.
func (it *Item) IsCleanUp() bool {
	mayMove := it.InDoubt() || it.MovesTo.ID != ""
	return it.Removal && !mayMove && !it.Forbidden()
}

// AwaitsImport reports whether an item is a removal that a trial blocks. No approval lets it run, so a release is complete without it.
// For example, each release of a function would otherwise be incomplete because of its imported version.
func (it *Item) AwaitsImport() bool {
	return it.Removal && it.Why.Has(words.StillInCloudFormation) && !it.InDoubt()
}

// IsLive reports whether a plan is unchanged, apart from a deploy's clean-up that is blocked.
func (p *Plan) IsLive() bool {
	isOpen := func(it *Item) bool {
		isBlockedCleanUp := p.Verb == VerbDeploy && it.Action == action.Blocked && it.IsCleanUp()
		return it.Action != action.Noop && !isBlockedCleanUp
	}
	return !p.Any(isOpen)
}

// IsComplete reports whether a plan is live, and its run would count as a complete deploy.
func (p *Plan) IsComplete() bool {
	needsMending := func(it *Item) bool { return it.Action == action.Blocked && !it.AwaitsImport() }
	return p.Verb == VerbDeploy && p.IsLive() && !p.Any(needsMending)
}
