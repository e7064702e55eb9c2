package deploy

import (
	"time"

	"reclaim/engine/model/event"
	"reclaim/engine/plan"
	"reclaim/engine/support/crash"
)

// A rollback runs during an incident, so the earlier code waits only for what it needs (S24). For example, a function has
// a queue's URL, and a role with a managed policy:
//
//	the queue's update fails      the code goes back; that update is a setting (planner/order/rollback_settings.go)
//	it takes minutes              the code goes back after settingWait
//	another function fails        the code goes back, because no failure stops a rollback's other changes
//	the policy's update fails     the code waits, although the role between them is unchanged

// settingWait is how long a rollback's dependents wait for a setting. A quick one still goes first, because a new task or
// function may read it only once, at its start.
const settingWait = 15 * time.Second

// releaseIfSlow lets the dependents of a setting start after settingWait. Call the result when the task has ended.
func (t *task) releaseIfSlow() (stop func()) {
	if !t.planned.Marks.IsSetting {
		return func() {}
	}
	timer := time.AfterFunc(crash.Scale(settingWait), t.releaseDependents)
	return func() { timer.Stop() }
}

// passFailureOn notes which failed change the dependents of a rollback's item must wait for: the item itself, or one that it
// depends on. The caller holds d.mu.
func (d *deployment) passFailureOn(it *plan.Item) {
	switch {
	case it.Removal || !d.isRollback():
	case d.results[it.ID] == event.Failed && !it.Marks.IsSetting:
		d.failures[it.ID] = it.ID
	default:
		d.failures[it.ID] = d.failureBefore(it)
	}
}

// failureBefore returns a failed change of a rollback that an item depends on, directly or not, or "". The caller holds d.mu.
func (d *deployment) failureBefore(it *plan.Item) string {
	for _, id := range it.RunsAfter() {
		if failed := d.failures[id]; failed != "" {
			return failed
		}
	}
	return ""
}
