package text

import (
	"fmt"
	"strings"
	"testing"

	"reclaim/engine/model/action"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/ui/text/describe"
)

// wordy returns a stack whose details would fill half of a comment.
func wordy(path string) plan.Entry {
	p := &plan.Plan{Stack: stack, Verb: plan.VerbDeploy}
	for i := range 50 {
		p.Items = append(p.Items, plan.Item{ID: fmt.Sprint("Item", i), Type: fmt.Sprint("T::Kind", i), Action: action.Delete,
			Physical: strings.Repeat("x", 200), Needs: []plan.Approval{plan.ApprovalDelete}})
	}
	return plan.Entry{Path: path, Plan: p}
}

func TestAnAppFitsOneCommentAndNoStackCrowdsOutALoss(t *testing.T) {
	loss := plan.Entry{Path: "Last", Plan: &plan.Plan{Stack: stack, Verb: plan.VerbDeploy, Items: []plan.Item{
		{ID: "Orders", Type: "T::Table", Action: action.Delete, Loss: "items", Needs: []plan.Approval{plan.ApprovalDelete, plan.ApprovalDataLoss}},
	}}}
	for _, stacks := range []int{2, 10, 70} {
		var r describe.PlanSet
		for i := range stacks - 1 {
			r.Plans = append(r.Plans, wordy(fmt.Sprint("Stack", i)))
		}
		r.Plans = append(r.Plans, loss)
		got := new(Page).Markdown(describe.NewReview(r), command.Advice{Next: []string{"reclaim deploy"}}, "reclaim show")
		if len(got) > markdownBytes || !strings.Contains(got, "1 loses data") || !strings.Contains(got, "next: ") {
			t.Errorf("%d stacks: %d bytes, or the loss is not counted, or the command is missing", stacks, len(got))
		}
		if !strings.Contains(got, "<code>Orders</code>") {
			t.Errorf("%d stacks: the loss is not listed", stacks)
		}
	}
}

func TestThePlanSaysWhereEachParameterCameFrom(t *testing.T) {
	p := &plan.Plan{Stack: stack, Verb: plan.VerbDeploy, Template: plan.TemplateRef{
		Parameters: value.Map{"Stage": value.Of("prod"), "Size": value.Of("1"), "Token": value.HashOf("abc")},
		Origins:    map[string]plan.Origin{"Stage": plan.FromProject, "Size": plan.FromDefault, "Token": plan.FromEnvironment},
	}}
	const want = "parameters Token=… (from the environment); Stage=prod (from reclaim.yaml); Size=1 (default)\n"
	if got := (Page{Width: 120}).Plan(alone(p), command.Advice{}); !strings.Contains(got, want) {
		t.Errorf("want %sin:\n%s", want, got)
	}
}
