package cli

import (
	"regexp"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"reclaim/engine/app/runner"
	"reclaim/engine/model/action"
	"reclaim/engine/plan"
	"reclaim/ui/text/describe"
)

// S25: the question about data comes only after the delete is approved.
func TestARefusedResourceIsNotAskedAboutAgain(t *testing.T) {
	p := &plan.Plan{Items: []plan.Item{
		{ID: "Integ", Action: action.Update, Needs: []plan.Grant{plan.GrantChange}},
		{ID: "Old", Action: action.Delete, Needs: []plan.Grant{plan.GrantDelete, plan.GrantDataLoss}, Loss: "items"},
		{ID: "Table", Action: action.Replace, Needs: []plan.Grant{plan.GrantReplace, plan.GrantDeleteFirst, plan.GrantDataLoss}, Loss: "items",
			Physical: "rows"},
		{ID: "Queue", Action: action.Replace, Needs: []plan.Grant{plan.GrantReplace}, Physical: "jobs"},
	}}
	always := []string{"Integ", "Old", "Table", "Queue"}
	for typed, more := range map[string][]string{"": nil, "yes\n\nTable": {"Table"}, "\nOld": {"Old"}} {
		s, out := testSession(typed, 200)
		if err := s.askGrants(t.Context(), proposalOf(p, plan.Grants{})); err != nil {
			t.Fatal(err)
		}
		var asked []string
		for _, question := range regexp.MustCompile(`(Integ|Old|Table|Queue)[^:]*\?`).FindAllStringSubmatch(out.String(), -1) {
			asked = append(asked, question[1])
		}
		if d := cmp.Diff(append(always, more...), asked); d != "" {
			t.Errorf("after %q (-want +got): %s", typed, d)
		}
	}
}

func TestANearMissIsAskedOnceMoreAndApprovesNothing(t *testing.T) {
	for typed, want := range map[string]bool{"y\nOld": true, "old\nOld": true, "yes\nyes\nOld": false, "no\nOld": false, "\nOld": false, "y": false} {
		s, _ := testSession(typed, 80)
		if got, err := s.confirm(t.Context(), "Delete it?", "Old"); got != want || err != nil {
			t.Errorf("%q approves: %t, %v", typed, got, err)
		}
	}
	s, _ := testSession("yes\n2", 80)
	if got, err := s.confirmSome(t.Context(), "Delete them?", "2", []string{"A", "B"}); len(got) != 2 || err != nil {
		t.Errorf("the count after yes approves %v, %v", got, err)
	}
}

func TestAQuestionBreaksAtWords(t *testing.T) {
	s, out := testSession("", 40)
	if _, err := s.confirm(t.Context(), "Alpha bravo charlie delta echo foxtrot golf hotel?", "Table"); err != nil {
		t.Fatal(err)
	}
	got := out.String()
	if !strings.HasPrefix(got, "Alpha bravo charlie delta echo foxtrot\ngolf hotel?\n") || !strings.HasSuffix(got, ": ") {
		t.Errorf("got %q", got)
	}
	for _, line := range strings.Split(got, "\n")[2:] {
		if len(line) > 40 || !strings.HasPrefix(line, "  ") {
			t.Errorf("the instruction is too wide or not indented: %q", line)
		}
	}
	if !strings.Contains(got, " Table ") {
		t.Errorf("the word to type is missing from %q", got)
	}
}

// S25: an approval counts for every version of a resource, so the question must show what each one loses.
func TestOneQuestionShowsTheLossesOfAllVersions(t *testing.T) {
	p := &plan.Plan{Items: []plan.Item{
		{ID: "Logs", Gen: 2, Action: action.Update, Needs: []plan.Grant{plan.GrantDataLoss}, Loss: "older log events", Physical: "/new"},
		{ID: "Logs", Gen: 1, Action: action.Delete, Needs: []plan.Grant{plan.GrantDataLoss}, Loss: "log events", Physical: "/old"},
	}}
	s, out := testSession("Logs", 200)
	if err := s.askGrants(t.Context(), proposalOf(p, plan.Grants{})); err != nil {
		t.Fatal(err)
	}
	if question, _, _ := strings.Cut(out.String(), "\n"); !strings.Contains(question, "/new") || !strings.Contains(question, "/old") {
		t.Errorf("the first answer approves both, after: %s", question)
	}
}

func proposalOf(p *plan.Plan, given plan.Grants) proposal {
	return proposal{&runner.Proposal{Plan: p, Given: given}, describe.NewReview(describe.Alone(p))}
}
