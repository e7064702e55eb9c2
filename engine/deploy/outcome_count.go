package deploy

import (
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
)

// asPlanned counts results as a plan counts resources. The delete of a replaced version has a result of its own, but is a part of the
// replacement, so it counts only if it went wrong.
func asPlanned(items []ItemResult) map[event.Result]int {
	replaced := map[string]bool{}
	for _, it := range items {
		if it.Action == action.Replace {
			replaced[it.ID] = true
		}
	}
	counts := map[event.Result]int{}
	for _, it := range items {
		cleanedUp := it.Action == action.Delete && it.Result == event.Done && replaced[it.ID]
		if !cleanedUp {
			counts[it.Result]++
		}
	}
	return counts
}
