package release

import (
	"reclaim/engine/model/record"
	"reclaim/engine/support/lists"
)

// A release adds an index to a table in the stack data. A hotfix of the function Worker in the stack api then queries
// that index. The history of data does not show the hotfix, so this file looks for it in the other stacks (S98).

// A HotfixedResource is a resource whose live state is that of a hotfix.
type HotfixedResource struct {
	Record *record.Record
	Hotfix *record.Run
}

// HotfixesUsing returns the resources of other stacks whose last writer is a hotfix that came after the run released, and
// that has read the name or the ARN of a table in that run's stack.
func HotfixesUsing(v record.View, released *record.Run, table string) (found []HotfixedResource, _ error) {
	stacks, err := v.Stacks()
	if err != nil {
		return nil, err
	}
	isNeighbour := func(s record.StackID) bool {
		return s != released.Stack && s.Scope.Account == released.Stack.Scope.Account
	}
	counts := func(run *record.Run) bool {
		return isFinishedHotfix(run) && run.CommandID() != released.CommandID() && hasReadTable(run, released.Stack.Scope, table)
	}
	for _, stack := range lists.Filter(stacks, isNeighbour) {
		runs, err := v.Runs(stack)
		if err != nil {
			return nil, err
		}
		since := lists.Filter(runs, func(run record.Run) bool { return run.Began.After(released.Began) })
		if len(lists.Where(since, counts)) == 0 {
			continue
		}
		writes, err := ReadWritesByRun(v, stack, runIDs(since)...)
		if err != nil {
			return nil, err
		}
		records, err := record.UsableRecords(v, stack)
		if err != nil {
			return nil, err
		}
		for _, r := range lists.Where(records, (*record.Record).Current) {
			if writer := writerInEffect(since, writes, r.ID); writer != nil && counts(writer) {
				found = append(found, HotfixedResource{Record: r, Hotfix: writer})
			}
		}
	}
	return found, nil
}

// writerInEffect returns the last of some runs that has written a resource, and whose write no rollback has undone, or nil.
func writerInEffect(runs []record.Run, writes map[string]Writes, id string) *record.Run {
	writer := newestMatch(runs, func(run *record.Run) bool { return writes[run.ID].Sent(id) })
	if writer == nil || writer.Of == "" {
		return writer
	}
	restored, isLayered := writer.Basis.Layers[id]
	if !isLayered {
		restored = writer.Basis.AsOf
	}
	earlier := runs[:indexOf(runs, writer.ID)]
	return writerInEffect(earlier[:indexOf(earlier, restored)+1], writes, id)
}
