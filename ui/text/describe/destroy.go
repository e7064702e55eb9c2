package describe

import (
	"fmt"
	"slices"

	"reclaim/engine/model/action"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// Destroyed counts what a destroy has done: "43 resources deleted, 7 retained". It returns "" if no resource was retained,
// because the plain count is true then. planned is the number of resources in the destroy's plans.
func Destroyed(done []*plan.Item, planned int) string {
	retained := len(lists.Filter(done, func(it *plan.Item) bool { return isRetained(it, done) }))
	if retained == 0 {
		return ""
	}
	text := fmt.Sprintf("%s deleted, %d retained", words.Count(len(done)-retained, "resource"), retained)
	if left := planned - len(done); left > 0 {
		text += fmt.Sprintf(", %d left", left)
	}
	return text
}

// isRetained reports whether an item's resource still exists after the done items. A retained version is deleted only
// together with its function, which the user may have left out.
func isRetained(it *plan.Item, done []*plan.Item) bool {
	if !it.IsRetainedUntilParentGoes() {
		return it.Action == action.Retain
	}
	deletesParent := func(other *plan.Item) bool {
		return other.Action != action.Retain && slices.Contains(other.DependsOn, it.ID) // A removal lists its dependents.
	}
	return !slices.ContainsFunc(done, deletesParent)
}
