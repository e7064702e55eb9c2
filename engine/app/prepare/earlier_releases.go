package prepare

import (
	"slices"

	"reclaim/engine/input/template"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// firstFormatWithRollouts is the first plan.FormatVersion whose plans know what an UpdatePolicy refers to.
const firstFormatWithRollouts = 4

// checkPolicyOrder refuses an earlier release's plan in which a resource does not wait for a change that its policy names, such as
// that of a canary's hook. The run would lack that value, and stop after other changes.
func (pl *Planner) checkPolicyOrder(p *plan.Plan, g *template.Graph) error {
	if p.Schema >= firstFormatWithRollouts {
		return nil
	}
	remains := func(it *plan.Item) bool { return it.CanRun() && !it.Removal && g.Resource(it.ID) != nil }
	changing := lists.Where(p.Items, remains)
	for _, it := range changing {
		named, _ := g.PolicyNeeds(g.Resource(it.ID))
		earlier, _ := p.WithDependencies([]string{it.ID})
		for _, other := range changing {
			if slices.Contains(named, other.ID) && !earlier[other.ID] {
				return pl.stackInfo.StalePlan(p, words.PlanLacksPolicyOrder.With(it.ID, other.ID))
			}
		}
	}
	return nil
}
