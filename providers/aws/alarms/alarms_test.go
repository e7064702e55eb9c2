package alarms_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"reclaim/engine/input/cfn"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/alarms"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/cloudformation"
	"reclaim/providers/providertest"
)

func TestSimulated(t *testing.T) {
	b := providertest.Sim(t)
	readsAlarms(t, b, 120) // more than one call takes, and more than one page has
	readsGuardsOfStack(t, b)
	providertest.CheckRequests(t, b.Sim.Log())
}

func TestMoto(t *testing.T) {
	b := providertest.Moto(t)
	readsAlarms(t, b, 2)
	readsGuardsOfStack(t, b)
}

func TestMinistack(t *testing.T) {
	b := providertest.Ministack(t)
	readsAlarms(t, b, 2)
	readsGuardsOfStack(t, b)
	put(t, b, "PutCompositeAlarm", map[string]any{"AlarmName": "any", "AlarmRule": `ALARM("errors 0")`})
	if found, err := alarms.Read(t.Context(), b.Session, []string{"any"}); err != nil || len(found) != 1 {
		t.Errorf("a composite alarm: %v, %v", found, err)
	}
}

func put(t *testing.T, b *providertest.Backend, operation string, members map[string]any) {
	t.Helper()
	client := api.Open(b.Session, api.Service{ID: "CloudWatch", Host: "monitoring", Speaks: api.Query("2010-08-01")})
	if _, _, err := client.Call(t.Context(), api.Request{Operation: operation, Members: value.Of(members).Fields()}); err != nil {
		t.Fatal(err)
	}
}

func readsAlarms(t *testing.T, b *providertest.Backend, count int) {
	names := []string{"missing"}
	for i := range count {
		names = append(names, fmt.Sprint("errors ", i))
		put(t, b, "PutMetricAlarm", map[string]any{"AlarmName": names[i+1], "Namespace": "Shop", "MetricName": "Errors", "Statistic": "Sum",
			"Period": 60, "EvaluationPeriods": 1, "Threshold": 1, "ComparisonOperator": "GreaterThanThreshold"})
	}
	put(t, b, "SetAlarmState", map[string]any{"AlarmName": "errors 1", "StateValue": "ALARM", "StateReason": "too many"})
	scope, err := b.Session.Verify(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	found, err := alarms.Read(t.Context(), b.Session, names)
	if err != nil || len(found) != count {
		t.Fatalf("%d of %d alarms: %v", len(found), count, err)
	}
	firing := slices.DeleteFunc(found, func(a resource.Alarm) bool { return !a.Firing })
	for i := range firing {
		if time.Since(firing[i].Since).Abs() > time.Hour {
			t.Errorf("the state began at %v", firing[i].Since)
		}
		firing[i].Since = time.Time{}
	}
	if want := (resource.Alarm{Name: "errors 1", ARN: scope.AlarmARN("errors 1"), Firing: true, Reason: "too many"}); !slices.Equal(firing, []resource.Alarm{want}) {
		t.Errorf("%+v fire, want %+v", firing, want)
	}
}

// readsGuardsOfStack leaves out the rollback triggers, which only the simulated cloud returns.
func readsGuardsOfStack(t *testing.T, b *providertest.Backend) {
	client := cloudformation.Open(b.Session)
	for _, call := range []struct {
		operation string
		members   map[string]any
	}{
		{"CreateStack", map[string]any{"TemplateBody": `{"Resources": {"Jobs": {"Type": "AWS::SQS::Queue"}}}`, "EnableTerminationProtection": true}},
		{"SetStackPolicy", map[string]any{
			"StackPolicyBody": `{"Statement": [{"Effect": "Allow", "NotAction": "Update:Delete", "Principal": "*", "Resource": "*"}]}`}},
	} {
		call.members["StackName"] = "shop"
		if _, err := client.Call(t.Context(), call.operation, call.members); err != nil {
			t.Fatal(err)
		}
	}
	stacks, err := cfn.ReadRemaining(t.Context(), client, "shop")
	want := record.Guards{{Key: record.NeverDelete, Value: "Jobs"}, record.Protection}
	if got := cfn.Guards(stacks); err != nil || !slices.Equal(got, want) {
		t.Errorf("%v, want %v: %v", got, want, err)
	}
}
