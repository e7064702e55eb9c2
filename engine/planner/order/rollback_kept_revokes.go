package order

import (
	"slices"

	"reclaim/engine/diff"
	"reclaim/engine/model/exposure"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/planner/pass"
	"reclaim/engine/support/lists"
)

// OmitKeptRevokes keeps a rollback's plan from listing the grants and indexes that stay for a hotfix as removed (S24). An
// update that keeps them has only its first turn. If that turn restores a grant, the item's Access still lists it.
func OmitKeptRevokes(d *pass.Draft) {
	for _, it := range lists.Where(d.Plan.Items, func(it *plan.Item) bool { return it.Marks.KeepsForHotfix != "" }) {
		joint := jointOf(d, it)
		if joint == nil {
			continue
		}
		kept := joint.Params()
		it.Access = slices.DeleteFunc(it.Access, func(c exposure.Change) bool { return isRevoke(c) && slices.Contains(kept, c.Path.Top()) })
		for _, planned := range lists.Where(it.Fields, (*diff.Field).Changes) {
			isSentAsPlanned := func(f diff.Field) bool {
				return f.Changes() && f.Path == planned.Path && value.Digest(f.Desired) == value.Digest(planned.Desired)
			}
			if slices.Contains(kept, planned.Path.Top()) && !slices.ContainsFunc(joint.Item.Fields, isSentAsPlanned) {
				it.Marks.KeptFields = append(it.Marks.KeptFields, planned.Path)
			}
		}
	}
}
