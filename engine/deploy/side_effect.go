package deploy

import (
	"slices"

	"reclaim/engine/model/event"
	"reclaim/engine/plan"
	"reclaim/engine/words"
)

// permitSideEffects ends a task that would change something beside its resource although its plan has shown nothing of the kind (S17).
// A task without a plan only finishes what an earlier one has shown.
func (t *task) permitSideEffects(it *plan.Item) ending {
	if t.unplanned() || slices.ContainsFunc(t.planned.SideEffects, plan.SideEffect.Happens) {
		return proceed
	}
	for _, e := range it.SideEffects {
		if e.Kind == plan.Sent {
			return ends(event.Stale, words.SideEffectUnplanned.With(e.Text))
		}
	}
	return proceed
}

// reportWhatRemains warns once of what the task leaves as it is, and adds that to its result. Nobody reads an automatic rollback's plan.
func (t *task) reportWhatRemains(it *plan.Item) {
	for _, e := range it.SideEffects {
		note := e.Fact().String()
		if !e.Happens() && !slices.Contains(t.leftBehind, note) {
			t.leftBehind = append(t.leftBehind, note)
			t.warn(e.Fact())
		}
	}
}
