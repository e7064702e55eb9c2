package crossstack

import (
	"context"

	"reclaim/engine/input/template"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/planner/pass"
)

// CheckMissingImports refuses a plan if a selected resource needs a missing import. Without --only, all are selected.
func CheckMissingImports(_ context.Context, d *pass.Draft) error {
	return checkSelectedImports(d.Plan, d.Graph)
}

func checkSelectedImports(p *plan.Plan, g *template.Graph) error {
	if len(g.MissingImports()) == 0 {
		return nil
	}
	selected, _ := p.WithDependencies(p.Selected) // The caller reports unknown names.
	var needed []value.Value
	for _, r := range g.Resources {
		if len(p.Selected) == 0 || selected[r.ID] {
			policy := r.Policy(nil)
			needed = append(needed, value.OfMap(r.Sketch(nil)), value.OfMap(policy.Creation), value.OfMap(policy.Update))
		}
	}
	return g.CheckImportsOf(needed...)
}
