package guard

import (
	"maps"
	"slices"

	"reclaim/engine/diff"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/planner/pass"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// A pinned publication never changes, so it needs its resources for as long as it has callers (S89). For example, the alias
// prod is pinned to a version that sends to the queue Jobs, and a release makes Jobs a FIFO queue. That replacement is
// blocked. So is the update of the role's policy, because the version would lose its access to the old queue.

// KeepForPinned blocks each change of a deploy that would take a resource away from a pinned publication.
func KeepForPinned(d *pass.Draft) {
	items := d.Plan.Items
	pins := lists.Where(items, func(it *plan.Item) bool {
		return !it.Removal && !pass.CreatesObject(it) && d.Decisions.IsPinned(it.ID)
	})
	if len(pins) == 0 || d.RestoresTemplate() {
		return
	}
	endings := endingsOf(d, items)
	for _, p := range d.Env.Earlier {
		records := lists.Filter(d.State.Others, func(r record.Record) bool { return r.Stack == p.Stack })
		earlier := EndingsOf(p, records, state.SchemasOf(d.Env.Cloud))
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
		uses := d.Decisions.UsesOf(pin.ID)
		for _, e := range deletes {
			if slices.Contains(uses, e.Record.Physical) {
				keepFor(d, pin, e.Record, endings.items[e.Record], items)
			}
		}
	}
}

// keepFor blocks the item that deletes a used object, if it is in this stack, and the changes that drop a reference to that object.
func keepFor(d *pass.Draft, pin *plan.Item, used *record.Record, deleter *plan.Item, items []plan.Item) {
	name := deleter.ID
	if used.Stack != d.Stack {
		name = plan.Qualified(used.Stack.Name, name)
	}
	why := words.PinUses.With(pin.ID, name, plan.ApprovalLine(plan.ApprovalUnguarded, name, ""))
	ids := state.IdentifiersOf(used).WithoutSmallNumbers()
	for _, it := range lists.Where(items, (*plan.Item).CanRun) {
		if it == deleter || dropsReference(d, it, ids) {
			it.Block(verdict.StillUsed, why)
		}
	}
}

// dropsReference reports whether an item deletes a resource that refers to an object, or writes another value in that place.
func dropsReference(d *pass.Draft, it *plan.Item, ids state.Identifiers) bool {
	if it.DeletesObject() {
		return ids.In(value.OfMap(d.State.Generation(it.Ref()).Params))
	}
	return slices.ContainsFunc(it.Fields, func(f diff.Field) bool { return f.Changes() && ids.In(f.Recorded) && !ids.In(f.Desired) })
}
