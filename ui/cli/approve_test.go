package cli

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"reclaim/engine/plan"
	"reclaim/ui/app"
)

// S25: the question about data comes only after the delete is approved.
func TestWhoRefusesAResourceIsNotAskedAboutItAgain(t *testing.T) {
	p := &plan.Plan{Items: []plan.Item{
		{ID: "Integ", Action: plan.Update, Needs: []plan.Grant{plan.GrantChange}},
		{ID: "Old", Action: plan.Delete, Needs: []plan.Grant{plan.GrantDelete, plan.GrantDataLoss}, Loss: "items"},
		{ID: "Table", Action: plan.Replace, Needs: []plan.Grant{plan.GrantReplace, plan.GrantDeleteFirst, plan.GrantDataLoss}, Loss: "items", Physical: "rows"},
		{ID: "Queue", Action: plan.Replace, Needs: []plan.Grant{plan.GrantReplace}, Physical: "jobs"},
	}}
	first := "Apply 1 change (Integ)?"
	for why, c := range map[string]struct {
		typed, asked []string
	}{
		"all refused":                  {nil, []string{first, "Delete 1 resource (Old)?", "Replace Table rows?", "Replace Queue jobs?"}},
		"the replacement, not the gap": {[]string{"yes", "", "Table"}, []string{first, "Delete 1 resource (Old)?", "Replace Table rows?", "Replace Queue jobs?", "Delete Table rows before"}},
		"the deletion":                 {[]string{"", "Old"}, []string{first, "Delete 1 resource (Old)?", "Replace Table rows?", "Replace Queue jobs?", "Destroy the data of Old"}},
	} {
		s, said := testSession(strings.Join(c.typed, "\n"), 200)
		if err := s.askGrants(t.Context(), p, app.Grants{}); err != nil {
			t.Fatal(err)
		}
		var asked []string
		for _, l := range strings.Split(said.String(), "skips it: ") {
			for _, want := range c.asked {
				if strings.HasPrefix(l, want) {
					l = want
				}
			}
			asked = append(asked, l)
		}
		if d := cmp.Diff(append(c.asked, ""), asked); d != "" {
			t.Errorf("%s (-want +got): %s", why, d)
		}
	}
}

func TestAQuestionBreaksAtWords(t *testing.T) {
	s, said := testSession("", 40)
	if _, err := s.confirm(t.Context(), "Replace Table? It is deleted once its dependents have moved.", "Table"); err != nil {
		t.Fatal(err)
	}
	want := "Replace Table? It is deleted once its\ndependents have moved.\n  type Table to approve; anything else\n  skips it: "
	if d := cmp.Diff(want, said.String()); d != "" {
		t.Error(d)
	}
}
