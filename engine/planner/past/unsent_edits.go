package past

import (
	"slices"

	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/release"
	"reclaim/engine/support/lists"
)

// This file keeps an automatic rollback from undoing a change that the failed deploy never sent (S24). For example,
// somebody raises a function's timeout to 60 in the console, and copies 60 into the template. AWS already has the
// value, so the deploy only updates the record, and then fails elsewhere. Its rollback reverts only the record too, and
// AWS keeps the hotfix. Start at onlyRecorded.

// startedItem is a planned item that its run has worked on.
type startedItem struct {
	*plan.Item
	madeCalls bool
}

// StartedItems are the items that the undone runs have worked on, by physical ID, since a move changes the logical ID.
type StartedItems map[string][]startedItem

// StartedItems returns the items that the runs started, according to their writes. It returns none if a plan is pruned
// or damaged, because that plan's run may have sent anything.
func (plans Plans) StartedItems(writes map[string]release.Writes) StartedItems {
	if slices.ContainsFunc(plans, Plan.IsLost) {
		return nil
	}
	started := StartedItems{}
	for _, u := range plans {
		started.add(u.Stored, writes[u.run.ID])
	}
	return started
}

func (started StartedItems) add(p *plan.Plan, writes release.Writes) {
	for _, it := range lists.Where(p.Items, func(it *plan.Item) bool { return writes.Touched(it.ID) }) {
		madeCalls := writes.Called(it.ID) || writes.WasRefused(it.ID)
		started[it.ExistingID()] = append(started[it.ExistingID()], startedItem{Item: it, madeCalls: madeCalls})
	}
}

// OnlyRecorded reports whether the undone runs wrote an edit of the property at path to the record, and none of them
// can have sent that edit to AWS.
func (started StartedItems) OnlyRecorded(r *record.Record, path value.Path) (recorded bool) {
	wasAlreadySo := func(f diff.Field) bool { return f.Verdict == diff.Match && !value.Equal(f.Desired, f.Recorded) }
	for _, it := range lists.Filter(started[r.Physical], func(it startedItem) bool { return it.Type == r.Type }) {
		fields := lists.Filter(it.Fields, func(f diff.Field) bool { return f.Path.Overlaps(path) })
		if it.Action != action.Update || slices.ContainsFunc(fields, diff.Field.Changes) {
			return false
		}
		// A call can carry more than its plan showed, if AWS has unexpectedly replaced a dependency.
		recorded = recorded || !it.madeCalls || slices.ContainsFunc(fields, wasAlreadySo)
	}
	return recorded
}
