package release

import (
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// A release drops the index byUser in the stack data, and the code that queries it in the stack api. The rollback of api's
// run alone would bring that code back without its index, and every query would fail (S98). Nothing tells which code queries
// an index, so this file refuses such a rollback in any stack.

// CheckNoIndexDropped refuses the rollback of a run in some stacks, the run's own first, if its release has removed an index
// that another stack still lacks.
func CheckNoIndexDropped(v record.View, flags command.Flags, stacks []record.StackID, run string) error {
	l, err := readDeployLog(v, stacks[0])
	if err != nil || l.attemptOf[run] == nil {
		return err
	}
	last := l.newestSuccessor(l.attemptOf[run])
	attempts := l.releaseOf(last)
	isOther := func(stack record.StackID) bool {
		return stack.Scope == stacks[0].Scope && !slices.Contains(stacks, stack)
	}
	for _, stack := range lists.Filter(stacksOf(attempts), isOther) {
		part := l.partOf(attempts, stack)
		if part == nil {
			continue
		}
		history, err := readParameterHistory(v, part)
		if err != nil {
			return err
		}
		for i, p := range history.plans {
			index := lackingIndex(p, history.records)
			if index == "" || !slices.Contains(attempts, l.attemptOf[part.since[i].ID]) {
				continue
			}
			named := last.runs[max(0, slices.IndexFunc(last.runs, func(other *record.Run) bool { return other.ID == run }))]
			return words.ReleaseDroppedIndex.With(index, stack.Name, rollbackLine(flags, named)).AsRefusal()
		}
	}
	return nil
}

// lackingIndex names an index that a plan has dropped, and that its table's record still lacks, or returns "".
func lackingIndex(p *plan.Plan, records []record.Record) string {
	for _, it := range lists.Where(p.Items, (*plan.Item).DropsIndex) {
		_, dropped := it.IndexEdits()
		for _, table := range lists.Where(records, func(r *record.Record) bool { return r.Current() && r.Physical == it.Physical && r.Type == it.Type }) {
			present := resource.IndexNames(table.Params[resource.IndexesParam])
			if i := slices.IndexFunc(dropped, func(name string) bool { return !slices.Contains(present, name) }); i >= 0 {
				return dropped[i]
			}
		}
	}
	return ""
}
