package describe

import (
	"slices"
	"strings"

	"reclaim/engine/diff"
	"reclaim/engine/model/action"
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
	if pending := unknownProperties(it); len(calls) > 0 && len(pending) > 0 {
		calls = append(calls, "and any calls to set its "+strings.Join(pending, " and "))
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

// unknownProperties returns the properties that an update may write although its planned calls leave them out, because
// their values are known only during the deploy.
func unknownProperties(it *plan.Item) (properties []string) {
	if it.Action != action.Update {
		return nil
	}
	for _, f := range it.Fields {
		property := f.Path.Top()
		isListed := slices.Contains(properties, property) || slices.Contains(it.Calls, "later "+property)
		if f.Verdict == diff.Unknown && !f.Immutable && !isListed {
			properties = append(properties, property)
		}
	}
	return properties
}
