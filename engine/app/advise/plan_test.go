package advise

import (
	"context"
	"testing"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/workspace"
	"reclaim/engine/model/action"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/recovery"
	"reclaim/engine/support/command"
)

func TestWhichCommandsFollowAPlan(t *testing.T) {
	uncertain := plan.Item{ID: "Api", Action: action.Blocked, Reason: verdict.Uncertain, Finding: &recovery.Finding{}}
	deletesFirst := plan.Item{ID: "Role", Action: action.Replace, Order: plan.DeleteFirst, Needs: []plan.Approval{plan.ApprovalDeleteFirst}}
	inDoubt := removal("Topic")
	inDoubt.MayHaveMoved = true
	edited := removalWithData("Carts")
	edited.MayBecome = "Baskets"
	for why, c := range map[string]struct {
		items        []plan.Item
		replanned    []plan.Item // with the suggested --move
		file         string
		allOrNothing bool
		want         []string
	}{
		"no changes": {},
		"a create":   {items: []plan.Item{create("Logs")}, want: []string{"deploy shop.yaml"}},
		"a plan file is deployed as it was reviewed": {items: []plan.Item{removal("Topic")}, file: "ci.plan",
			want: []string{"deploy --plan ci.plan --allow-delete Topic"}},
		"a recovery comes first": {items: []plan.Item{uncertain, create("Logs")}, want: []string{"recover shop", "deploy shop.yaml"}},

		"a change beside a blocked one":       {items: []plan.Item{blocked("Api"), create("Logs")}, want: []string{"deploy shop.yaml"}},
		"all or nothing would refuse it":      {items: []plan.Item{blocked("Api"), create("Logs")}, allOrNothing: true},
		"all changes wait for a blocked one":  {items: []plan.Item{blocked("Api"), create("Logs", "Api")}},
		"it would delete first, and then end": {items: []plan.Item{blocked("Api"), deletesFirst}},

		"a rename has the approvals of its own plan": {items: renamed("Jobs", "Orders"), replanned: []plan.Item{removal("Policy")},
			want: []string{"deploy shop.yaml --move Jobs=Orders --allow-delete Policy"}},
		"a rename needs a new plan file": {items: renamed("Jobs", "Orders"), file: "ci.plan",
			want: []string{"plan shop.yaml --move Jobs=Orders --out ci.plan"}},
		"what may have moved goes only with --move none": {items: []plan.Item{inDoubt}, replanned: []plan.Item{removal("Topic")},
			want: []string{"deploy shop.yaml --move none --allow-delete Topic"}},
		"a possible rename comes before the loss": {items: []plan.Item{create("Baskets"), edited},
			want: []string{"plan shop.yaml --move Carts=Baskets", "deploy shop.yaml --allow-data-loss Carts --allow-delete Carts",
				"deploy shop.yaml --decide Carts=let-go"}},
	} {
		change := deployOf(c.items...)
		change.PlanWith = func(context.Context, prepare.Variation) (*plan.Plan, error) {
			return deployOf(c.replanned...).Plan, nil
		}
		if c.allOrNothing {
			change.Asked.AllOrNothing = new(true)
		}
		wantNext(t, why, adviserOf(workspace.Options{}).OnPlan(t.Context(), change, c.file), c.want...)
	}
}

// S60, S71
func TestAnAppsDeployIsSuggestedOnlyIfItWouldSendSomething(t *testing.T) {
	cleanUp := removal("Topic")
	cleanUp.Block(verdict.StillUsed)
	for why, c := range map[string]struct {
		data      plan.Item // of the first stack; the second has a create
		dependent bool
		parallel  int
		want      []string
	}{
		"an approval names its stack":               {data: removal("Topic"), want: []string{"deploy reclaim.yaml --allow-delete data:Topic"}},
		"a stack starts beside a blocked one":       {data: blocked("Table"), want: []string{"deploy reclaim.yaml"}},
		"it waits for the blocked one":              {data: blocked("Table"), dependent: true},
		"they take turns, and the first is blocked": {data: blocked("Table"), parallel: 1},
		"a blocked clean-up holds nobody up":        {data: cleanUp, dependent: true, want: []string{"deploy reclaim.yaml"}},
	} {
		r := &prepare.PlanSet{Selection: &prepare.Selection{OfApp: true, Asked: command.Invocation{Targets: []string{"reclaim.yaml"}}}}
		add := func(name string, it plan.Item) {
			change := deployOf(it)
			change.Plan.Stack.Name = name
			change.PlanSet = r
			r.Steps = append(r.Steps, &prepare.Step{Member: &prepare.Member{Path: name, Name: name}, Change: change})
		}
		add("data", c.data)
		add("api", create("Logs"))
		if c.dependent {
			r.Steps[1].After = r.Steps[:1]
		}
		wantNext(t, why, adviserOf(workspace.Options{Parallel: c.parallel}).OnPlanSet(t.Context(), r, ""), c.want...)
	}
}
