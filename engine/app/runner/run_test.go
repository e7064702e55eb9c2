package runner

import (
	"errors"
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
		Part: &Part{Plan: p, picked: true, approvals: []plan.ApprovedItem{{ID: "Jobs", Gen: 2, Approvals: []plan.Approval{plan.ApprovalChange}}}},
		Result: &Result{Outcome: deploy.Outcome{Exit: deploy.ExitBlocked, Items: []deploy.ItemResult{
			{ID: "Jobs", Gen: 2, Action: action.Update, Result: event.Done},
			{ID: "Jobs", Gen: 1, Action: action.Delete, Result: event.Blocked},
		}}},
	}
	if !run.Succeeded() {
		t.Error("the later stacks would not start, although all that was ticked is done")
	}
}

// S60
func TestWhetherTheNextStackStartsAfterARun(t *testing.T) {
	ended := func(exit int, logs, jobs event.Result) *Result {
		return &Result{Outcome: deploy.Outcome{Exit: exit, Items: []deploy.ItemResult{
			{ID: "Logs", Gen: 1, Action: action.Create, Result: logs},
			{ID: "Jobs", Gen: 1, Action: action.Delete, Result: jobs},
		}}}
	}
	cleanUpFailed := ended(deploy.ExitError, event.Done, event.Failed)
	cleanUpFailed.LeftToDelete = []string{"Jobs"}
	for why, c := range map[string]struct {
		result      *Result
		err         error
		jobsInDoubt bool
		ticked      string // the only resource that a person has ticked
		starts      bool
	}{
		"all is done":                      {result: ended(deploy.ExitDone, event.Done, event.Done), starts: true},
		"it could not begin":               {err: errors.New("locked")},
		"a create has failed":              {result: ended(deploy.ExitError, event.Failed, event.Skipped)},
		"a create is blocked":              {result: ended(deploy.ExitBlocked, event.Blocked, event.Skipped)},
		"it was interrupted":               {result: ended(deploy.ExitInterrupted, event.Done, event.Skipped)},
		"only its clean-up has failed":     {result: cleanUpFailed, starts: true},
		"only its clean-up is not allowed": {result: ended(deploy.ExitBlocked, event.Done, event.Blocked), starts: true},
		"what stays may only have moved":   {result: ended(deploy.ExitBlocked, event.Done, event.Blocked), jobsInDoubt: true},
		"a person has unticked the create": {result: ended(deploy.ExitBlocked, event.Blocked, event.Skipped), ticked: "Jobs", starts: true},
		"a ticked create is stale":         {result: ended(deploy.ExitBlocked, event.Stale, event.Blocked), ticked: "Logs"},
	} {
		jobs := removal("Jobs")
		jobs.MayHaveMoved = c.jobsInDoubt
		step := stepOf("shop", plan.VerbDeploy, create("Logs"), jobs)
		part := &Part{Step: step, Plan: step.Change.Plan}
		if c.ticked != "" {
			part = ProposeTicked(nil, []Ticked{{Step: step, Items: []*plan.Item{part.Plan.Item(c.ticked, 0)}}}).Parts[0]
		}
		if got := (&StackRun{Step: step, Part: part, Result: c.result, Err: c.err}).Succeeded(); got != c.starts {
			t.Errorf("%s: the next stack starts: %t", why, got)
		}
	}
}
