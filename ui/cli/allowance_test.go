package cli

import (
	"slices"
	"testing"

	"reclaim/engine/model/action"
	"reclaim/engine/plan"
)

func TestYesOnATerminalCoversSupersededRevisionsAndNoOtherDelete(t *testing.T) {
	p := &plan.Plan{Items: []plan.Item{
		{ID: "Task", Action: action.Replace, Needs: []plan.Approval{plan.ApprovalReplace}, Superseded: true},
		{ID: "Version", Action: action.Delete, Removal: true, Needs: []plan.Approval{plan.ApprovalDelete}, Superseded: true},
		{ID: "Launch", Action: action.Replace, Needs: []plan.Approval{plan.ApprovalReplace, plan.ApprovalDeleteFirst}, Superseded: true},
		{ID: "Route", Action: action.Delete, Removal: true, Needs: []plan.Approval{plan.ApprovalDelete}},
	}}
	s, _ := testSession("", 200)
	shown := proposalOf(p, plan.Approvals{})
	if got := s.typedNames(shown.BeyondYes(shown.offered())); !slices.Equal(got, []string{"Launch", "Route"}) {
		t.Errorf("yes does not cover %v", got)
	}
}
