package app

import (
	"context"
	"fmt"
	"slices"

	"reclaim/engine/deploy"
	"reclaim/engine/model/record"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/planner"
	"reclaim/engine/words"
)

// Drift compares a stack's resources with what was last deployed. It also returns the commands to run next.
func (a *App) Drift(ctx context.Context, id record.StackID) (d *plan.Drift, next []string, err error) {
	runs, _ := a.runs(ctx, id)             // the check reports an unreadable store
	if record.LeftToCloudFormation(runs) { // A nightly check would stay green, and compare nothing.
		return nil, nil, words.LeaveNoDrift.With(id, a.Line(a.inRegion(id.Scope, []string{"inspect", id.Name})...))
	}
	w, err := a.connect(ctx, id)
	if err != nil {
		return nil, nil, err
	}
	d, err = planner.FindDrift(ctx, a.planEnv(w), id)
	if err != nil {
		return nil, nil, fmt.Errorf("check %s: %w", id, err)
	}
	if slices.ContainsFunc(d.Items, func(it plan.DriftItem) bool { return it.State == verdict.DriftUnfinished }) {
		next = append(next, a.Line("recover", a.ShortName(ctx, id)))
	}
	if record.Leaving(runs) != nil { // A plan would be refused.
		status, err := a.Status(ctx, id)
		return d, status.Next, err
	}
	if !d.Drifted() && !d.OwesWork() {
		return d, next, nil
	}
	status, err := a.Status(ctx, id)
	switch {
	case status.Unfinished != nil: // A plan would bring back what that rollback or destroy is taking away.
		next = append(next, a.Line("status", a.ShortName(ctx, id)))
	case status.PlanArgs != nil:
		next = append(next, a.Line(status.PlanArgs...))
	}
	return d, next, err
}

// AcceptDrift records what a drift check found set outside the template, so that later checks no longer report those values.
func (a *App) AcceptDrift(ctx context.Context, d *plan.Drift, ctl Control) (Result, error) {
	w, err := a.connect(ctx, d.Stack)
	if err != nil {
		return Result{}, err
	}
	if !w.sealer.HasKey() {
		return Result{}, words.AcceptNeedsKey.With()
	}
	return execute(ctx, a, w, ctl, deploy.Accept, d)
}
