package describe

import (
	"fmt"

	"reclaim/engine/model/action"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// Destroyed counts what a destroy has done: "43 resources deleted, 7 retained". It returns "" if no resource was retained,
// because the plain count is true then. planned is the number of resources in the destroy's plans.
func Destroyed(done []*plan.Item, planned int) string {
	retained := len(lists.Filter(done, func(it *plan.Item) bool { return it.Action == action.Retain }))
	if retained == 0 {
		return ""
	}
	text := fmt.Sprintf("%s deleted, %d retained", words.Count(len(done)-retained, "resource"), retained)
	if left := planned - len(done); left > 0 {
		text += fmt.Sprintf(", %d left", left)
	}
	return text
}
