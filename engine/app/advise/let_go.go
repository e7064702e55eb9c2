package advise

import (
	"context"
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
)

// reclaimedAfterLetGo names the resources that the plans would reclaim although the user has let them go. A suggested
// command must not approve those, because it would reverse the user's answer. The result is empty if the user's own
// command asks to take a resource over.
func (a *Adviser) reclaimedAfterLetGo(ctx context.Context, p prospect) (names []string) {
	if len(p.inv.TakeOver) > 0 {
		return nil
	}
	needsApproval := func(it *plan.Item) bool { return slices.Contains(it.Needs, plan.ApprovalReclaim) }
	for _, part := range p.parts {
		reclaims := lists.Where(part.Plan.Items, needsApproval)
		if len(reclaims) == 0 {
			continue
		}
		tombstones := optional.Value(a.Read(ctx, func(v record.View) ([]record.Tombstone, error) {
			return v.Tombstones(part.Plan.Stack)
		}))
		for _, it := range reclaims {
			if slices.ContainsFunc(tombstones, func(t record.Tombstone) bool { return t.LetsGo(it.Type, it.Key) }) {
				names = append(names, p.parts.Qualify(part, part.Plan.Names().Typed(it.ID)))
			}
		}
	}
	return names
}
