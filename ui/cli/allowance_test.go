package cli

import (
	"slices"
	"testing"

	"reclaim/engine/model/action"
	"reclaim/engine/plan"
)

func TestYesOnATerminalCoversSupersededRevisionsAndNoOtherDelete(t *testing.T) {
	p := &plan.Plan{Items: []plan.Item{
		{ID: "Task", Action: action.Replace, Needs: []plan.Grant{plan.GrantReplace}, Superseded: true},
		{ID: "Version", Action: action.Delete, Removal: true, Needs: []plan.Grant{plan.GrantDelete}, Superseded: true},
		{ID: "Launch", Action: action.Replace, Needs: []plan.Grant{plan.GrantReplace, plan.GrantDeleteFirst}, Superseded: true},
		{ID: "Route", Action: action.Delete, Removal: true, Needs: []plan.Grant{plan.GrantDelete}},
	}}
	s, _ := testSession("", 200)
	shown := proposalOf(p, plan.Grants{})
	if got := s.typedNames(shown.BeyondYes(shown.offered())); !slices.Equal(got, []string{"Launch", "Route"}) {
		t.Errorf("yes does not cover %v", got)
	}
}
