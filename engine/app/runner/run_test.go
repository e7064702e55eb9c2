package runner

import (
	"testing"

	"reclaim/engine/app/prepare"
	"reclaim/engine/deploy"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/plan"
)

func TestAnUntickedOldVersionHoldsUpNoOtherStack(t *testing.T) {
	p := &plan.Plan{Verb: plan.VerbDeploy, Items: []plan.Item{
		{ID: "Jobs", Gen: 2, Action: action.Update},
		{ID: "Jobs", Gen: 1, Action: action.Delete, Removal: true},
	}}
	run := &StackRun{
		Step: &prepare.Step{Change: &prepare.Change{Plan: p}},
		Part: &Part{Plan: p, picked: true, approvals: []plan.Approval{{ID: "Jobs", Gen: 2, Grants: []plan.Grant{plan.GrantChange}}}},
		Result: &Result{Outcome: deploy.Outcome{Exit: deploy.ExitBlocked, Items: []deploy.ItemResult{
			{ID: "Jobs", Gen: 2, Action: action.Update, Result: event.Done},
			{ID: "Jobs", Gen: 1, Action: action.Delete, Result: event.Blocked},
		}}},
	}
	if !run.Succeeded() {
		t.Error("the later stacks would not start, although all that was ticked is done")
	}
}
