package cli

import (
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
	for typed, approved := range map[string]int{"yes": 2, "no": 0} {
		s, _ := testSession(typed, 200)
		g := plan.Grants{}
		if err := s.askGrants(t.Context(), proposalOf(p, g)); err != nil {
			t.Fatal(err)
		}
		for i := range p.Items {
			if it := &p.Items[i]; g.Covers(it) != (i < approved) {
				t.Errorf("after %q, %s has %v", typed, it.ID, g[it.ID])
			}
		}
	}
}
