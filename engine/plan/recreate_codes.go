package plan

import (
	"slices"

	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file interprets the message codes with which "rollback --recreate" marks its items. A plan has no other trace of
// that flag (S24).

// MayCreateAgain reports whether a rollback may create the item's resource again. Revisions need no such mark.
func (i *Item) MayCreateAgain() bool { return i.NeedsRecreate() || i.RestoresRoute() }

// NeedsRecreate reports whether a rollback may create the item's resource again only because of --recreate.
func (i *Item) NeedsRecreate() bool {
	return i.Why.Has(words.RollbackCreatesAgain) || i.Why.Has(words.RollbackMayCreateAgain)
}

// Recreates reports whether the plan is a rollback that needs --recreate.
func (p *Plan) Recreates() bool { return p.Any((*Item).NeedsRecreate) }

// IsOfDeletedResource reports whether a rollback's item is for a resource that the stack no longer has. If the item does
// not run, the resource only stays deleted.
func (i *Item) IsOfDeletedResource() bool {
	return i.Rev == 0 && (i.IsBlockedForGood() || i.MayCreateAgain())
}

// GoesWithParent reports whether the item removes a resource that AWS deletes only together with its parent.
func (i *Item) GoesWithParent() bool { return i.Why.Has(words.GoesWithParent) }

// UnrestoredData returns the warning that a recreated resource lacks its earlier data. It is empty for other items.
func (i *Item) UnrestoredData() words.Messages {
	return lists.Filter(slices.Concat(i.Lost, i.Why), isUnrestoredData)
}

func isUnrestoredData(m words.Message) bool {
	return m.Code == words.RollbackComesBackEmpty || m.Code == words.RollbackNewKey
}

// MarkRestoredAccess sets exposure.Change.Restored on the access of a resource that is created again.
func (i *Item) MarkRestoredAccess() {
	for j := range i.Access {
		i.Access[j].Restored = i.MayCreateAgain()
	}
}
