package deploy

import (
	"slices"

	"reclaim/engine/plan"
)

// Allow adds what an allowance approves of a plan.
func (g Grants) Allow(p *plan.Plan, a plan.Allowance) {
	for id, grants := range a.Grants(p) {
		g.Give(id, grants...)
	}
}

// GiveThrowaway adds what "destroy --throwaway" stands for: every delete, and the loss of what was declared throwaway (S25).
// An approval counts for every version of a logical ID, so one version that was taken over withholds it from all.
func (g Grants) GiveThrowaway(p *plan.Plan) {
	g.GiveAll(p, plan.GrantDelete)
	kept := map[string]bool{}
	for i := range p.Items {
		it := &p.Items[i]
		kept[it.ID] = kept[it.ID] || !it.Disposable
	}
	for i := range p.Items {
		if it := &p.Items[i]; !kept[it.ID] && slices.Contains(it.Needs, plan.GrantDataLoss) {
			g.Give(it.ID, plan.GrantDataLoss)
		}
	}
}
