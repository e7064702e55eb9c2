package deploy_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/action"
	"reclaim/engine/plan"
)

// S25
func TestAnUpdateThatLosesDataNeedsConsent(t *testing.T) {
	testtool.Long(t)
	restorable := func(days int) string {
		return table + fmt.Sprintf("      PointInTimeRecoverySpecification: {PointInTimeRecoveryEnabled: true, RecoveryPeriodInDays: %d}\n", days)
	}
	durable := func(days int) string {
		return role + code + fmt.Sprintf("      DurableConfig: {ExecutionTimeout: 60, RetentionPeriodInDays: %d}\n", days)
	}
	one := func(typ, format string) func(int) string {
		return func(n int) string {
			return fmt.Sprintf("  Data:\n    Type: "+typ+"\n    Properties: {"+format+"}\n", n)
		}
	}
	events, messages := one("AWS::Logs::LogGroup", "RetentionInDays: %d"), one("AWS::SQS::Queue", "MessageRetentionPeriod: %d")
	records := one("AWS::Kinesis::Stream", "ShardCount: 1, RetentionPeriodHours: %d")
	objects := one("AWS::S3::Bucket", "LifecycleConfiguration: {Rules: [{Status: Enabled, ExpirationInDays: %d}]}")
	for name, c := range map[string]struct {
		from, to string
		loses    bool
	}{
		"events expire sooner":   {events(30), events(7), true},
		"events begin to expire": {events(0), events(7), true},
		"events never expire":    {events(7), events(0), false},
		"messages expire sooner": {messages(600), messages(60), true},
		"records expire sooner":  {records(48), records(24), true},
		"objects expire sooner":  {objects(30), objects(7), true},
		"objects expire later":   {objects(7), objects(30), false},
		"items begin to expire":  {table, table + expiring, true},
		"shorter recovery":       {restorable(30), restorable(7), true},
		"no recovery":            {restorable(30), table, true},
		"longer recovery":        {restorable(7) + expiring, restorable(30) + expiring, false},
		"shorter history":        {durable(30), durable(7), true},
		"longer history":         {durable(7), durable(30), false},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, quickCloud)
			wantDone(t, w.deploy(stack(c.from)))
			g, before := w.graph(stack(c.to)), len(w.sim.Log())
			p := w.plan(g)
			it := p.Items[len(p.Items)-1]
			o := w.run(deploy.Request{Plan: p, Graph: g, Approvals: []plan.ApprovedItem{{ID: it.ID, Approvals: []plan.Approval{plan.ApprovalChange}}}})
			asks, held := strings.Contains(problems(o), "--allow-data-loss "+it.ID), len(w.changing(before)) == 0
			if asks != c.loses || held != c.loses || (it.Loss != "") != c.loses {
				t.Errorf("loss %q, sent %v: %s", it.Loss, w.changing(before), problems(o))
			}
			wantDone(t, w.deploy(stack(c.to)))
			w.wantNoop(stack(c.to))
		})
	}
}

func TestAnotherKeyTypeReplacesTheTable(t *testing.T) {
	w := newWorld(t)
	wantDone(t, w.deploy(stack(table)))
	text := stack(strings.Replace(table, "AttributeType: S", `AttributeType: "N"`, 1))
	if it := w.plan(w.graph(text)).Item("Table", 0); it.Action != action.Replace || !slices.Contains(it.Needs, plan.ApprovalDataLoss) {
		t.Fatalf("%s, needs %v: %s", it.Action, it.Needs, it.Detail)
	}
	wantDone(t, w.deploy(text))
	w.wantNoop(text)
}

// S42
func TestARuleWithAStrangersTargetIsNotStripped(t *testing.T) {
	w := newWorld(t)
	wantDone(t, w.deploy(stack(ruleWithTarget)))
	w.stranger("PutTargets", map[string]any{"Rule": "nightly",
		"Targets": []any{map[string]any{"Id": "theirs", "Arn": "arn:aws:sqs:eu-west-1:123456789012:other"}}})
	before := len(w.sim.Log())
	if o := w.destroy(); o.Exit != deploy.ExitBlocked || !strings.Contains(problems(o), "target theirs") || len(w.changing(before)) > 0 {
		t.Errorf("exit %d, sent %v: %s", o.Exit, w.changing(before), problems(o))
	}
}
