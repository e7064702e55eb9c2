package describe

import (
	"strings"

	"reclaim/engine/plan"
	"reclaim/engine/words"
)

// Calls lists an item's calls to AWS, and their routine side effects.
// Where they depend on a value that is not known yet, the plan has "later PROPERTY" in their place.
func Calls(it *plan.Item) string {
	var calls []string
	for _, call := range it.ExpectedCalls() {
		switch property, later := strings.CutPrefix(call, "later "); {
		case later && len(calls) == 0:
			call = "calls to set its " + property
		case later:
			call = "then calls to set its " + property
		}
		calls = append(calls, call)
	}
	if len(calls) == 0 && len(it.Calls) > 0 {
		calls = []string{"none, as long as the rule is shared"}
	}
	parts := []string{strings.Join(calls, ", ")}
	for _, e := range it.SideEffects {
		if e.Kind == plan.SentAsRoutine {
			parts = append(parts, e.Message().Row())
		}
	}
	return words.Join("; ", parts...)
}
