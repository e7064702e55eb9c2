package deploy

import (
	"context"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"reclaim/engine/model/action"
)

// Results follow the order of the plan or the records, not of completion.
func TestResultsAreInOneOrder(t *testing.T) {
	at := map[string]int{"Role": 0, "Fn": 1, "Api": 2}
	want := []ItemResult{{ID: "Role", Gen: 1}, {ID: "Fn", Gen: 2}, {ID: "Fn", Gen: 1}, {ID: "Api", Gen: 1}}
	for _, afterWait := range [][]int{{0, 1, 2, 3}, {3, 2, 1, 0}, {2, 3, 0, 1}} {
		var got []ItemResult
		for _, i := range afterWait {
			got = append(got, want[i])
		}
		sortResults(got, at)
		if d := cmp.Diff(want, got); d != "" {
			t.Error(d)
		}
	}
}

func TestACreateWaitsOnlyForTheDependenciesThatTheRunHas(t *testing.T) {
	order := safetyRule(t, func(s *situation) string {
		var started []string
		nodes := s.deployment.changeNodes()
		for i := range nodes {
			nodes[i].work = func(context.Context) { started = append(started, nodes[i].Name) }
		}
		s.deployment.runNodes(s.ctx, nodes)
		return strings.Join(started, ", ")
	}, ifPlanned(action.Create, runningAfter("Role")))
	order("the run has the dependency", "Role, Orders", ifAlsoPlanned("Role", action.Update))
	order("the run lacks it", "Orders")
}
