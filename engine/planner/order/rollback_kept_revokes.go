package order

import (
	"slices"

	"reclaim/engine/diff"
	"reclaim/engine/model/exposure"
	"reclaim/engine/plan"
	"reclaim/engine/planner/pass"
	"reclaim/engine/support/lists"
)

// OmitKeptRevokes keeps a rollback's plan from listing the grants and indexes that stay for a hotfix as removed (S24). An
// update that keeps them has only its first turn.
func OmitKeptRevokes(d *pass.Draft) {
	for _, it := range lists.Where(d.Plan.Items, func(it *plan.Item) bool { return it.Marks.KeepsForHotfix != "" }) {
		joint := jointOf(d, it)
		if joint == nil {
			continue
		}
		kept := joint.Params()
		it.Access = slices.DeleteFunc(it.Access, func(c exposure.Change) bool { return isRevoke(c) && slices.Contains(kept, c.Path.Top()) })
		isWritten := func(param string) bool {
			return slices.ContainsFunc(joint.Item.Fields, func(f diff.Field) bool { return f.Changes() && f.Path.Top() == param })
		}
		it.Marks.KeptParams = slices.DeleteFunc(kept, isWritten)
	}
}
