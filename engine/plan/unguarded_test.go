package plan_test

import (
	"slices"
	"testing"

	"reclaim/engine/model/action"
	"reclaim/engine/plan"
)

func TestConsentToGoUnguardedCoversWhatThePlanShowed(t *testing.T) {
	unguarded := func(a action.Kind) plan.Item {
		return plan.Item{Action: a, Needs: []plan.Approval{plan.ApprovalUnguarded}}
	}
	for name, c := range map[string]struct {
		planned, later plan.Item
		covered        bool
	}{
		"shown":                      {unguarded(action.Update), unguarded(action.Update), true},
		"an update that showed none": {plan.Item{Action: action.Update}, unguarded(action.Update), false},
		"a create that showed none":  {plan.Item{Action: action.Create}, unguarded(action.Create), false},
		"a create after a wait":      {plan.Item{Action: action.Wait}, unguarded(action.Create), true},
		"an update that AWS refuses": {plan.Item{Action: action.Update}, unguarded(action.Replace), true},
	} {
		if covered := !slices.Contains(c.planned.Unshown(&c.later), plan.ApprovalUnguarded); covered != c.covered {
			t.Errorf("%s: covered is %v", name, covered)
		}
	}
}
