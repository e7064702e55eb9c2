package planner

import (
	"context"
	"slices"

	"reclaim/engine/decide"
	"reclaim/engine/input/template"
	"reclaim/engine/model/action"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
)

// NoLongerUnchanged plans some resources again that p found unchanged, and returns those that now have a change or are
// blocked. It reads what a plan with --only would read (S69), and makes p's choices about drift.
func NoLongerUnchanged(ctx context.Context, env decide.Env, g *template.Graph, p *plan.Plan, ids []string) ([]string, error) {
	if len(ids) == 0 {
		return nil, nil
	}
	o := Options{Selected: ids, NoRefresh: p.NoRefresh, Drift: p.Drift.DriftFlags}
	m, err := newTemplateMaker(ctx, env, g, p.Stack, o)
	if err != nil {
		return nil, err
	}
	m.reading = newReading(g, o)
	if err := m.readHistory(ctx); err != nil {
		return nil, err
	}
	items := m.templateItems(ctx, m.planResource)
	changed := lists.Where(items, func(it *plan.Item) bool { return it.Action != action.Noop && slices.Contains(ids, it.ID) })
	return lists.Map(changed, func(it *plan.Item) string { return it.ID }), m.err
}
