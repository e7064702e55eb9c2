package app

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"reclaim/engine/deploy"
	"reclaim/engine/event"
	"reclaim/engine/plan"
	"reclaim/ui/text"
)

// ApplyRequest says which part of a change may run.
type ApplyRequest struct {
	Approvals []deploy.Approval // items that lack a grant are left out
	Only      []string          // limit the run to these resources and their dependencies
	Strict    bool              // recover nothing automatically
	// RollbackOnFailure deletes what the run created if a resource fails. Resources with data must be in AllowDataLoss.
	RollbackOnFailure bool
	AllowDataLoss     []string
	NoWait, FullWait  bool // see resource.Wait
}

// Apply runs the approved part of a change.
func (a *App) Apply(ctx context.Context, c *Change, r ApplyRequest, ctl Control) (Result, error) {
	c, err := a.bind(ctx, c)
	if err != nil {
		return Result{}, err
	}
	if len(r.Only) == 0 {
		r.Only = c.Plan.Selected
	}
	part, err := Select(c.Plan, r.Only)
	if err != nil {
		return Result{}, err
	}
	if !HasChanges(part) && !a.confirmsDeletes(ctx, c) {
		if differs, err := a.OutputsDiffer(ctx, c.Plan); !differs || err != nil {
			o := noChanges(part)
			o.Next = a.NextAfterPlan(ctx, &Change{Plan: part}, "")
			return Result{Outcome: o}, err
		}
	}
	w, grants := c.workspace, grantsOf(r.Approvals)
	copied := &backup{store: w.store}
	if err := a.beforeFirstChange(ctx, c, part, grants, copied); err != nil {
		return Result{}, err
	}
	if grants.CoversAny(part) {
		if err := a.publishAssets(ctx, w, ctl); err != nil {
			return Result{}, err
		}
	}
	request := deploy.Request{Plan: c.Plan, Graph: w.graph, Approvals: r.Approvals, Only: r.Only, Parallel: a.Parallel,
		Strict: r.Strict, Adopt: c.takeOver, NextArgs: a.retryArgs(c, r.Only)}
	if request.FullWait = r.FullWait; r.NoWait {
		request.NoWait = func(typ string) bool { return a.Types.Wait(typ).Skippable }
	}
	if r.RollbackOnFailure {
		request.OnFailure = &deploy.OnFailure{AllowDataLoss: r.AllowDataLoss,
			Before: func(ctx context.Context) error { return copied.take(ctx, "rollback") }}
	}
	o, err := a.execute(ctx, w, ctl, func(env deploy.Env) (deploy.Outcome, error) { return deploy.Run(ctx, env, request) })
	a.refineRetry(&o, &request, part, grants)
	return Result{o, copied.path}, err
}

// beforeFirstChange runs after approval and before the engine starts. An error leaves the stack untouched.
func (a *App) beforeFirstChange(ctx context.Context, c *Change, part *plan.Plan, grants Grants, copied *backup) error {
	if err := c.CheckStoreCurrent(ctx); err != nil {
		return err
	}
	dropsRecord := func(it *plan.Item) bool {
		return grants.Covers(it) && (it.Removal || it.Action == plan.Delete || it.Action == plan.Replace || it.Action == plan.Retain)
	}
	if anyItem(part, dropsRecord) {
		return copied.take(ctx, string(part.Verb))
	}
	return nil
}

// bind gives a workspace to a change that has only a saved plan.
func (a *App) bind(ctx context.Context, c *Change) (*Change, error) {
	switch {
	case c.workspace != nil:
		return c, nil
	case c.Plan.Verb == plan.VerbDeploy:
		return a.Reopen(ctx, c.Plan, PlanRequest{TakeOver: takeOvers(c.Plan)})
	}
	w, err := a.connect(ctx, c.Plan.Stack)
	return &Change{Plan: c.Plan, workspace: w}, err
}

// BlockedExit returns the exit code for a blocked item.
func BlockedExit(it *plan.Item) int {
	if it.Reason == plan.Uncertain {
		return deploy.ExitUncertain
	}
	return deploy.ExitBlocked
}

// BlockedReason returns "REASON: DETAIL" for a blocked item.
func BlockedReason(it *plan.Item) string {
	return strings.TrimSuffix(string(it.Reason)+": "+it.Detail, ": ")
}

// noChanges returns the outcome of a plan in which nothing can run.
func noChanges(p *plan.Plan) deploy.Outcome {
	o := deploy.Outcome{Items: []deploy.ItemResult{}, Outputs: p.Outputs, Summary: "No changes."}
	if p.Verb == plan.VerbRollback && len(p.Items) == 0 {
		o.Exits, o.Summary = []int{}, "Nothing to roll back: the stack has nothing that "+p.Of+" created."
	}
	for i := range p.Items {
		it := &p.Items[i]
		r := deploy.ItemResult{ID: it.ID, Gen: it.Gen, Type: it.Type, Action: string(it.Action), Result: event.Unchanged, Physical: it.Physical}
		if it.Action == plan.Blocked {
			r.Result, r.Reason = event.Blocked, BlockedReason(it)
			o.Exits = append(o.Exits, BlockedExit(it))
		}
		o.Items = append(o.Items, r)
	}
	if blocked := len(o.Exits); blocked > 0 {
		o.Summary = fmt.Sprintf("Nothing was changed: %s blocked.", text.Plural(blocked, "resource is", "resources are"))
	}
	slices.Sort(o.Exits)
	o.Exits = slices.Compact(o.Exits)
	o.Exit = deploy.FirstExit(o.Exits)
	return o
}
