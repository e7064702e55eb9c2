package plan

import (
	"reflect"
	"testing"
	"time"

	"reclaim/engine/diff"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/support/invariant"
)

// sharingView gives every reader the same decoded plan.
type sharingView struct {
	record.View
	shared *Plan
}

func (sharingView) Plan(string) ([]byte, bool, error) { return nil, true, nil }

func (v sharingView) DecodePlan([]byte, record.PlanDecoder) (any, error) { return v.shared, nil }

func TestAReaderMayChangeEveryPartOfALoadedPlan(t *testing.T) {
	stored := func() *Plan {
		return &Plan{Verb: VerbRollback, MadeAt: time.Unix(1, 0), Items: []Item{{
			ID:         "Jobs",
			Fields:     []diff.Field{{Path: "Timeout", Desired: value.Of([]string{"30"})}},
			Desired:    value.Map{"Timeout": value.Of(30)},
			Overwrites: &Overwrite{},
		}}}
	}
	v := sharingView{shared: stored()}
	p := invariant.Must(Load(v, "f"))
	if p.Items[0].Overwrites == v.shared.Items[0].Overwrites {
		t.Error("the copy points into the shared plan")
	}
	p.Verb = VerbDeploy
	p.Items[0].ID = "Other"
	p.Items[0].Fields[0].Path = "Delay"
	delete(p.Items[0].Desired, "Timeout")
	if next := invariant.Must(LoadUsable(v, "f")); !reflect.DeepEqual(next, stored()) {
		t.Errorf("the next reader gets %+v", next)
	}
}
