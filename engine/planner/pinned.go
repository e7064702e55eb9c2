package planner

import (
	"maps"
	"slices"

	"reclaim/engine/diff"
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
func (m *maker) keepForPinned() {
	items := m.plan.Items
	pins := lists.Where(items, func(it *plan.Item) bool {
		return !it.Removal && !createsObject(it) && m.decisions.IsPinned(it.ID)
	})
	if len(pins) == 0 || m.back != nil {
		return
	}
	endings := m.endingsOf(items)
	for _, p := range m.env.Earlier {
		records := lists.Filter(m.state.Others, func(r record.Record) bool { return r.Stack == p.Stack })
		earlier := EndingsOf(p, records, state.SchemasOf(m.env.Cloud))
		endings.All = append(endings.All, earlier.All...)
		maps.Copy(endings.items, earlier.items)
	}
	deletes := lists.Filter(endings.All, func(e state.Ending) bool {
		it := endings.items[e.Record]
		return len(e.Attributes) == 0 && (it.CanRun() || it.Removal)
	})
	if len(deletes) == 0 {
		return
	}
	for _, pin := range pins {
		uses := m.decisions.UsesOf(pin.ID)
		for _, e := range deletes {
			if slices.Contains(uses, e.Record.Physical) {
				m.keepFor(pin, e.Record, endings.items[e.Record], items)
			}
		}
	}
}

// keepFor blocks the item that deletes a used object, if it is in this stack, and the changes that drop a reference to that object.
func (m *maker) keepFor(pin *plan.Item, used *record.Record, deleter *plan.Item, items []plan.Item) {
	name := deleter.ID
	if used.Stack != m.stack {
		name = plan.Qualified(used.Stack.Name, name)
	}
	why := words.PinUses.With(pin.ID, name, plan.ApprovalLine(plan.GrantUnguarded, name, ""))
	ids := state.IdentifiersOf(used).WithoutSmallNumbers()
	for _, it := range lists.Where(items, (*plan.Item).CanRun) {
		if it == deleter || m.dropsReference(it, ids) {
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
