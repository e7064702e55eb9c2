package describe

import (
	"reclaim/engine/plan"
	"reclaim/engine/words"
)

// sideEffects are the changes beside an item's resource that its row and its reasons name. Calls has the routine ones.
func sideEffects(it *plan.Item) (messages words.Messages) {
	for _, e := range it.SideEffects {
		if e.Kind != plan.SentAsRoutine {
			messages = append(messages, e.Message())
		}
	}
	return messages
}

// reachesFurther reports whether an item does more than its edits say, so that no fold may hide it.
func reachesFurther(it *plan.Item) bool {
	return len(it.Then) > 0 || len(sideEffects(it)) > 0 || it.Why.Has(words.CutsTraffic) || it.Why.Has(words.LosesPosition)
}
