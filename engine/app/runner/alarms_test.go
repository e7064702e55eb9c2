package runner

import (
	"testing"

	"reclaim/engine/plan"
)

// S80
func TestAlarmsAreReadBeforeTheFirstStackOfARelease(t *testing.T) {
	watch := plan.Watch{Alarms: []plan.Alarm{{Name: "errors"}}}
	owed := plan.Watch{Alarms: watch.Alarms, Owed: "e-1"}
	changes := []plan.Item{create("Logs")}
	for why, c := range map[string]struct {
		plan          plan.Plan
		isLater, want bool
	}{
		"it has changes":                   {plan: plan.Plan{Watch: watch, Items: changes}, want: true},
		"it has no alarms":                 {plan: plan.Plan{Items: changes}},
		"it has no changes":                {plan: plan.Plan{Watch: watch}},
		"it still owes a watch":            {plan: plan.Plan{Watch: owed}, want: true},
		"an earlier round has sent a part": {plan: plan.Plan{Watch: owed, Items: changes}, isLater: true},
	} {
		api := &Part{Step: stepOf("api", plan.VerbDeploy), Plan: &c.plan}
		p := &Proposal{Parts: []*Part{api}, continuesVerification: c.isLater}
		if got := p.readsAlarmsFirst(api); got != c.want {
			t.Errorf("%s: got %t", why, got)
		}
	}
}
