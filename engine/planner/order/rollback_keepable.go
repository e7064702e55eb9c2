package order

import (
	"reclaim/engine/decide"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/planner/pass"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// MarkKeepableData marks the updates for which plan.Item.MayStayInPlace is true: those that would lose logs, and those whose
// only change would lose data, such as a table's restore points. The earlier code may need the rest of any other update.
func MarkKeepableData(d *pass.Draft) {
	for _, it := range lists.Where(d.Plan.Items, pass.IsUpdate) {
		onlyLosesData := len(decide.ClassifyChanges(it.Fields).Write) == 1 && !resource.IsCustom(it.Type)
		isNotNeeded := onlyLosesData || d.Graph.Resource(it.ID).Schema.ContainsLogs
		keepsObject := it.Restores == 0 && it.MovedFrom.ID == "" && !it.MayBeReplaced()
		if it.Asks(plan.ApprovalDataLoss) && isNotNeeded && keepsObject && it.Group == "" {
			it.Also(words.RollbackMayKeepData.With())
			it.Marks.MayKeepData = true
		}
	}
}
