package runner

import (
	"testing"

	"reclaim/engine/app/prepare"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
)

// S80
func TestAlarmsAreReadFirstWhereTheRunWouldReadThemTooLate(t *testing.T) {
	watch := plan.Watch{Alarms: []plan.Alarm{{Name: "errors"}}}
	owed := plan.Watch{Alarms: watch.Alarms, Owed: "e-1"}
	changes := []plan.Item{create("Logs")}
	for why, c := range map[string]struct {
		plan         plan.Plan
		after, whole bool // it waits for a stack with changes; all or nothing
		want         bool
	}{
		"it needs no other stack":          {plan: plan.Plan{Watch: watch, Items: changes}},
		"another stack would change first": {plan: plan.Plan{Watch: watch, Items: changes}, after: true, want: true},
		"all or nothing":                   {plan: plan.Plan{Watch: watch, Items: changes}, whole: true, want: true},
		"its moves would be made first":    {plan: plan.Plan{Watch: watch, Items: changes, Moves: []record.Move{{}}}, want: true},
		"it has no alarms":                 {plan: plan.Plan{Items: changes}, after: true},
		"it has no changes":                {plan: plan.Plan{Watch: watch}, after: true},
		"it still owes a watch":            {plan: plan.Plan{Watch: owed}, after: true, want: true},
	} {
		data := stepOf("data", plan.VerbDeploy, create("Table"))
		api := &Part{Step: stepOf("api", plan.VerbDeploy), Plan: &c.plan}
		if c.after {
			api.After = []*prepare.Step{data}
		}
		p := &Proposal{Parts: []*Part{{Step: data}, api}, whole: c.whole}
		if got := p.readsAlarmsFirst(api); got != c.want {
			t.Errorf("%s: got %t", why, got)
		}
	}
}
