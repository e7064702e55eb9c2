package e2e

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"reclaim/providers/awssim"
)

const alarmedTemplate = `Resources:
  Jobs: {Type: AWS::SQS::Queue, Properties: {DelaySeconds: %d}}
  Errors:
    Type: AWS::CloudWatch::Alarm
    Properties: {AlarmName: errors, Namespace: Shop, MetricName: Errors, Statistic: Sum, Period: 60, EvaluationPeriods: 1,
      Threshold: 5, ComparisonOperator: GreaterThanThreshold}
`

func (w *world) deployAlarmed(delay int) {
	w.t.Helper()
	w.file("shop.yaml", fmt.Sprintf(alarmedTemplate, delay))
	w.exits(0, "deploy", "shop.yaml", "--yes", "--scope", scope)
}

func (w *world) setAlarm(name, state string) {
	w.t.Helper()
	params := map[string]any{"AlarmName": name, "StateValue": state, "StateReason": "Threshold Crossed"}
	must(w.t, w.sim.Do(awssim.Action{Op: "SetAlarmState", Params: params}))
}

func TestStoryOfAnAlarmThatARollbackEnds(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.deployAlarmed(1)
	w.deployAlarmed(900)
	w.setAlarm("errors", "ALARM")
	s := w.terminal(100, 30)
	s.command("reclaim")
	s.shows("ALARM Errors, since this release", "Threshold Crossed")
	s.key("Z", "900 → 1")
	s.confirms()
	s.shows("rolled back: 1 of 1")
	s.key("Escape", "ALARM Errors, since the rolled-back release")
	w.setAlarm("errors", "OK")
	s.until("ends the alarm", s.text, func(text string) bool { // r does not repeat a read that is under way.
		s.press("r")
		return !strings.Contains(text, "ALARM")
	})
	s.press("q")
	s.restored(0)

	reads := w.sent("DescribeAlarms")
	w.exits(0, "status")
	if w.sent("DescribeAlarms") != reads {
		t.Error("status has read the alarms")
	}
}

func TestAlarmsAreNotWorthASignIn(t *testing.T) {
	t.Parallel()
	for profile, signIn := range map[string]struct{ prompt, answer string }{
		"admin":        {mfaPrompt, goodCode},
		"behind-vault": {"Passphrase:", "sesame"},
	} {
		t.Run(profile, func(t *testing.T) {
			t.Parallel()
			w := newWorld(t)
			w.withPromptingProfiles()
			w.file("vault.sh", "touch vault-ran\n"+vaultScript)
			w.deployAlarmed(1)
			w.setAlarm("errors", "ALARM")
			s := w.terminal(100, 30)
			s.command("reclaim --profile " + profile)
			s.shows("not read: plan a stack (P) to sign in")
			if _, err := os.Stat(w.path("vault-ran")); err == nil || w.sent("DescribeAlarms") > 0 {
				t.Error("the first screen has run the credential_process, or has used other keys")
			}
			s.press("P")
			s.awaitsAnswer(signIn.prompt)
			s.command(signIn.answer)
			s.shows("PROPERTIES")
			s.key("Escape", "ALARM Errors, since this release")
			s.press("q")
			s.restored(0)
		})
	}
}
