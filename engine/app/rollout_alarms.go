package app

import (
	"context"

	"reclaim/engine/deploy"
	"reclaim/engine/plan"
	"reclaim/engine/words"
)

// A stack reads its alarms before its own first write. In an app that is too late, since the stacks before it have changed by then (S80).

// heldByAlarm returns how a stack ends if one of its alarms fires before any stack has begun, or nil. Its own watch judges the rest:
// an alarm that cannot be read, and a watch that an earlier run still owes.
func (a *App) heldByAlarm(ctx context.Context, part *Part) *Result {
	if part.Plan.Watch.Owed != "" {
		return nil
	}
	firing, why := deploy.FiringAlarms(ctx, part.Change.workspace.cloud, part.Change.Plan, part.alarms)
	if len(firing) == 0 {
		return nil
	}
	ending := deploy.Ending{AlarmStop: &deploy.AlarmStop{Early: true, Passable: firing}}
	at := &attempt{change: part.Change, part: part.Plan, only: part.only, grants: plan.GrantsOf(part.approvals), passedAlarms: part.alarms}
	return &Result{Outcome: deploy.Outcome{
		Items:   []deploy.ItemResult{},
		Exit:    deploy.ExitError,
		Exits:   []int{deploy.ExitError},
		Summary: append(why, words.AlarmBeforeStart.With()).String(),
		Advice:  a.adviseOnEarlyAlarm(ctx, ending, at),
	}}
}

// isWatchedAfterOthers reports whether a stack has alarms and changes, and waits for a stack with changes.
func (p *Part) isWatchedAfterOthers() bool {
	return len(p.Plan.Watch.Alarms) > 0 && p.Plan.HasChanges() && p.followsChanges()
}
