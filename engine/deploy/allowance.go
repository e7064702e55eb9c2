package deploy

import (
	"slices"

	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
)

// Allow adds what an allowance approves of a plan.
func (g Grants) Allow(p *plan.Plan, a plan.Allowance) {
	for id, grants := range a.Grants(p) {
		g.Give(id, grants...)
	}
}

// GiveEveryDelete adds what --allow-delete '*' stands for. Like any pattern, that covers nothing which may only have moved,
// unless the resource is named in the consent to its loss (S25).
func (g Grants) GiveEveryDelete(p *plan.Plan) {
	inDoubt := map[string]bool{}
	for _, it := range lists.Where(p.Items, (*plan.Item).InDoubt) {
		inDoubt[it.ID] = !g[it.ID][plan.GrantDataLoss]
	}
	g.GiveAll(p.Filter(func(it *plan.Item) bool { return !inDoubt[it.ID] }), plan.GrantDelete)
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
