package plan

import (
	"slices"
	"testing"
	"time"

	"reclaim/engine/model/action"
)

func TestTheFingerprintCoversEverythingButTimes(t *testing.T) {
	base := secretPlan(t)
	for why, c := range map[string]struct {
		change func(*Plan)
		same   bool
	}{
		"the plan's time":          {func(p *Plan) { p.MadeAt = now.Add(time.Hour) }, true},
		"a read's time":            {func(p *Plan) { p.Items[1].ReadAt = now.Add(time.Hour) }, true},
		"advice on approvals":      {func(p *Plan) { p.Items[0].MayNeed = []Grant{GrantReplace} }, true},
		"the old type's name":      {func(p *Plan) { p.Items[0].OldType = "Old" }, true},
		"an asset":                 {func(p *Plan) { p.Template.Assets = map[string]string{"code": "00"} }, false},
		"the stack":                {func(p *Plan) { p.Stack.Name = "other" }, false},
		"the account":              {func(p *Plan) { p.Stack.Scope.Account = "999999999999" }, false},
		"the store":                {func(p *Plan) { p.StoreID = "store-9" }, false},
		"the verb":                 {func(p *Plan) { p.Verb = VerbDestroy }, false},
		"the template":             {func(p *Plan) { p.Template.SHA256 = "00" }, false},
		"a parameter":              {func(p *Plan) { p.Template.Parameters = nil }, false},
		"an action":                {func(p *Plan) { p.Items[0].Action = action.Delete }, false},
		"an item's approvals":      {func(p *Plan) { p.Items[0].Needs = nil }, false},
		"facts of an observation":  {func(p *Plan) { p.Items[1].Facts = "00" }, false},
		"the revision of a record": {func(p *Plan) { p.Items[1].Rev++ }, false},
		"one item less":            {func(p *Plan) { p.Items = p.Items[:1] }, false},
		"the order of items":       {func(p *Plan) { p.Items[0], p.Items[1] = p.Items[1], p.Items[0] }, false},
	} {
		t.Run(why, func(t *testing.T) {
			p, err := Decode(encode(t, base))
			if err != nil {
				t.Fatal(err)
			}
			c.change(p)
			sum, err := fingerprint(p)
			if err != nil {
				t.Fatal(err)
			}
			if (sum == base.Fingerprint) != c.same {
				t.Errorf("the fingerprint is the same: %v, want %v", !c.same, c.same)
			}
		})
	}
}

// Items are hashed in parts: each part counts, and so does their order.
func TestTheFingerprintCoversEveryItemOfALongPlan(t *testing.T) {
	p := secretPlan(t)
	one := p.Items[0]
	p.Items = nil
	for i := range 2*chunkSize + 1 {
		it := one
		it.Gen = i + 1
		p.Items = append(p.Items, it)
	}
	seen := map[string]string{}
	for why, change := range map[string]func(){
		"unchanged":                func() {},
		"the first item":           func() { p.Items[0].Rev++ },
		"one in the middle":        func() { p.Items[chunkSize].Rev++ },
		"the last one":             func() { p.Items[2*chunkSize].Rev++ },
		"the last one is missing":  func() { p.Items = p.Items[:2*chunkSize] },
		"two parts change places":  func() { p.Items = append(p.Items[chunkSize:2*chunkSize:2*chunkSize], p.Items[:chunkSize]...) },
		"the last part is missing": func() { p.Items = p.Items[:chunkSize] },
	} {
		all := slices.Clone(p.Items)
		change()
		sum, err := fingerprint(p)
		if err != nil {
			t.Fatal(err)
		}
		if other, twice := seen[sum]; twice {
			t.Errorf("%q and %q have the same fingerprint", why, other)
		}
		seen[sum], p.Items = why, all
	}
}
