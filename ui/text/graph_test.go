package text

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"reclaim/engine/model/action"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
)

func TestAGraphOfChangesKeepsTheirDependencies(t *testing.T) {
	p := &plan.Plan{Items: []plan.Item{
		{ID: "Alone", Action: action.Noop},
		{ID: "Role", Action: action.Noop},
		{ID: "Table", Action: action.Replace, DependsOn: []string{"Role"}, Needs: []plan.Approval{plan.ApprovalDataLoss}},
	}}
	want := Graph{[]GraphNode{
		{ID: "Role", Name: "Role", Action: action.Noop},
		{ID: "Table", Name: "Table", Action: action.Replace, LosesData: true},
	}, [][2]int{{0, 1}}}
	if d := cmp.Diff(want, GraphOf(p, true)); d != "" {
		t.Error(d)
	}
	if all := GraphOf(p, false); len(all.Nodes) != 3 {
		t.Errorf("the whole graph is %v", all)
	}
	if page := new(Page).Markdown(alone(p), command.Advice{}, ""); !strings.Contains(page, want.Mermaid()) {
		t.Errorf("the picture is missing from\n%s", page)
	}
}

func TestACommentFoldsOnlyALargeGraph(t *testing.T) {
	p := &plan.Plan{Items: []plan.Item{{ID: "Role", Action: action.Create}}}
	for nodes := 2; nodes <= 16; nodes++ {
		p.Items = append(p.Items, plan.Item{ID: fmt.Sprint("Job", nodes), Action: action.Create, DependsOn: []string{"Role"}})
		page := new(Page).Markdown(alone(p), command.Advice{}, "")
		if isFolded := strings.Contains(page, "</summary>\n\n```mermaid"); isFolded != (nodes == 16) {
			t.Errorf("a graph of %d nodes is folded: %t", nodes, isFolded)
		}
	}
}

func TestANameCannotLeaveItsLabel(t *testing.T) {
	name := "a\"]\n```<b>\\\x1b"
	g := Graph{Nodes: []GraphNode{{Name: name, Type: name}}}
	for picture, quotes := range map[string]int{g.Mermaid(): 2, g.DOT(): 4} {
		if strings.ContainsAny(picture, "`<\x1b") || strings.Count(picture, `"`) != quotes {
			t.Errorf("%q", picture)
		}
	}
}
