package deploy_test

import (
	"testing"

	"reclaim/engine/deploy"
	"reclaim/engine/plan"
	"reclaim/providers/awssim"
)

// retention is a stack with the CDK's log retention, which deletes its log group.
func retention(group, days string) string {
	const fn = "LogRetentionaae0aa3c5b4d4f87b02d85b201efdd8aFD4BFC8A"
	return stack(handlerNamed(fn), "  Keep: {Type: Custom::LogRetention, Properties: {ServiceToken: !GetAtt "+fn+".Arn, "+
		"RemovalPolicy: destroy, LogGroupName: "+group+", RetentionInDays: "+days+"}}\n")
}

// onLogGroup calls an operation on a log group, as somebody else does. days is the retention, if the operation takes one.
func (w *world) onLogGroup(operation, group string, days int) {
	if err := w.sim.Do(awssim.Action{Op: operation, Params: map[string]any{"logGroupName": group, "retentionInDays": days}}); err != nil {
		w.t.Fatal(err)
	}
}

func (w *world) logGroups() map[string]int {
	days := map[string]int{}
	for _, g := range w.sim.State().LogGroups {
		days[g.Name] = g.RetentionInDays
	}
	return days
}

// S25, S63
func TestTheApprovalOfAShorterRetentionDeletesNoLogGroup(t *testing.T) {
	w := newWorld(t)
	wantDone(t, w.deploy(retention("/old", "90")))
	w.onLogGroup("CreateLogGroup", "/new", 0)
	w.onLogGroup("PutRetentionPolicy", "/new", 365)
	run := func() deploy.Outcome {
		return w.run(w.allowing(retention("/new", "7"), "Keep", plan.ApprovalReplace, plan.ApprovalDataLoss))
	}
	w.exits(deploy.ExitBlocked, run())
	if groups := w.logGroups(); groups["/old"] != 90 || groups["/new"] != 7 {
		t.Fatalf("the plan showed only a shorter retention, and the groups are %v", groups)
	}
	wantDone(t, run()) // This plan shows the delete.
	if groups := w.logGroups(); len(groups) != 1 {
		t.Errorf("the groups are %v", groups)
	}
}

// S25, S63
func TestALossThatOnlyTheRunFindsNeedsANewPlan(t *testing.T) {
	w := newWorld(t)
	wantDone(t, w.deploy(retention("/app", "30")))
	longer := w.allowing(retention("/app", "60"), "Keep", plan.ApprovalDataLoss)
	w.onLogGroup("PutRetentionPolicy", "/app", 365)
	w.exits(deploy.ExitBlocked, w.run(longer))
	if days := w.logGroups()["/app"]; days != 365 {
		t.Fatalf("the plan showed no loss, and the group keeps %d days", days)
	}
	wantDone(t, w.run(w.allowing(retention("/app", "60"), "Keep", plan.ApprovalDataLoss)))
}
