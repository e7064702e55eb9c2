package tui

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/stackinfo"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/ui/text/describe"
	"reclaim/ui/tui/widget"
)

// The keys that lead to a rollback. One plan screen shows all stacks of a release.

var errNothingDeployed = errors.New("nothing has been deployed here, so there is nothing to roll back")

// openRollback plans the rollback of a run, with the other stacks of its release unless that is refused.
func (m *model) openRollback(id record.StackID, run string) {
	m.openPlan(id, planTheRollback, func(ctx context.Context) (*prepare.PlanSet, error) {
		return m.app.Planner.OpenRollback(ctx, run)
	})
}

// rollBackOrResume plans the rollback of a run or, if the run is itself a rollback, the rest of that rollback.
func (m *model) rollBackOrResume(run *record.Execution) {
	if run.Release.IsRollback() {
		m.openNamed(run.Stack, command.ReleaseRollback(run.Release.Undoes).Recreating())
		return
	}
	m.openRollback(run.Stack, cmp.Or(run.Of, run.ID))
}

// wholeRollback rolls back the release of a deploy. The history shows a run without a recorded release as a release of its own.
func wholeRollback(run *record.Execution) command.Invocation {
	if run.Release == nil {
		return stackinfo.Undoing(run.ID).Recreating()
	}
	return command.ReleaseRollback(run.ID).Recreating()
}

// rollbackKey plans the rollback of the last release that has changed one of some stacks. If they have an unfinished
// deploy, it goes back one command towards the release before that deploy. unfinished may be nil.
func (s *stacksScreen) rollbackKey(off string, unfinished *record.Execution, stacks ...record.StackID) widget.Key {
	locked := cmp.Or(lists.Map(stacks, func(id record.StackID) string { return s.lookup(id).whyLocked() })...)
	findRun := func(ctx context.Context) (*record.Execution, error) {
		if unfinished != nil {
			return s.app.StackInfo.NextToUndo(ctx, unfinished)
		}
		return s.app.StackInfo.LastChange(ctx, stacks)
	}
	planLast := func(ctx context.Context) (*prepare.PlanSet, error) {
		run, err := findRun(ctx)
		switch {
		case run == nil:
			return nil, cmp.Or(err, errNothingDeployed)
		case len(stacks) == 1:
			return s.app.Planner.OpenRollback(ctx, run.ID)
		}
		return s.app.Planner.Open(ctx, wholeRollback(run))
	}
	needsUnlock := slices.ContainsFunc(stacks, func(id record.StackID) bool { return s.lookup(id).canUnlock() })
	rollBack := widget.Key{Names: "Z", Word: "roll back…", Help: "rollback: shows the plan", Effect: widget.Acts, Off: cmp.Or(off, locked),
		Do: func() { s.openPlan(record.StackID{}, planTheRollback, planLast) }}
	return rollBack.InFooterIf(!needsUnlock) // After a kill, R and o need the room.
}

// defaultDeletes returns the deletes of a rollback that start ticked. None of them loses data or an address.
//
// A resource that never went live would otherwise be left as an orphan. A route would be copied into the recreated
// deployment, and no later delete could take it off the stage. What a route needs goes only together with that route.
func (r *review) defaultDeletes(neverLive map[record.Ref]bool) map[*plan.Item]bool {
	if r.plan.Verb != plan.VerbRollback {
		return nil
	}
	losesNothing := func(it *plan.Item) bool {
		return it.Action == action.Delete && plainDelete(it) && it.Loss == "" && !it.MayHaveMoved
	}
	neededBy := r.plan.EarlyDeletes()
	precedesDeployment := func(it *plan.Item) bool { return neededBy[it] != nil && neededBy[it].DeletesRoutesFirst() }
	stays := func(route *plan.Item) bool {
		hasReason := neverLive[route.Ref()] || precedesDeployment(route)
		return !hasReason || !losesNothing(route)
	}
	deletes := map[*plan.Item]bool{}
	for _, it := range r.itemsWhere(losesNothing) {
		routes := r.outline.RoutesNeeding(it)
		isPartOfRoute := r.names.Construct(it.ID) != "" && slices.ContainsFunc(routes, precedesDeployment)
		hasReason := neverLive[it.Ref()] || precedesDeployment(it) || isPartOfRoute
		deletes[it] = hasReason && !slices.ContainsFunc(routes, stays)
	}
	return deletes
}

// withNeedsOfRoutes adds to some items the default deletes that would break the routes among them.
func (r *review) withNeedsOfRoutes(items []*plan.Item) []*plan.Item {
	isAmongItems := func(route *plan.Item) bool { return slices.Contains(items, route) }
	return slices.Concat(items, r.itemsWhere(func(it *plan.Item) bool {
		return r.deletesByDefault[it] && slices.ContainsFunc(r.outline.RoutesNeeding(it), isAmongItems)
	}))
}

// rollbackTarget names what a rollback returns to: " to 1a2b3c4d (2h ago)", or " to the deploy of 04:49" if the commit
// is not known. It is "" if the plan returns to no deploy.
func (s *planScreen) rollbackTarget() string {
	target := s.planSet.RollbackTarget()
	if target == nil {
		return ""
	}
	if commit := describe.Commit(target).Row; commit != "" {
		return " to " + commit + " (" + s.ago(target.Began) + ")"
	}
	return " to the deploy of " + s.dayAndTime(target.Began, "15:04")
}
