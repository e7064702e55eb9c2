package deploy

import (
	"slices"

	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/plan"
	"reclaim/engine/words"
)

// A result without caveats promises that a new plan of the same inputs shows nothing, and that callers get the new
// values. Whatever a run knows to the contrary is a caveat. A caveat does not change the exit code.

// caveatsAfter returns what a task that has ended with a result leaves to do or to check.
func (t *task) caveatsAfter(result event.Result) []plan.Caveat {
	var messages words.Messages
	if result == event.Done {
		messages = slices.Clone(t.caveats)
	}
	if result.Succeeded() && t.earlierRequest.unknown {
		messages = append(messages, words.OutcomeUnknown.With())
	}
	if result == event.Kept {
		messages = append(messages, t.planned.StageCaveats()...)
	}
	if t.replicated {
		messages = append(messages, words.ReplicasRemain.With())
	}
	return plan.CaveatsOf(t.planned.ID, messages...)
}

// collectCaveats returns the caveats of a run. Those of the plan come first, because they matter most to callers.
func (s *activeRun) collectCaveats(items []ItemResult) (caveats []plan.Caveat) {
	hasChanged := slices.ContainsFunc(items, func(it ItemResult) bool { return it.Result == event.Done || it.Result == event.Kept })
	if s.plan != nil && (hasChanged || s.plan.Any(isLeftByFailedAttempt)) {
		caveats = s.plan.CaveatsAfter(func(id string) bool {
			return slices.ContainsFunc(items, func(it ItemResult) bool { return it.ID == id && it.Sent })
		})
	}
	caveats = append(caveats, s.inputCaveats...)
	for i := range items {
		caveats = append(caveats, items[i].Caveats...)
	}
	return caveats
}

// isLeftByFailedAttempt reports whether an item is unchanged only because an earlier attempt of the release has made its
// edit, which callers do not get.
func isLeftByFailedAttempt(it *plan.Item) bool { return it.Action == action.Noop && it.IsNotLive() }

// countCaveats adds the number of caveats to the summary.
func (o *Outcome) countCaveats() { o.Summary = words.WithCaveats(o.Summary, len(o.Caveats)) }
