package advise

import (
	"fmt"
	"strings"
	"testing"

	"reclaim/engine/app/workspace"
	"reclaim/engine/model/action"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
)

func revisions(n int) (items []plan.Item) {
	for i := range n {
		it := removal(fmt.Sprint("V", i+1))
		it.Superseded = true
		items = append(items, it)
	}
	return items
}

// S25, S63
func TestASuggestedCommandNamesItsApprovalsAndItsLosses(t *testing.T) {
	found := plan.Item{ID: "Logs", Action: action.Reclaim, Physical: "/shop", Needs: []plan.Approval{plan.ApprovalReclaim}}
	failed := plan.Item{ID: "Api", Action: action.Update, HasFailed: true, Incomplete: "no capacity"}
	failedWithData := failed
	failedWithData.MayNeed = []plan.Approval{plan.ApprovalReplace, plan.ApprovalDataLoss}
	preview := removalWithData("Orders")
	preview.Disposable = true
	throwaway := command.Invocation{Verb: command.Destroy, Inputs: command.Inputs{Throwaway: "shop"}}
	for why, c := range map[string]struct {
		asked     command.Invocation
		items     []plan.Item
		approvals string
		loses     string // the resource
	}{
		"--yes is left to the user": {items: []plan.Item{create("Logs")}},
		"a delete":                  {items: []plan.Item{removal("Topic")}, approvals: "--allow-delete Topic"},
		"a delete of data": {items: []plan.Item{removal("Topic"), removalWithData("Orders")},
			approvals: "--allow-data-loss Orders --allow-delete Orders,Topic", loses: "Orders"},
		"revisions need no flag":          {items: append(revisions(4), removal("Topic")), approvals: "--allow-delete Topic"},
		"an object that seems to be ours": {items: []plan.Item{found}, approvals: "--decide Logs=reclaim:/shop"},
		"--take-over names it already": {items: []plan.Item{found},
			asked: command.Invocation{Once: command.Once{TakeOver: []string{"Logs=/shop"}}}},
		"a failed object is made again":       {items: []plan.Item{failed}, approvals: "--allow-replace Api"},
		"one with data is left to a person":   {items: []plan.Item{failedWithData}},
		"--throwaway covers what it has made": {asked: throwaway, items: []plan.Item{preview}, loses: "Orders"},
		"but not the data that it has not made": {asked: throwaway, items: []plan.Item{removalWithData("Orders")},
			approvals: "--allow-data-loss Orders", loses: "Orders"},
	} {
		got := adviserOf(workspace.Options{Asked: c.asked}).suggestWithApprovals(c.asked, deployOf(c.items...).Plan)
		loses, _, _ := strings.Cut(got.Loses, " ")
		if got.Approvals != c.approvals || loses != c.loses {
			t.Errorf("%s: %q loses %q, want %q to lose %q", why, got.Approvals, got.Loses, c.approvals, c.loses)
		}
	}
}
