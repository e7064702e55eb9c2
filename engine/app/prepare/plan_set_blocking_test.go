package prepare

import (
	"testing"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/planner/crossstack"
)

func update(id string) plan.Item {
	return plan.Item{ID: id, Action: action.Update, Needs: []plan.Approval{plan.ApprovalChange}}
}

func removal(id string) plan.Item {
	return plan.Item{ID: id, Action: action.Delete, Removal: true, Needs: []plan.Approval{plan.ApprovalDelete}}
}

func blockedBy(reason verdict.Kind, it plan.Item) plan.Item {
	it.Block(reason)
	return it
}

// S60
func TestWhetherTheNextStackWaitsAfterADeployWithOnlyYes(t *testing.T) {
	inDoubt := removal("Jobs")
	inDoubt.MayHaveMoved = true
	replacement := plan.Item{ID: "Jobs", Action: action.Replace, Needs: []plan.Approval{plan.ApprovalReplace}}
	type items = []plan.Item
	for why, c := range map[string]struct {
		plan    plan.Plan
		impacts []crossstack.Impact
		waits   bool
		blocks  bool // whatever is approved
	}{
		"all is approved":              {plan: plan.Plan{Items: items{update("Api")}}},
		"a replacement is not":         {plan: plan.Plan{Items: items{update("Api"), replacement}}, waits: true},
		"an update is blocked":         {plan: plan.Plan{Items: items{blockedBy(verdict.Foreign, update("Api"))}}, waits: true, blocks: true},
		"the clean-up is not approved": {plan: plan.Plan{Items: items{update("Api"), removal("Jobs")}}},
		"the clean-up is blocked":      {plan: plan.Plan{Items: items{update("Api"), blockedBy(verdict.StillUsed, removal("Jobs"))}}},
		"a guard forbids the delete": {plan: plan.Plan{Items: items{blockedBy(verdict.Forbidden, removal("Jobs"))}},
			waits: true, blocks: true},
		"the next one may create it again":   {plan: plan.Plan{Items: items{update("Api"), inDoubt}}, waits: true},
		"the app must not stay half changed": {plan: plan.Plan{Items: items{update("Api"), inDoubt}}, impacts: []crossstack.Impact{changedImport()}},
		"there is nothing but the clean-up":  {plan: plan.Plan{Items: items{removal("Jobs")}}},
		"a new output would not be stored":   {plan: plan.Plan{Items: items{removal("Jobs")}, Outputs: []plan.Output{{Name: "Url"}}}, waits: true},
		"a guard would not be stored, either": {plan: plan.Plan{Items: items{removal("Jobs")}, Guards: []plan.GuardChange{{Key: record.NeverDelete}}},
			waits: true},
	} {
		p := &c.plan
		p.Verb = plan.VerbDeploy
		change := &Change{Plan: p, Impacts: c.impacts}
		waits := change.WouldDelay(p, p.Approve((*plan.Item).NeedsOnlyYes))
		if blocks := change.BlocksOthers(p); waits != c.waits || blocks != c.blocks {
			t.Errorf("%s: waits %t, blocks %t; want %t, %t", why, waits, blocks, c.waits, c.blocks)
		}
	}
}
