package plan

import (
	"testing"

	"reclaim/engine/model/record"
	"reclaim/engine/support/invariant"
)

// sharingView gives every reader the same decoded plan.
type sharingView struct {
	record.View
	shared *Plan
}

func (sharingView) Plan(string) ([]byte, bool, error) { return nil, true, nil }

func (v sharingView) DecodePlan([]byte, record.PlanDecoder) (any, error) { return v.shared, nil }

func TestAReaderMaySetTheMembersOfALoadedPlanAndOfItsItems(t *testing.T) {
	v := sharingView{shared: &Plan{Verb: VerbRollback, Items: []Item{{ID: "Jobs"}}}}
	p := invariant.Must(Load(v, "f"))
	p.Verb = VerbDeploy
	p.Items[0].ID = "Other"
	if next := invariant.Must(LoadUsable(v, "f")); next.Verb != VerbRollback || next.Items[0].ID != "Jobs" {
		t.Errorf("the next reader gets a %s of %s", next.Verb, next.Items[0].ID)
	}
}
