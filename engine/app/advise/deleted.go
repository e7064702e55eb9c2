package advise

import (
	"reclaim/engine/app/stackinfo"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
)

// planRecreatingDeleted suggests the plan that creates all resources again which are blocked because somebody has
// deleted them. It never suggests the deploy, because an empty table takes the name that a restore would need.
func (p prospect) planRecreatingDeleted() command.Suggestions {
	var deleted []string
	for _, part := range p.parts {
		table := part.Plan.Names()
		for _, it := range lists.Where(part.Plan.Items, (*plan.Item).IsBlockedAsDeleted) {
			deleted = append(deleted, p.parts.Qualify(part, table.Typed(it.ID)))
		}
	}
	if len(deleted) == 0 {
		return nil
	}
	return command.Suggestions{stackinfo.PlanUndoingDrift(p.inv, deleted, deleted)}
}
