package describe

import (
	"testing"

	"reclaim/engine/model/action"
	"reclaim/engine/plan"
	"reclaim/engine/words"
)

func TestTheRowOfARevisionListsTheDriftThatItCopies(t *testing.T) {
	copies := words.KeptIsPublished.With("Api", "Handler")
	again := words.RollbackRecreates.With()
	for want, it := range map[string]plan.Item{
		"copies drift: Handler":                               {Action: action.Create, Why: words.Messages{copies}},
		"published again, copies drift: Handler":              {Action: action.Create, Why: words.Messages{again, copies}},
		"replaces it: published again, copies drift: Handler": {Action: action.Replace, Why: words.Messages{again, copies}},
	} {
		if got := ownRow(&it, "", new(plan.Plan).Names()); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
