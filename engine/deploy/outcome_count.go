package deploy

import (
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
)

// asPlanned counts results as a plan counts resources. The delete of a replaced version has a result of its own, but is a part of the
// replacement, so it counts only if it went wrong, or was all that an earlier run had left of that.
func asPlanned(items []ItemResult) map[event.Result]int {
	replaced := map[string]bool{}
	deleted := map[string]bool{}
	for _, it := range items {
		replaced[it.ID] = replaced[it.ID] || it.Action == action.Replace
		deleted[it.ID] = deleted[it.ID] || it.isDeleted()
	}
	counts := map[event.Result]int{}
	for _, it := range items {
		switch {
		case it.isDeleted() && replaced[it.ID]:
		case it.Action == action.Replace && it.Result == event.Unchanged && deleted[it.ID]:
			counts[event.Done]++
		default:
			counts[it.Result]++
		}
	}
	return counts
}

func (r ItemResult) isDeleted() bool { return r.Action == action.Delete && r.Result == event.Done }
