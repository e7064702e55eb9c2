package deploy

import (
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
)

// asPlanned counts results in the same way that a plan counts resources. The delete of a replaced generation has its
// own result, but is part of the replacement. It is therefore counted only if it did not succeed, or if it was all that
// an earlier run had left of the replacement.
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
