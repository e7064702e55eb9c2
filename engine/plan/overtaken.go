package plan

import (
	"slices"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/verdict"
)

// A run decides again about each item that has a change. This file finds what else may have happened to the stack's
// records since the plan was made (S17).

// Rewritten returns the logical IDs that the plan found unchanged, and whose records have been written or dropped since.
// stackID is the stack's present ID, or "". If it is another one, all such IDs count, because revisions start again
// after a destroy.
func (p *Plan) Rewritten(records []record.Record, stackID string) (ids []string) {
	isOtherStack := stackID != "" && p.Basis.StackID != "" && stackID != p.Basis.StackID
	revisions := make(map[record.Ref]uint64, len(records))
	for i := range records {
		revisions[records[i].Ref()] = records[i].Rev
	}
	for i := range p.Items {
		it := &p.Items[i]
		isUnchanged := it.Action == action.Noop && !it.Removal
		if isUnchanged && (isOtherStack || revisions[it.Ref()] != it.Rev) {
			ids = append(ids, it.ID)
		}
	}
	return ids
}

// Unplanned returns the logical IDs of the records that have no item in the plan of a whole stack. It leaves out the IDs
// that the run decides about again, and those in plannedAgain.
func (p *Plan) Unplanned(records []record.Record, plannedAgain []string) (ids []string) {
	// A rollback leaves some resources alone on purpose, as does an --as-of plan that cannot reverse a move.
	omitsSome := p.Verb == VerbRollback || p.Any(func(it *Item) bool { return it.Reason == verdict.NotRolledBack })
	if omitsSome || len(p.Removes) > 0 {
		return nil
	}
	planned := make(map[record.Ref]bool, len(p.Items))
	decidedAgain := map[string]bool{}
	for i := range p.Items {
		it := &p.Items[i]
		planned[record.Ref{ID: it.ID, Gen: p.GenerationNow(it, records)}] = true
		if !it.Removal && it.Action != action.Noop {
			decidedAgain[it.ID] = true
		}
	}
	for i := range records {
		r := &records[i]
		if !planned[r.Ref()] && !decidedAgain[r.ID] && !slices.Contains(plannedAgain, r.ID) {
			ids = append(ids, r.ID)
		}
	}
	return slices.Compact(ids)
}

// GenerationNow returns the generation that an item applies to. That is the planned one, unless the item retains an
// object that another run has retained too, and that a rollback has then taken back as a new generation (S73).
func (p *Plan) GenerationNow(it *Item, records []record.Record) int {
	leavesStack := it.Removal && it.Action == action.Retain && p.Verb != VerbRollback && len(p.Removes) == 0
	if !leavesStack || it.Physical == "" {
		return it.Gen
	}
	gen := it.Gen
	for i := range records {
		r := &records[i]
		if r.Ref() == it.Ref() {
			return it.Gen
		}
		if r.ID == it.ID && r.Type == it.Type && r.Physical == it.Physical {
			gen = r.Gen
		}
	}
	hasOtherItem := func(other *Item) bool { return other.ID == it.ID && (!other.Removal || other.Gen == gen) }
	if gen == it.Gen || p.Any(hasOtherItem) {
		return it.Gen
	}
	return gen
}
