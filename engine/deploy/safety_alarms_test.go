package deploy

import (
	"context"
	"testing"
	"time"

	"reclaim/engine/enginetest/fakes"
	"reclaim/engine/model/action"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/words"
)

// verification returns one that watches the alarms of the situation's plan.
func (s *situation) verification(passed ...string) *Verification {
	stack := &WatchedStack{Plan: s.plan, Cloud: s.env.Cloud, Passed: passed}
	return &Verification{Checks: Checks{Stacks: []*WatchedStack{stack}, Clock: s.clock}}
}

func ifWatching(a plan.Alarm) premise {
	return func(s *situation) { s.request.Plan.Watch.Alarms = []plan.Alarm{a} }
}

func ifAlarm(a resource.Alarm) premise {
	return func(s *situation) { s.alarms = []resource.Alarm{a} }
}

func ignoreMessage(words.Message) {}

// S80
func TestAnAlarmStopsADeployUnlessTheUserPassesIt(t *testing.T) {
	const arn = "arn:aws:cloudwatch:eu-west-1:123456789012:alarm:errors"
	quiet := ifAlarm(resource.Alarm{Name: "errors", ARN: arn})
	firing := ifAlarm(resource.Alarm{Name: "errors", Firing: true})
	lifted := ifWatching(plan.Alarm{Name: "errors", Lifted: true})
	denied := ifReads(reading{fails: resource.AccessDenied}, reading{})
	foresee := func(passed ...string) func(string, string, ...premise) {
		return safetyRule(t, func(s *situation) string {
			switch stop, _ := ForeseeAlarmStop(s.ctx, s.env.Cloud, s.plan, passed, nil); {
			case stop == nil:
				return "starts"
			case len(stop.Passable) > 0:
				return "asks"
			}
			return "stops"
		}, ifWatching(plan.Alarm{Name: "errors"}))
	}
	when := foresee()
	when("the alarm is quiet", "starts", quiet)
	when("the alarm fires", "asks", firing)
	when("the alarm is unreadable", "stops", quiet, denied)
	when("its ARN is watched", "starts", ifWatching(plan.Alarm{Name: arn}), quiet)
	when("that ARN is another account's", "stops", ifWatching(plan.Alarm{Name: arn}), ifAlarm(resource.Alarm{Name: "errors"}))
	when("a removed alarm is missing", "starts", lifted)
	when("a removed alarm is unreadable", "asks", lifted, denied)
	whenPassed := foresee("errors")
	whenPassed("the alarm fires", "starts", firing)
	whenPassed("the alarm is missing", "stops", ifAlarm(resource.Alarm{Name: "other"}))
	whenPassed("a removed alarm is unreadable", "starts", lifted, denied)

	throttled := reading{fails: resource.Throttled}
	starts := safetyRule(t, func(s *situation) bool {
		v := s.verification()
		return v.chooseAlarms(s.ctx, v.Stacks[0], ignoreMessage) == nil
	}, ifWatching(plan.Alarm{Name: "errors"}))
	starts("the alarm has begun to fire since that forecast", false, firing)
	starts("only a pattern names that alarm", true, firing, ifWatching(plan.Alarm{Name: "errors", ByPattern: true}))
	starts("one read is throttled", true, quiet, ifReads(throttled, reading{}))
	starts("many reads are throttled", false, quiet, ifReads(throttled, throttled, throttled, throttled, reading{}))
	starts("the credentials have expired", false, quiet, ifReads(reading{fails: resource.Expired}, reading{}))
}

// S80
func TestWhatAnAlarmMeansWhenTheWatchEnds(t *testing.T) {
	earlier := fakes.Now.Add(-time.Hour)
	judge := func(prepare func(*Verification), atEnd ...resource.Alarm) func(string, string, ...premise) {
		return safetyRule(t, func(s *situation) string {
			v := s.verification()
			prepare(v)
			if err := v.chooseAlarms(s.ctx, v.Stacks[0], ignoreMessage); err != nil {
				return "never starts"
			}
			s.alarms = atEnd
			switch verdict := v.check(s.ctx, true); {
			case verdict.IsGood:
				return "good"
			case verdict.IsBad:
				return "bad"
			}
			return "not verified"
		}, ifWatching(plan.Alarm{Name: "errors", ByPattern: true}), ifAlarm(resource.Alarm{Name: "errors"}))
	}
	plain := func(*Verification) {}
	firing := resource.Alarm{Name: "errors", Firing: true, Since: earlier}
	firedBefore := ifAlarm(firing)
	judge(plain, resource.Alarm{Name: "errors"})("the alarm stays quiet", "good")
	judge(plain, firing)("it begins to fire", "bad")
	judge(plain, firing)("it fired before", "good", firedBefore)
	judge(plain, resource.Alarm{Name: "errors", Firing: true, ByDesign: true})("it fires by design", "good")
	judge(plain)("a named alarm is gone", "not verified", ifWatching(plan.Alarm{Name: "errors"}))
	judge(plain)("the last read is denied", "not verified", ifReads(reading{}, reading{fails: resource.AccessDenied}))

	hasCausedHold := func(v *Verification) { v.Causes = []string{AlarmKey(v.Stacks[0].Plan, plan.Alarm{Name: "errors"})} }
	judge(hasCausedHold, firing)("the cause of the hold still fires", "bad", firedBefore)
	judge(hasCausedHold, resource.Alarm{Name: "errors"})("that cause has ended", "good", firedBefore)
	judge(func(v *Verification) { v.Unverified = earlier.Add(-time.Minute) }, firing)("it followed an unverified release", "bad", firedBefore)
	judge(func(v *Verification) { v.Resumed = earlier.Add(-time.Minute) }, firing)("it followed the resumed release", "bad", firedBefore)
}

// S80: the next deploy verifies again unless this verification has passed.
func TestAVerificationPassesOnlyWithNoRolloutLeft(t *testing.T) {
	verify := func(s *situation) bool {
		v := s.verification()
		v.Clock = stoppedClock{}
		stop := v.start(s.ctx)
		defer stop()
		s.deployment.req.Verification = v
		s.deployment.verifying(s.ctx, func() {})
		return s.watchPassed
	}
	passes := safetyRule(t, verify)
	passes("nothing goes on", true)
	passes("a rollout goes on", false, ifRollingOut)
	passes("the run leaves out its resource", false, ifRollingOut, func(s *situation) { s.items[0].ID = "Other" })
	passes("the clean-up retains its object", false, ifRollingOut, ifPlanned(action.Retain))
	passes("the clean-up deletes its object", true, ifRollingOut, ifPlanned(action.Delete))

	afterCleanUp := safetyRule(t, func(s *situation) bool {
		verify(s)
		s.deployment.confirmWatch()
		return s.watchPassed
	}, ifPlanned(action.Delete))
	afterCleanUp("the object is deleted", true)
	afterCleanUp("the delete has failed, and the rollout goes on", false, ifRollingOut)
}

// A stoppedClock never ends a sleep, so nothing is polled.
type stoppedClock struct{}

func (stoppedClock) Now() time.Time { return fakes.Now }

func (stoppedClock) Sleep(ctx context.Context, _ time.Duration) error {
	<-ctx.Done()
	return ctx.Err()
}
