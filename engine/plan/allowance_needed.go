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
		given := Grants{}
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
		if slices.Contains(missing, GrantDelete) {
			a.Deletes = append(a.Deletes, n.pattern(it, GrantDelete))
		}
		if slices.Contains(missing, GrantReplace) {
			a.Replaces = append(a.Replaces, n.pattern(it, GrantReplace))
		}
		if slices.Contains(missing, GrantDeleteFirst) {
			a.Replaces = append(a.Replaces, n.pattern(it, GrantReplace)+"="+string(DeleteFirst))
		}
		if slices.Contains(missing, GrantUnguarded) {
			a.Unguarded = append(a.Unguarded, n.pattern(it, GrantUnguarded))
		}
	}
	return Allowance{Deletes: lists.Unique(a.Deletes), Replaces: lists.Unique(a.Replaces), Unguarded: lists.Unique(a.Unguarded)}
}

// pattern is word for reclaim.yaml, where a construct's name does not stand for its parts.
func (n *namer) pattern(it *Item, g Grant) string {
	word := n.word(it, g)
	if isPart := n.removed[word] != nil && n.table.Path(it.ID) != word; isPart {
		return word + "/*"
	}
	if name := n.table.Of(it.ID); names.IsPlain(name) {
		return name
	}
	return it.ID
}
