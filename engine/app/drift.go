package app

import (
	"context"
	"fmt"
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/planner"
)

// Drift compares a stack's resources with what was last deployed. It also returns the commands to run next.
func (a *App) Drift(ctx context.Context, id record.StackID) (d *plan.Drift, next []string, err error) {
	w, err := a.connect(ctx, id)
	if err != nil {
		return nil, nil, err
	}
	if d, err = planner.FindDrift(ctx, a.planEnv(w), id); err != nil {
		return nil, nil, fmt.Errorf("check %s: %w", id, err)
	}
	if slices.ContainsFunc(d.Items, func(it plan.DriftItem) bool { return it.State == verdict.DriftUnfinished }) {
		next = append(next, a.Line("recover", a.ShortName(ctx, id)))
	}
	if !d.Drifted() {
		return d, next, nil
	}
	status, err := a.Status(ctx, id)
	if status.PlanArgs != nil {
		next = append(next, a.Line(status.PlanArgs...))
	}
	return d, next, err
}
