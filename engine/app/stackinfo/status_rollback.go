package stackinfo

import (
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/planner"
	"reclaim/engine/release"
	"reclaim/engine/support/command"
	"reclaim/engine/support/optional"
	"reclaim/engine/words"
)

// The rollbacks that a status suggests. A status makes no plan, so it takes their approvals from what the store has.

// missedRollback returns the commands that undo a failed deploy whose automatic rollback did not run. If the stack's earlier SSM
// values name revisions that other stacks have deleted, the rollbacks of those stacks come first.
func (si *Reader) missedRollback(v record.View, stack record.StackID, runs []record.Execution) (advice command.Suggestions) {
	failed := release.MissedRollback(v, runs)
	if failed == nil || !release.MayRollBack(v, stack, runs, failed.ID) {
		return nil
	}
	target := record.CompleteBefore(runs, slices.IndexFunc(runs, func(e record.Execution) bool { return e.ID == failed.ID }))
	if target < 0 || runs[target].Basis.Source == "" {
		return nil
	}
	writers, canReturn := planner.WritersAhead(v, si.Types.Lookup, stack, runs[target].Basis)
	if !canReturn {
		return nil
	}
	for _, run := range append(writers, failed) {
		back := Undoing(run.ID).Suggest()
		back.Approvals = plan.RevisionsFlag
		advice.Add(Remarked(back, words.ReleaseStaysIn, run.Stack.Name))
	}
	return advice
}

// restOfRollback returns the items of a rollback's plan that the records do not show as finished.
func restOfRollback(v record.View, p *plan.Plan) *plan.Plan {
	generations := map[string][]record.Record{}
	for _, r := range optional.Value(record.UsableRecords(v, p.Stack)) {
		generations[r.ID] = append(generations[r.ID], r)
	}
	return p.Filter(func(it *plan.Item) bool { return isUnfinished(it, generations[it.ID]) })
}

// isUnfinished reports whether the records of an item's resource show that the item has work left. A removal has work left while its
// record exists. Any other item has, until its generation was written, is complete, and has no predecessor left to delete.
func isUnfinished(it *plan.Item, records []record.Record) bool {
	i := slices.IndexFunc(records, func(r record.Record) bool { return r.Gen == it.Gen })
	if it.Removal {
		return i >= 0
	}
	isWritten := i >= 0 && records[i].Rev != it.Rev && records[i].Status == record.Created
	keepsOld := it.Old != "" && slices.ContainsFunc(records, func(r record.Record) bool { return r.Gen != it.Gen && r.Physical == it.Old })
	return !isWritten || keepsOld
}
