package plan

import (
	"testing"

	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/words"
)

func planOfFormat7() *Plan {
	deployment := Item{ID: "Release", Action: action.Replace, Fields: []diff.Field{{Path: "Description", Code: words.FieldKept}}}
	deployment.Explain(words.DeletesOnlyDeployment.With())
	p := &Plan{Schema: 7, Items: []Item{deployment}}
	p.Note(words.IsThrowaway.With("pr-7"))
	return p
}

// A deploy copies a plan's file into the store, and a later rollback reads that copy.
func TestAnEarlierPlanGetsItsDecisionsAndCanBeSavedAgain(t *testing.T) {
	opened := saveAndOpen(t, planOfFormat7())
	fingerprint := opened.Fingerprint
	for _, p := range []*Plan{opened, saveAndOpen(t, opened)} {
		it := &p.Items[0]
		if !p.IsThrowaway || !it.Marks.Publishes || !it.Fields[0].IsKept() {
			t.Errorf("a decision is missing: %+v", p)
		}
		if p.Fingerprint != fingerprint {
			t.Error("the decisions changed the fingerprint")
		}
	}
}

func TestAnEarlierPlanCannotBeGivenDecisionsThatItsFingerprintLacks(t *testing.T) {
	edited := planOfFormat7()
	edited.EndsTrial = true
	edited.Items[0].Marks.Recreates = true
	if p := saveAndOpen(t, edited); p.EndsTrial || p.Items[0].Marks.Recreates {
		t.Errorf("the added decisions count: %+v", p)
	}
}
