package advise

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/stackinfo"
	"reclaim/engine/app/workspace"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
)

var shop = record.StackID{Name: "shop", Scope: resource.Scope{Account: "1", Region: "eu-west-1"}}

// adviserOf has no store and no reclaim.yaml. Its shell is set to the region of shop.
func adviserOf(o workspace.Options) *Adviser {
	ws := &workspace.Workspace{Options: o, Env: workspace.Env{
		Getenv:   func(name string) string { return map[string]string{"AWS_REGION": shop.Scope.Region}[name] },
		Getwd:    func() (string, error) { return "/shop", nil },
		Discover: func(string) (string, bool) { return "", false },
	}}
	si := stackinfo.New(ws)
	sl := prepare.NewSelector(ws, si)
	return New(ws, si, sl, prepare.NewPlanner(ws, si, sl))
}

// deployOf is the change that "deploy shop.yaml" has planned.
func deployOf(items ...plan.Item) *prepare.Change {
	p := &plan.Plan{Stack: shop, Verb: plan.VerbDeploy, Template: plan.TemplateRef{Path: "shop.yaml"}, Items: items}
	return &prepare.Change{Plan: p, Asked: command.Invocation{Verb: command.Deploy, Targets: []string{"shop.yaml"}}}
}

func create(id string, after ...string) plan.Item {
	return plan.Item{ID: id, Gen: 1, Action: action.Create, Needs: []plan.Approval{plan.ApprovalChange}, DependsOn: after}
}

func blocked(id string) plan.Item {
	return plan.Item{ID: id, Gen: 1, Action: action.Blocked, Reason: verdict.Foreign}
}

func removal(id string) plan.Item {
	return plan.Item{ID: id, Gen: 1, Action: action.Delete, Removal: true, Calls: []string{"Delete"}, Needs: []plan.Approval{plan.ApprovalDelete}}
}

func removalWithData(id string) plan.Item {
	it := removal(id)
	it.Need(plan.ApprovalDataLoss)
	it.Loss = "its items"
	return it
}

// renamed returns the removal and the create of what certainly looks moved within shop.
func renamed(from, to string) []plan.Item {
	m := record.Move{From: record.Address{Stack: shop.Name, ID: from}, To: record.Address{Stack: shop.Name, ID: to}}
	ends := []plan.Item{removalWithData(from), create(to)}
	for i := range ends {
		ends[i].LooksMoved = []plan.Suggestion{{Move: m, Typed: m, Certain: true}}
	}
	return ends
}

// wantNext compares commands without the program's name, the scope of shop and their remarks.
func wantNext(t *testing.T, why string, got command.Advice, want ...string) {
	t.Helper()
	short := strings.NewReplacer("reclaim ", "", shop.String(), shop.Name)
	lines := lists.Map(got.Next, func(line string) string {
		line, _, _ = strings.Cut(line, "  #")
		return short.Replace(line)
	})
	if d := cmp.Diff(strings.Join(want, "\n"), strings.Join(lines, "\n")); d != "" {
		t.Errorf("%s (-want +got):\n%s", why, d)
	}
}
