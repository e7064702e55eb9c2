package app

import (
	"context"
	"slices"

	"reclaim/engine/deploy"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
)

// A stack reads its alarms before its own first write. In an app that is too late, since the stacks before it have changed by then (S80).

// heldByAlarm returns how a stack ends if its alarms would stop it, or nil. No stack has begun yet.
func (a *App) heldByAlarm(ctx context.Context, p *Proposal, part *Part) *Result {
	plans := lists.Map(p.Parts, func(other *Part) *plan.Plan { return other.Plan })
	stop, why := deploy.ForeseeAlarmStop(ctx, part.Change.workspace.cloud, part.Change.Plan, part.alarms, plans)
	if stop == nil {
		return nil
	}
	fires := len(stop.Passable) > 0
	if fires && part.Plan.Watch.Owed != "" { // Only its own run can stop the rollouts that the earlier one has left running.
		return nil
	}
	if !fires && slices.ContainsFunc(p.steps, func(s *Step) bool { return s.Deferred }) { // A stack without a plan may bring the alarm.
		return nil
	}
	ending := deploy.Ending{AlarmStop: stop}
	at := &attempt{change: part.Change, part: part.Plan, only: part.only, grants: plan.GrantsOf(part.approvals), passedAlarms: part.alarms}
	return &Result{Outcome: deploy.Outcome{
		Items:   []deploy.ItemResult{},
		Exit:    deploy.ExitError,
		Exits:   []int{deploy.ExitError},
		Summary: why.String(),
		Advice:  a.adviseOnEarlyAlarm(ctx, ending, at),
	}}
}

// readsAlarmsFirst reports whether a stack has alarms and changes, and others must not change unless it can start: those that it waits
// for, or under all or nothing any.
func (p *Proposal) readsAlarmsFirst(part *Part) bool {
	isWatched := len(part.Plan.Watch.Alarms) > 0 && part.Plan.HasChanges()
	goesWithOthers := p.whole && len(p.Parts) > 1
	return isWatched && (part.followsChanges() || goesWithOthers)
}
