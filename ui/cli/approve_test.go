package cli

import (
	"fmt"
	"strings"
	"testing"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/runner"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/ui/text/describe"
)

// S25
func TestTheWordToTypeDependsOnWhatTheFlagsLeaveOpen(t *testing.T) {
	update := plan.Item{ID: "Mode", Action: action.Update, Needs: []plan.Approval{plan.ApprovalChange}}
	removal := func(id string, more ...plan.Approval) plan.Item {
		return plan.Item{ID: id, Action: action.Delete, Removal: true, Needs: append(more, plan.ApprovalDelete)}
	}
	jobs := removal("Jobs", plan.ApprovalDataLoss)
	logs := lists.Map([]string{"A", "B", "C"}, func(id string) plan.Item {
		it := removal(id, plan.ApprovalDataLoss)
		it.Type = "AWS::Logs::LogGroup"
		return it
	})
	queues := lists.Map([]string{"A", "B", "C"}, func(id string) plan.Item { return removal(id, plan.ApprovalDataLoss) })
	unproven := removal("Logs", plan.ApprovalDataLoss, plan.ApprovalPresumed)
	for why, c := range map[string]struct {
		verb  plan.Verb
		items []plan.Item
		given plan.Approvals
		want  string
	}{
		"an update":                     {plan.VerbDeploy, []plan.Item{update}, nil, "yes"},
		"a delete":                      {plan.VerbDeploy, []plan.Item{update, removal("Api")}, nil, "shop"},
		"a delete that a flag allows":   {plan.VerbDeploy, []plan.Item{update, removal("Api")}, plan.Approvals{"Api": {plan.ApprovalDelete}}, "yes"},
		"losses":                        {plan.VerbDeploy, []plan.Item{unproven, removal("Api"), jobs}, nil, "Jobs Logs"},
		"a loss that a flag allows":     {plan.VerbDeploy, []plan.Item{jobs}, plan.Approvals{"Jobs": {plan.ApprovalDataLoss}}, "shop"},
		"three log groups and a queue":  {plan.VerbDeploy, append(logs, jobs), nil, "Jobs 3-log-groups"},
		"two log groups":                {plan.VerbDeploy, logs[:2], nil, "A B"},
		"three queues":                  {plan.VerbDeploy, queues, nil, "A B C"},
		"a rollback's loss":             {plan.VerbRollback, []plan.Item{jobs}, nil, "Jobs"},
		"a destroy":                     {plan.VerbDestroy, []plan.Item{jobs}, nil, "shop"},
		"a destroy of what is unproven": {plan.VerbDestroy, []plan.Item{jobs, unproven}, nil, "shop Logs"},
	} {
		s, _ := testSession("", 80)
		p := proposalOf(&plan.Plan{Stack: record.StackID{Name: "shop"}, Verb: c.verb, Items: c.items}, c.given)
		if got := strings.Join(s.wordsToType(p, p.offered(), s.sharedWords), " "); got != c.want {
			t.Errorf("%s: type %q, want %q", why, got, c.want)
		}
	}
}

func TestEveryNameMustBeTypedAndNoOther(t *testing.T) {
	s, _ := testSession("", 80)
	for line, want := range map[string]bool{"A,B": true, "B A": true, "B, A": true, "A": false, "A A": false, "A B C": false, "a b": false, "": false} {
		if got := s.namesExactly(line, []string{"A", "B"}); got != want {
			t.Errorf("%q approves: %t", line, got)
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

// S25: the question follows the whole list of lost data, which has every version of a resource.
func TestTheListOfLostDataIsNeverCut(t *testing.T) {
	p := &plan.Plan{Stack: record.StackID{Name: "shop"}, Verb: plan.VerbDestroy}
	for i := range 60 {
		p.Items = append(p.Items, plan.Item{ID: fmt.Sprintf("Logs%02d", i/2), Gen: 2 - i%2, Action: action.Delete, Removal: true,
			Needs: []plan.Approval{plan.ApprovalDelete, plan.ApprovalDataLoss}, Loss: "log events"})
	}
	s, _ := testSession("", 80)
	if list := s.page().Dangers(proposalOf(p, nil).review); strings.Count(list, "Logs") != len(p.Items) {
		t.Errorf("want %d losses:\n%s", len(p.Items), list)
	}
}

func proposalOf(p *plan.Plan, given plan.Approvals) proposal {
	r := &prepare.PlanSet{Selection: &prepare.Selection{}}
	return proposal{&runner.Proposal{PlanSet: r, Parts: []*runner.Part{{Plan: p}}, Plan: p, Given: given}, describe.NewReview(describe.Alone(p))}
}
