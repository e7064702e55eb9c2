package plan

import (
	"slices"

	"reclaim/engine/model/names"
	"reclaim/engine/support/lists"
)

// NeededAllowance returns the patterns under allow: in reclaim.yaml with which --yes would approve all of some plans. It is
// empty if they need none, or if no pattern is enough, as for the delete of a table.
func (b Bundle) NeededAllowance() (needed Allowance) {
	for _, e := range b {
		own := e.Plan.patternsForMissing()
		given := Approvals{}
		given.GiveImplied(e.Plan, ByFlags)
		given.Allow(e.Plan, own)
		isCovered := given.MissingFlags(e.Plan) == "" && e.Plan.CountBlocked() == 0
		if !isCovered || e.Plan.Verb != VerbDeploy {
			return Allowance{}
		}
		needed.Deletes = append(needed.Deletes, own.Deletes...)
		needed.Replaces = append(needed.Replaces, own.Replaces...)
		needed.Unguarded = append(needed.Unguarded, own.Unguarded...)
	}
	return Allowance{Deletes: lists.Unique(needed.Deletes), Replaces: lists.Unique(needed.Replaces), Unguarded: lists.Unique(needed.Unguarded)}
}

// patternsForMissing returns a pattern for each approval that the plan needs beyond --yes, if allow: has a key for it.
func (p *Plan) patternsForMissing() (a Allowance) {
	n := p.namer()
	for _, it := range lists.Where(p.Items, (*Item).CanRun) {
		missing := it.missing(nil)
		if slices.Contains(missing, ApprovalDelete) {
			a.Deletes = append(a.Deletes, n.pattern(it, ApprovalDelete))
		}
		if slices.Contains(missing, ApprovalReplace) {
			a.Replaces = append(a.Replaces, n.pattern(it, ApprovalReplace))
		}
		if slices.Contains(missing, ApprovalDeleteFirst) {
			a.Replaces = append(a.Replaces, n.pattern(it, ApprovalReplace)+"="+string(DeleteFirst))
		}
		if slices.Contains(missing, ApprovalUnguarded) {
			a.Unguarded = append(a.Unguarded, n.pattern(it, ApprovalUnguarded))
		}
	}
	return Allowance{Deletes: lists.Unique(a.Deletes), Replaces: lists.Unique(a.Replaces), Unguarded: lists.Unique(a.Unguarded)}
}

// pattern is word for reclaim.yaml, where a construct's name does not stand for its parts.
func (n *namer) pattern(it *Item, approval Approval) string {
	word := n.word(it, approval)
	if isPart := n.removed[word] != nil && n.table.Path(it.ID) != word; isPart {
		return word + "/*"
	}
	if name := n.table.Of(it.ID); names.IsPlain(name) {
		return name
	}
	return it.ID
}
