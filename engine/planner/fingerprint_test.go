package planner

import (
	"testing"
	"time"

	"reclaim/engine/model/action"
	"reclaim/engine/plan"
)

func TestTheFingerprintCoversEverythingButTimes(t *testing.T) {
	base := secretPlan(t)
	for why, c := range map[string]struct {
		change func(*plan.Plan)
		same   bool
	}{
		"the plan's time":          {func(p *plan.Plan) { p.MadeAt = now.Add(time.Hour) }, true},
		"a read's time":            {func(p *plan.Plan) { p.Items[1].ReadAt = now.Add(time.Hour) }, true},
		"advice on approvals":      {func(p *plan.Plan) { p.Items[0].MayNeed = []plan.Approval{plan.ApprovalReplace} }, true},
		"the old type's name":      {func(p *plan.Plan) { p.Items[0].OldType = "Old" }, true},
		"an asset":                 {func(p *plan.Plan) { p.Template.Assets = map[string]string{"code": "00"} }, false},
		"the stack":                {func(p *plan.Plan) { p.Stack.Name = "other" }, false},
		"the account":              {func(p *plan.Plan) { p.Stack.Scope.Account = "999999999999" }, false},
		"the store":                {func(p *plan.Plan) { p.StoreID = "store-9" }, false},
		"the verb":                 {func(p *plan.Plan) { p.Verb = plan.VerbDestroy }, false},
		"the template":             {func(p *plan.Plan) { p.Template.SHA256 = "00" }, false},
		"a parameter":              {func(p *plan.Plan) { p.Template.Parameters = nil }, false},
		"an action":                {func(p *plan.Plan) { p.Items[0].Action = action.Delete }, false},
		"an item's approvals":      {func(p *plan.Plan) { p.Items[0].Needs = nil }, false},
		"facts of an observation":  {func(p *plan.Plan) { p.Items[1].InputHash = "00" }, false},
		"the revision of a record": {func(p *plan.Plan) { p.Items[1].Rev++ }, false},
		"one item less":            {func(p *plan.Plan) { p.Items = p.Items[:1] }, false},
		"the order of items":       {func(p *plan.Plan) { p.Items[0], p.Items[1] = p.Items[1], p.Items[0] }, false},
	} {
		t.Run(why, func(t *testing.T) {
			p, err := plan.Decode(encode(t, base))
			if err != nil {
				t.Fatal(err)
			}
			c.change(p)
			sum, err := plan.Fingerprint(p)
			if err != nil {
				t.Fatal(err)
			}
			if (sum == base.Fingerprint) != c.same {
				t.Errorf("the fingerprint is the same: %v, want %v", !c.same, c.same)
			}
		})
	}
}
