package repair

import (
	"cmp"

	"reclaim/engine/model/record"
	"reclaim/engine/model/verdict"
	"reclaim/engine/recovery"
	"reclaim/engine/support/lists"
)

// NeedsNoDecision reports whether a list may fold an orphan. That holds for a deleted resource, for a create that was
// given up or let go and is not found, and for a revision that a policy has retained, as SAM does with every version of
// a function. It no longer holds if a missing resource appears, or if a check cannot read the resource.
func (rp *Repair) NeedsNoDecision(o Orphan) bool {
	if o.Tombstone == nil {
		return false
	}
	seen := cmp.Or(o.Seen, &recovery.OrphanCheck{})
	isUnchecked := seen.State == ""
	switch {
	case o.Tombstone.Deleted(), o.Tombstone.Why == record.WhyNotFound:
		successorHasItsName := seen.State == verdict.OrphanClaimed && o.Superseded
		return isUnchecked || seen.FoundNothing() || successorHasItsName
	case o.Tombstone.Why == record.WhyLetGo:
		return seen.FoundNothing()
	}
	schema, isKnown := rp.Types.Lookup(o.Type)
	isRetainedRevision := isKnown && schema.Revision && o.Tombstone.Why == record.WhyRetained
	return isRetainedRevision && seen.State != verdict.Unknown
}

// ArgsOfType returns the arguments of the command that lists only the list's orphans of one type.
func (l *OrphanList) ArgsOfType(typ string, check bool) []string {
	narrowed := OrphanList{query: l.query}
	narrowed.query.Type = typ
	if check {
		return narrowed.CheckArgs()
	}
	return lists.Without(narrowed.CheckArgs(), "--check")
}
