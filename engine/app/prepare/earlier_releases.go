package prepare

import (
	"slices"

	"reclaim/engine/input/template"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// firstFormatWithRollouts is the first plan.FormatVersion that treats references in an UpdatePolicy as dependencies.
const firstFormatWithRollouts = 4

// checkPolicyOrder rejects a plan from an earlier Reclaim version if a resource does not wait for a changing resource
// that its policy refers to, such as a canary's hook function. The run would lack that value, and would stop midway.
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
