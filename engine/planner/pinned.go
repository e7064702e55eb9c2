package planner

import (
	"slices"

	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// A pinned publication never changes, so it needs its resources for as long as it has callers (S89). For example, the alias
// prod is pinned to a version that sends to the queue Jobs, and a release makes Jobs a FIFO queue. That replacement is
// blocked. So is the update of the role's policy, because the version would lose its access to the old queue.

// keepForPinned blocks each change of a deploy that would take a resource away from a pinned publication.
func (m *maker) keepForPinned(items []plan.Item) {
	pins := lists.Where(items, func(it *plan.Item) bool {
		return !it.Removal && !createsObject(it) && m.decisions.IsPinned(it.ID)
	})
	if len(pins) == 0 || m.back != nil {
		return
	}
	endings := m.endings(items)
	if len(endings) == 0 {
		return
	}
	for _, pin := range pins {
		uses := m.decisions.UsesOf(pin.ID)
		for _, e := range endings {
			if slices.Contains(uses, e.record.Physical) {
				m.keepFor(pin, e, items)
			}
		}
	}
}

// An ending is an item of this stack, or of one that runs earlier, with the record of the object that it deletes.
type ending struct {
	item   *plan.Item
	record *record.Record
}

func (m *maker) endings(items []plan.Item) (endings []ending) {
	for i := range items {
		if r := m.deletedBy(&items[i]); r != nil {
			endings = append(endings, ending{item: &items[i], record: r})
		}
	}
	for i := range m.state.Others {
		r := &m.state.Others[i]
		for _, it := range lists.Where(m.env.Earlier.ItemsOf(r.Stack), func(it *plan.Item) bool { return it.ID == r.ID }) {
			isKept := state.Keeps(r.UpdateReplacePolicy) || state.Keeps(it.PolicyReplace)
			isReplaced := it.Action == action.Replace && it.Old == r.Physical && it.Physical != r.Physical && !isKept
			isDeleted := it.Ref() == r.Ref() && (it.DeletesObject() || (it.Removal && it.Marks.IsInUse))
			if isReplaced || isDeleted {
				endings = append(endings, ending{item: it, record: r})
			}
		}
	}
	return endings
}

// keepFor blocks an ending in this stack, and the changes that drop a reference to its object.
func (m *maker) keepFor(pin *plan.Item, e ending, items []plan.Item) {
	isOwn := e.record.Stack == m.stack
	name := e.item.ID
	if !isOwn {
		name = plan.Qualified(e.record.Stack.Name, name)
	}
	if e.item.Marks.IgnoresUses {
		return
	}
	why := words.PinUses.With(pin.ID, name, plan.ApprovalLine(plan.GrantUnguarded, name, ""))
	ids := state.IdentifiersOf(e.record).WithoutNumbers()
	for _, it := range lists.Where(items, (*plan.Item).CanRun) {
		if it == e.item || m.dropsReference(it, ids) {
			it.Block(verdict.StillUsed, why)
		}
	}
}

// dropsReference reports whether an item deletes a resource that refers to an object, or writes another value in that place.
func (m *maker) dropsReference(it *plan.Item, ids state.Identifiers) bool {
	if it.DeletesObject() {
		return ids.In(value.OfMap(m.state.Generation(it.Ref()).Params))
	}
	return slices.ContainsFunc(it.Fields, func(f diff.Field) bool { return f.Changes() && ids.In(f.Recorded) && !ids.In(f.Desired) })
}
