package tui

import (
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	"reclaim/engine/app"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/providers/awssim"
)

const (
	thresholdCrossed = "Threshold Crossed: 1 out of the last 1 datapoints [41.0 (02/03/26 19:21:00)] was greater than the threshold (5.0) " +
		"(minimum 1 datapoint for OK -> ALARM transition)."
	scalingPolicy = `"arn:aws:autoscaling:eu-west-1:123456789012:scalingPolicy:1f2e:autoScalingGroupName/web:policyName/out"`
	onCallTopic   = `"arn:aws:sns:eu-west-1:123456789012:on-call"`
)

// alarm declares a metric alarm, whose name in AWS is its ID in lower case.
func alarm(id, more string) string {
	return fmt.Sprintf(`%s: {Type: AWS::CloudWatch::Alarm, Properties: {AlarmName: %s, Namespace: AWS/Lambda, MetricName: Errors, `+
		`Statistic: Sum, Period: 60, EvaluationPeriods: 1, Threshold: 5, ComparisonOperator: GreaterThanThreshold, %s}}`, id, strings.ToLower(id), more)
}

func (w *world) setAlarm(name, state, reason string) {
	w.Helper()
	w.byHand("SetAlarmState", map[string]any{"AlarmName": name, "StateValue": state, "StateReason": reason}, nil)
}

func (w *world) fire(names ...string) {
	w.Helper()
	for _, name := range names {
		w.setAlarm(name, "ALARM", thresholdCrossed)
	}
}

// hasSent checks how often the UI has called an operation.
func (u *user) hasSent(operation string, want int) *user {
	u.Helper()
	if got := len(lists.Filter(u.cloud.Log()[u.before:], func(r awssim.Request) bool { return r.Operation == operation })); got != want {
		u.Fatalf("%s was sent %d times, want %d\n%s", operation, got, want, u.screen())
	}
	return u
}

// alarmedStages deploys the staged app. Prod's Data stack has the alarms Errors and Age, and no release changes that stack.
func (w *world) alarmedStages() {
	w.stagedApp()
	synth, err := os.ReadFile("synth.sh")
	w.must(err)
	w.put("synth.sh", string(synth)+"\ncat alarms >>\"$CDK_OUTDIR/assembly-Prod/Data.yaml\"")
	w.put("alarms", "  "+alarm("Errors", "")+"\n  "+alarm("Age", "")+"\n")
	w.commitAs("add alarms")
	w.deployStages()
}

func TestAnAlarmMarksItsStageFromTheReleaseUntilItEnds(t *testing.T) {
	inShortWorld(t, func(w *world) {
		w.alarmedStages()
		time.Sleep(time.Hour)
		w.fire("age")
		time.Sleep(49 * time.Hour)
		w.setDelay("ApiA", 3)
		commit := w.commitAs("api: coupons")
		began := time.Now()
		w.beginCommand(w.Context(), command.Invocation{Verb: command.Deploy, Targets: []string{"."}})()
		time.Sleep(time.Until(began.Add(200 * time.Second)))
		w.fire("errors", "age") // The state of Age stays, although it is updated.
		time.Sleep(6 * time.Minute)

		u := w.open("").sees("1 alarm", ">✗ Prod 0 9m ago ci ALARM Data/Errors, since this", "release; 1 more", "Dev 0 9m ago ci "+commit,
			"Data/Errors firing for 6m; began 3m after "+commit+" api:", "Threshold Crossed", "Data/Age firing for 2d; began before this release")
		u.picture("alarms", [2]int{140, 40}).hasSent("DescribeAlarms", 1)

		u.press("Z D Y").finish().press("esc").wait(2*time.Second).sees("ALARM Data/Errors, since the", "rolled-back release; 1 more")
		w.setAlarm("errors", "OK", "")
		u.wait(alarmsPause+time.Second).seesNo("ALARM", "1 alarm", "✗").sees("1 older alarm", "began before the rolled-back release")
		w.fire("errors")
		u.wait(alarmsPause+time.Second).sees("ALARM Data/Errors", "after the rollback")
	})
}

func TestQuietAlarmsLeaveNoTraceAndAreReadOnlyWhileTheListIsShown(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", alarm("Errors", ""))
		u := w.open("").seesNo("alarm", "ALARM").hasSent("DescribeAlarms", 1)
		u.wait(2*alarmsPause+5*time.Second).hasSent("DescribeAlarms", 3).hasSent("GetCallerIdentity", 1)
		u.press("h").wait(10*alarmsPause).hasSent("DescribeAlarms", 3)
		w.fire("errors")
		u.press("esc").sees("ALARM Errors, since this release").hasSent("DescribeAlarms", 4)
		w.setAlarm("errors", "OK", "")
		u.press("r").seesNo("alarm", "ALARM").sent()
	})
}

func TestAListWithoutAlarmsOrOfflineCallsNothing(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deploy("audit.yaml", logs("AuditLogs", 7))
		w.open("").hasSent("GetCallerIdentity", 0).hasSent("DescribeAlarms", 0)
		w.deploy("shop.yaml", alarm("Errors", ""))
		w.fire("errors")
		w.team = func(a *app.App, _ string) { a.Offline = true }
		u := w.open("").on("shop").seesNo("alarm", "ALARM")
		if calls := w.cloud.Log()[u.before:]; len(calls) > 0 {
			t.Errorf("--offline sent %v", calls)
		}
	})
}

func TestAlarmsThatFireByDesignDoNotCount(t *testing.T) {
	inWorld(t, func(w *world) {
		composite := `%s: {Type: AWS::CloudWatch::CompositeAlarm, Properties: {AlarmName: %s, AlarmRule: ALARM(paged), %s}}`
		w.deploy("shop.yaml",
			alarm("Scales", "AlarmActions: ["+scalingPolicy+"]"),
			alarm("ScalesIn", "OKActions: ["+scalingPolicy+"]"),
			alarm("Disabled", "ActionsEnabled: false, AlarmActions: ["+onCallTopic+"]"),
			alarm("Paged", "AlarmActions: ["+scalingPolicy+", "+onCallTopic+"]"),
			fmt.Sprintf(composite, "Whole", "whole", ""),
			fmt.Sprintf(composite, "Muffled", "muffled",
				"ActionsSuppressor: disabled, ActionsSuppressorWaitPeriod: 0, ActionsSuppressorExtensionPeriod: 0"))
		w.fire("scales", "scalesin", "disabled", "muffled")
		u := w.open("").seesNo("alarm", "ALARM")
		w.fire("paged", "whole")
		u.press("r").sees("2 alarms", "ALARM Paged, since this release; 1 more", "Whole firing for").seesNo("Scales", "Disabled", "Muffled")
	})
}

func TestAFailedReadOfAlarmsTakesOneLineAndClearsNothing(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", alarm("Errors", ""))
		w.fire("errors")
		w.fault(awssim.Denied, "DescribeAlarms", 1)
		u := w.open("").sees("alarms not read: DescribeAlarms is denied", "ops 1 resource").seesNo("ALARM", "Refresh failed").picture("alarms-denied")
		u.wait(alarmsPause + time.Second).sees("ALARM Errors").seesNo("not read")

		w.cloud.AddFault(awssim.Fault{Operation: "DescribeAlarms", Kind: awssim.Refused, Code: "ServiceUnavailable", Status: 503, Times: -1})
		u.m.app.Notify = func(note string) { t.Errorf("the read interrupts the user: %s", note) }
		u.wait(2*alarmsPause).sees("ALARM Errors", "alarms not read since 19:09")
	})
}

func TestAlarmsAreReadOnlyInTheStacksOwnAccount(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", alarm("Errors", ""))
		w.fire("errors")
		w.Setenv("AWS_ACCESS_KEY_ID", "AKIA210987654321")
		u := w.open("").sees("alarms not read: you are signed in to another account").seesNo("ALARM").hasSent("DescribeAlarms", 0)
		w.Setenv("AWS_ACCESS_KEY_ID", "simulated")
		u.wait(alarmsPause + time.Second).sees("ALARM Errors")
	})
}

func TestAnAlarmsReasonIsUntrustedText(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", alarm("Errors", ""))
		w.setAlarm("errors", "ALARM", "first\r\n\n\nsecond\u009b2J\u202e "+strings.Repeat("long ", 190))
		u := w.open("").sees("first second", "template shop.yaml").fitsEverySize()
		if shown := u.m.View().Content; strings.ContainsAny(shown, "\r\u009b\u202e") {
			t.Errorf("control characters reach the terminal: %q", shown)
		}
	})
}

func TestAnAlarmWithASecretShowsNoReason(t *testing.T) {
	inWorld(t, func(w *world) {
		w.put("shop.yaml", "Parameters: {Tenant: {Type: String, NoEcho: true, Default: hunter2x}}\nResources:\n  "+
			alarm("Errors", "Dimensions: [{Name: Tenant, Value: !Ref Tenant}]"))
		w.begin(w.Context(), "ops", "shop.yaml")()
		w.setAlarm("errors", "ALARM", "too many for hunter2x")
		w.open("").sees("ALARM Errors").seesNo("hunter2x")
	})
}

func TestLFollowsTheFunctionThatAnAlarmWatches(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deployLoggingShop()
		w.deploy("watch.yaml", alarm("Errors", "Dimensions: [{Name: FunctionName, Value: shop-mail}]"),
			`Rate: {Type: AWS::CloudWatch::Alarm, Properties: {AlarmName: rate, EvaluationPeriods: 1, Threshold: 5,
    ComparisonOperator: GreaterThanThreshold, Metrics: [{Id: share, Expression: errors/60}, {Id: errors, ReturnData: false, MetricStat: {Period: 60,
    Stat: Sum, Metric: {Namespace: AWS/Lambda, MetricName: Errors, Dimensions: [{Name: FunctionName, Value: shop-orders}]}}}]}}`)
		w.invoke("orders", "order 43 saved\n")
		w.invoke("mail", "no address\n")
		w.fire("errors")
		u := w.open("").sees(">✗ watch", "press L to follow MailFn")
		u.press("L").wait(5*time.Second).sees("Logs of MailFn", "no address", "reclaim logs shop MailFn").seesNo("order 43")
		w.setAlarm("errors", "OK", "")
		w.fire("rate")
		u.press("esc r L").wait(5*time.Second).sees("Logs of OrdersFn", "order 43").seesNo("no address")
	})
}

func TestSixtyStacksTakeOneCallForEachHundredAlarms(t *testing.T) {
	inWorld(t, func(w *world) {
		for _, n := range many(60, strings.Clone) {
			w.deploy("shop"+n+".yaml", alarm("Errors"+n, ""), alarm("Age"+n, ""))
		}
		w.fire("errors57")
		w.slow(10*time.Second, "DescribeAlarms")
		u := w.open("").sees("60 stacks", "shop00").seesNo("ALARM") // The list does not wait.
		u.wait(11*time.Second).sees("1 alarm", ">✗ shop57", "ALARM Errors57").hasSent("DescribeAlarms", 2).hasSent("GetCallerIdentity", 1)
		u.press("g tab").sees(">✗ shop57")
	})
}
