package note

import (
	"slices"

	"reclaim/engine/model/action"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/planner/pass"
	"reclaim/engine/words"
)

// LostRecords warns, in a plan with deletes, about resources that will not be deleted because their records were lost. The
// plan may delete the handler that such a custom resource needs (S48).
func LostRecords(d *pass.Draft) {
	p := d.Plan
	if !p.Any(func(it *plan.Item) bool { return it.Action == action.Delete }) {
		return
	}
	var custom, others []string
	for _, t := range d.State.Tombstones() {
		switch {
		case !t.Lost() || d.InTemplate(t.ID):
			continue
		case resource.IsCustom(t.Type):
			custom = append(custom, t.ID)
		default:
			others = append(others, t.ID)
		}
	}
	for _, id := range slices.Compact(custom) {
		p.Note(words.LostNoDelete.With(id, plan.ApprovalLine(plan.ApprovalAdopt, id, "ID")))
	}
	if len(others) > 0 {
		p.Note(words.LostNotDeleted.With(words.Join(", ", slices.Compact(others)...)))
	}
}
