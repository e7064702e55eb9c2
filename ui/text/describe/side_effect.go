package describe

import (
	"reclaim/engine/plan"
	"reclaim/engine/words"
)

// sideEffects are the changes beside an item's resource that its row and its reasons name. Calls has the routine ones.
func sideEffects(it *plan.Item) (facts words.Facts) {
	for _, e := range it.SideEffects {
		if e.Kind != plan.SentAsRoutine {
			facts = append(facts, e.Fact())
		}
	}
	return facts
}
