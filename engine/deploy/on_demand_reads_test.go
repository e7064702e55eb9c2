package deploy_test

import (
	"slices"
	"testing"

	"reclaim/engine/model/action"
	"reclaim/engine/plan"
	"reclaim/engine/planner"
)

// S69
func TestAPlanReadsAnIndexPolicyOnlyIfTheTemplateOrTheRecordHasOne(t *testing.T) {
	const read = "DescribeIndexPolicies"
	plain := stack("  Logs: {Type: AWS::Logs::LogGroup, Properties: {LogGroupName: shop}}\n" +
		"  Next: {Type: AWS::Logs::LogGroup, DependsOn: Logs}\n") // A dependency makes the plan read ahead.
	indexed := stack("  Logs: {Type: AWS::Logs::LogGroup, Properties: {LogGroupName: shop, FieldIndexPolicies: [{Fields: [order]}]}}\n" +
		"  Next: {Type: AWS::Logs::LogGroup, DependsOn: Logs}\n")
	w := newWorld(t, quickCloud)
	wantPlan := func(text string, want action.Kind, reads bool) {
		t.Helper()
		var p *plan.Plan
		calls := w.during(func() { p = w.plan(w.graph(text)) })
		if got := p.Item("Logs", 0).Action; got != want || slices.Contains(calls, read) != reads {
			t.Errorf("planned %s with the calls %v, want %s, and %s: %t", got, calls, want, read, reads)
		}
	}
	wantDone(t, w.deploy(plain))
	w.stranger("PutIndexPolicy", map[string]any{"logGroupIdentifier": "shop", "policyDocument": `{"Fields": ["theirs"]}`})
	w.elapse()
	wantPlan(plain, action.Noop, false)

	drift, err := planner.FindDrift(t.Context(), w.planEnv(), w.stack)
	must(t, err)
	if outside := plan.Outside(drift.Items[0].Fields); len(outside) != 1 || outside[0].Path.Top() != "FieldIndexPolicies" {
		t.Errorf("drift has found %+v", outside)
	}

	wantPlan(indexed, action.Update, true)
	wantDone(t, w.deploy(indexed))
	w.elapse()
	wantPlan(indexed, action.Noop, true)

	wantPlan(plain, action.Update, true)
	wantDone(t, w.deploy(plain))
	if n := w.executed("DeleteIndexPolicy"); n != 1 {
		t.Errorf("the policy was deleted %d times", n)
	}
	w.elapse()
	w.wantNoop(plain)
}
