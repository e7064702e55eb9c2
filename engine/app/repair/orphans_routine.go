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
// a function. It also holds for a key or policy that stays with its data. It no longer holds if a missing resource
// appears, or if a check cannot read the resource.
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
	return o.IsKeptWithData() || (rp.IsRetainedVersion(&o.Orphan) && seen.State != verdict.Unknown)
}

// IsRetainedVersion reports whether an orphan is a revision that a policy has retained.
func (rp *Repair) IsRetainedVersion(o *recovery.Orphan) bool {
	if o.Tombstone == nil || o.Tombstone.Why != record.WhyRetained {
		return false
	}
	schema, isKnown := rp.Types.Lookup(o.Type)
	return isKnown && schema.Revision
}

// A generation identifies the orphans that one record has left.
type generation struct {
	stack record.StackID
	ref   record.Ref
}

func (o *Orphan) generation() generation {
	return generation{o.Stack, record.Ref{ID: o.ID, Gen: o.Gen}}
}

// onlyRetainedVersions returns the generations that have no orphans other than retained versions. The tombstones of
// any other generation must all be checked, because they are forgotten together.
func (rp *Repair) onlyRetainedVersions(orphans []Orphan) map[generation]bool {
	only := map[generation]bool{}
	for i := range orphans {
		o := &orphans[i]
		soFar, isKnown := only[o.generation()]
		only[o.generation()] = (soFar || !isKnown) && rp.IsRetainedVersion(&o.Orphan)
	}
	return only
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
