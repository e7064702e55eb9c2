package guard

import (
	"context"
	"slices"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/planner/pass"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
)

// KeepForOthers blocks the removal of objects that another stack still imports, unless that stack is part of this deploy.
func KeepForOthers(ctx context.Context, d *pass.Draft) error {
	removals := lists.Where(d.Plan.Items, func(it *plan.Item) bool {
		letsGo := it.Action == action.Retain && it.MovesTo.ID == ""
		return it.Removal && (it.Action == action.Delete || letsGo) && it.Order != plan.DeleteFirst
	})
	if len(removals) == 0 || d.EndsTrial() { // Ending a trial deletes no object.
		return nil
	}
	uses, err := state.ReadUsesOfEndings(ctx, d.Env.Store, state.SchemasOf(d.Env.Cloud), d.Stack, nil)
	removesOrphans := len(d.State.Removes) > 0 // Outputs do not change then, so every use applies.
	uses = lists.Filter(uses, func(u state.Use) bool {
		// The other stack is in this deploy, or its plan runs before this one and stops using ("releases") the value.
		movesOn := slices.Contains(d.Request.Others, u.By.Name) || d.Env.Earlier.Releases(u.By, u.Lookup)
		return (u.KeepsObject() || removesOrphans) && !movesOn
	})
	if len(uses) == 0 {
		return err
	}
	kept := uses.Keep(lists.Map(removals, func(it *plan.Item) *record.Record { return d.State.Generation(it.Ref()) }))
	for _, it := range removals {
		if u, isKept := kept[it.Ref()]; isKept {
			it.Block(verdict.StillUsed, u.WhyKept()...)
		}
	}
	return err
}
