package approve

import (
	"slices"

	"reclaim/engine/input/template"
	"reclaim/engine/model/action"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/planner/pass"
	"reclaim/engine/support/lists"
)

// This file lets a hotfix go live while one of its dependencies is held (S97). For example, the delay of the queue Work is
// rolled back, and then its consumer Worker needs new code. Worker's role refers to Work's ARN, which the held edit does not
// change. So "--only Worker" leaves Work out. If the held edit replaced the queue, the role would need the new ARN, and the
// deploy would stop.

// MarkRunsWithout sets Marks.RunsWithout on the dependents of the resources that a rollback has restored.
func MarkRunsWithout(d *pass.Draft) {
	restored := lists.Filter(d.Plan.Holds, func(h plan.Hold) bool { return h.IsRestored })
	if len(restored) == 0 {
		return
	}
	wanted := pass.WantedByID(d.Plan.Items)
	held := map[string]*plan.Item{}
	for _, h := range restored {
		for _, id := range h.IDs {
			held[id] = wanted[id]
		}
	}
	for _, it := range wanted {
		it.Marks.RunsWithout = lists.Filter(it.RunsAfter(), func(id string) bool {
			return held[id] != nil && held[id].IsHeld() && !needsChangeOf(d, it, held[id])
		})
	}
}

// needsChangeOf reports whether an item publishes a held change, awaits its new access, or refers to a value that
// the held resource lacks without it.
func needsChangeOf(d *pass.Draft, it, held *plan.Item) bool {
	if it.Group != "" && it.Group == held.Group {
		return true
	}
	if slices.Contains(it.Marks.AwaitsAccessOf, held.ID) && !d.Plan.MayLackHeldAccess(it, held) {
		return true
	}
	declared := d.Graph.Resource(it.ID)
	uses := lists.Filter(declared.Uses(), func(use template.Use) bool { return use.ID == held.ID })
	if len(uses) == 0 {
		return false
	}
	keepsObject := held.Action == action.Update && held.MovedFrom.ID == "" // A renamed record gets its new ID only with the change.
	if !keepsObject {
		return true
	}
	recorded := plan.NewKnown()
	recorded.SetRecorded(held.ID, d.Graph.Resource(held.ID).Schema, d.State.Peek(held.ID))
	return slices.ContainsFunc(uses, func(use template.Use) bool {
		before, wasKnown := recorded.Attribute(use.ID, use.Attr)
		after, isKnown := d.AttributesFor(declared)(use.ID, use.Attr)
		return !wasKnown || !isKnown || !value.Equal(before, after)
	})
}
