package note

import (
	"slices"
	"testing"

	"reclaim/engine/enginetest/drafts"
	"reclaim/engine/plan"
	"reclaim/engine/planner/pass"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

func TestWhatAPermissionSaysAboutItsRoutes(t *testing.T) {
	ordinary := drafts.With(drafts.Create("Invoke"), func(it *plan.Item) { it.Marks.DelaysRoutes = true })
	needing := func(approval plan.Approval) plan.Item {
		return drafts.With(ordinary, func(it *plan.Item) { it.Need(approval) })
	}
	follows := drafts.With(ordinary, func(it *plan.Item) { it.After = []string{"Stage"} })
	api := []string{"Api"}
	for name, c := range map[string]struct {
		verb       pass.Verbs
		permission plan.Item
		changes    []string
		want       []words.Code
	}{
		"--yes approves it":                  {pass.Deploy, ordinary, api, nil},
		"it needs a flag":                    {pass.Deploy, needing(plan.ApprovalReplace), api, []words.Code{words.DelaysRoutes}},
		"it needs a flag, and holds nothing": {pass.Deploy, needing(plan.ApprovalReplace), nil, nil},
		"it is held":                         {pass.Deploy, needing(plan.ApprovalRedeploy), api, nil},
		"it is restored first":               {pass.Restore, ordinary, api, nil},
		"it is restored after the stage":     {pass.Restore, follows, api, []words.Code{words.RouteNeedsPermission}},
		"its routes are back already":        {pass.Restore, ordinary, nil, []words.Code{words.RouteNeedsPermission}},
	} {
		d := drafts.New(c.permission)
		d.Verb = c.verb
		d.WaitingRoutes = map[string][]string{"Invoke": c.changes}
		WaitingRoutes(d)
		if got := lists.Map(d.Plan.Items[0].Why, func(m words.Message) words.Code { return m.Code }); !slices.Equal(got, c.want) {
			t.Errorf("%s: it says %q, want %q", name, got, c.want)
		}
	}
}
