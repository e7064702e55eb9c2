package describe

import (
	"fmt"

	"reclaim/engine/model/event"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// Destroyed counts what a destroy has done: "43 resources deleted, 7 retained". It counts by the results, because AWS may
// keep what the plan deletes, such as an unconfirmed subscription. It returns "" if no resource stays, because the plain
// count is true then. planned is the number of resources in the destroy's plans.
func Destroyed(results []event.Result, planned int) string {
	done := lists.Filter(results, event.Result.Succeeded)
	deleted := len(lists.Without(done, event.Kept))
	if deleted == len(done) {
		return ""
	}
	text := fmt.Sprintf("%s deleted, %d retained", words.Count(deleted, "resource"), len(done)-deleted)
	if left := planned - len(done); left > 0 {
		text += fmt.Sprintf(", %d left", left)
	}
	return text
}
