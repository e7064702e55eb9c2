package app

import (
	"context"
	"fmt"
	"slices"
	"time"

	"reclaim/engine/deploy"
	"reclaim/engine/model/record"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/planner"
	"reclaim/engine/words"
)

// Drift compares a stack's resources with what was last deployed. It also returns the commands to run next.
func (a *App) Drift(ctx context.Context, id record.StackID) (d *plan.Drift, next []string, err error) {
	runs, _ := a.runs(ctx, id) // the check reports an unreadable store
	custody := record.CustodyOf(runs)
	if custody.IsLeftToCloudFormation() { // A nightly check would stay green, and compare nothing.
		return nil, nil, words.LeaveNoDrift.With(id, a.Line(a.inRegion(id.Scope, []string{"inspect", id.Name})...))
	}
	w, err := a.connect(ctx, id)
	if err != nil {
		return nil, nil, err
	}
	asking, cancel := context.WithTimeout(ctx, twinTimeout)
	defer cancel()
	twin := make(chan bool, 1)
	go func() { twin <- hasTwin(asking, w, custody) }()
	d, err = planner.FindDrift(ctx, a.planEnv(w), id)
	if err != nil {
		return nil, nil, fmt.Errorf("check %s: %w", id, err)
	}
	hasTwin := <-twin
	if hasTwin && len(d.Items) > 0 {
		d.Notes = append(d.Notes, words.DriftTwin.With(id.Name, a.Line(a.inRegion(id.Scope, []string{"inspect", id.Name})...)).String())
	}
	if slices.ContainsFunc(d.Items, func(it plan.DriftItem) bool { return it.State == verdict.DriftUnfinished }) {
		next = append(next, a.Line("recover", a.ShortName(ctx, id)))
	}
	if custody.Holder == record.Leaving { // A plan would be refused.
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
	case status.Replan != nil:
		next = append(next, a.Command(*status.Replan))
	}
	return d, next, err
}

// twinTimeout is how long a check for drift waits for CloudFormation, which a private network may not reach.
const twinTimeout = 5 * time.Second

// hasTwin reports whether CloudFormation has a second stack of this name. During a trial or an export, its stack is the same one.
// A role that only checks for drift may not be allowed to ask, so an error counts as no.
func hasTwin(ctx context.Context, w *workspace, custody record.Custody) bool {
	if w.stack.Scope.IsLocal() || custody.IsOnTrial() || custody.Holder == record.Leaving {
		return false
	}
	found, err := w.cloud.InCloudFormation(ctx, w.stack.Name)
	return found && err == nil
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
