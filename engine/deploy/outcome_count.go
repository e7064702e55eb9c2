package deploy

import (
	"slices"

	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/support/lists"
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

// Listed returns the results that get a line, and that a summary counts. A version or a deployment without a row of its own
// is among them only if it has a problem, or is skipped although nothing else explains that.
func Listed(items []ItemResult) []ItemResult {
	isExplained := slices.ContainsFunc(items, func(it ItemResult) bool { return it.Result.NeedsAttention() })
	return lists.Filter(items, func(it ItemResult) bool {
		isSkippedAlone := it.Result == event.Skipped && !isExplained
		return it.PublishesFor == "" || it.Result.NeedsAttention() || isSkippedAlone
	})
}

func (r ItemResult) isDeleted() bool { return r.Action == action.Delete && r.Result == event.Done }
