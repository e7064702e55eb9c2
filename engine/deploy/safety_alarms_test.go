package deploy

import (
	"testing"

	"reclaim/engine/model/action"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
)

// S80: the next deploy watches again unless this watch has passed.
func TestAnAlarmWatchPassesOnlyAfterAReadWithNoRolloutLeft(t *testing.T) {
	linger := func(s *situation) bool {
		s.alarms = []resource.Alarm{{Name: "errors"}}
		watch := &alarmWatch{deployment: s.deployment, alarms: []plan.Alarm{{Name: "errors"}}}
		watch.linger(s.ctx)
		return s.watchPassed
	}
	passes := safetyRule(t, linger)
	passes("the alarm is quiet", true)
	passes("the run is cancelled during the read", false, ifCancelled, ifReads(reading{fails: resource.Uncertain}))
	passes("a rollout goes on", false, ifRollingOut)
	passes("the run leaves out its resource", false, ifRollingOut, func(s *situation) { s.items[0].ID = "Other" })
	passes("the clean-up retains its object", false, ifRollingOut, ifPlanned(action.Retain))
	passes("the clean-up deletes its object", true, ifRollingOut, ifPlanned(action.Delete))

	afterCleanUp := safetyRule(t, func(s *situation) bool {
		linger(s)
		s.deployment.confirmWatch()
		return s.watchPassed
	}, ifPlanned(action.Delete))
	afterCleanUp("the object is deleted", true)
	afterCleanUp("the delete has failed, and the rollout goes on", false, ifRollingOut)
}
