package planner

import (
	"slices"
	"testing"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/planner/guard"
	"reclaim/engine/planner/pass"
)

// S24: a retained object keeps its dependencies, transitively.
func TestARetainedObjectsDependenciesAreNotRolledBack(t *testing.T) {
	items := []plan.Item{{ID: "Kept", Action: action.Retain},
		{ID: "Role", Action: action.Delete, DependsOn: []string{"Kept"}, Needs: []plan.Approval{plan.ApprovalDelete}},
		{ID: "Key", Action: action.Delete, DependsOn: []string{"Role"}}, {ID: "Free", Action: action.Delete}}
	keepUsed(items, func(string) bool { return false }, func(_, _ record.Ref) bool { return true })
	guard.BlockDependents(&pass.Draft{Plan: &plan.Plan{Items: items}})
	var got []string
	for _, it := range items {
		got = append(got, it.ID+" "+string(it.Action)+" "+string(it.Reason))
	}
	want := []string{"Kept retain ", "Role blocked still used", "Key blocked dependency blocked", "Free delete "}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
