package plan

import (
	"testing"
	"time"

	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
)

// viewOfPlan is a store that has one plan.
type viewOfPlan struct {
	record.View
	saved []byte
}

func (v viewOfPlan) Plan(string) ([]byte, bool, error) { return v.saved, true, nil }

func (viewOfPlan) DecodePlan(stored []byte, decode record.PlanDecoder) (any, error) {
	return decode(stored)
}

// S17: a plan was made while the function had the code v1. A newer plan has run since.
func TestAnOlderPlanIsOvertakenOnlyByAnotherEditOfWhatItWrites(t *testing.T) {
	writing := func(v diff.Verdict, code value.Value) itemOption {
		return func(it *Item) {
			it.Fields = []diff.Field{{Path: "Code", Verdict: v, Recorded: value.Of("v1"), Desired: code}}
		}
	}
	toV2 := updateOf("Api", writing(diff.Changed, value.Of("v2")))
	toV3 := updateOf("Api", writing(diff.Changed, value.Of("v3")))
	for name, c := range map[string]struct {
		older, newer Item
		deployed     string
		want         bool
	}{
		"the newer plan has deployed other code": {toV2, toV3, "v3", true},
		"it has created the function again":      {toV2, createOf("Api"), "v3", true},
		"it has deployed the same code":          {toV2, toV2, "v2", false},
		"it was rolled back":                     {toV2, toV3, "v1", false},
		"its edit was blocked": {
			toV2, itemOf("Api", action.Blocked, writing(diff.Changed, value.Of("v4"))), "v3", false},
		"it has edited another property":           {toV2, updateOf("Api"), "v3", false},
		"it has no such resource":                  {toV2, updateOf("Cart"), "v3", false},
		"the older plan does not write the code":   {updateOf("Api", writing(diff.Match, value.Of("v1"))), toV3, "v3", false},
		"the older plan's run computes that value": {updateOf("Api", writing(diff.Unknown, value.Wait("Build.Key"))), toV3, "v3", false},
	} {
		older := &Plan{Verb: VerbDeploy, MadeAt: time.Unix(10, 0), Items: []Item{c.older}}
		newer := entryWith(t, "shop", c.newer).Plan
		newer.MadeAt = time.Unix(20, 0)
		runs := []record.Run{{Plan: newer.Fingerprint, Began: time.Unix(30, 0)}}
		records := []record.Record{{ID: "Api", Gen: 1, Status: record.Created, Params: value.Map{"Code": value.Of(c.deployed)}}}
		ids, err := older.EditedByNewer(viewOfPlan{saved: encode(t, newer)}, records, runs)
		if err != nil {
			t.Fatal(err)
		}
		if isOvertaken := len(ids) > 0; isOvertaken != c.want {
			t.Errorf("%s: %q are overtaken", name, ids)
		}
	}
}
