package plan

import (
	"slices"
	"sync"

	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
)

// A run notices most competing edits when it reads AWS, but AWS returns neither code nor secrets. This file finds such
// edits in the records, so that an older plan does not overwrite the work of a newer one (S17).

// EditedByNewer returns the logical IDs for which the plan would overwrite a value that a newer plan has deployed.
// runs are the stack's runs, oldest first.
//
// An older plan that ran later is no rival, because the plan of a second merge includes the first merge. Neither is a
// deploy that was rolled back.
func (p *Plan) EditedByNewer(v record.View, records []record.Record, runs []record.Run) (ids []string, _ error) {
	readNewer := sync.OnceValues(func() ([]*Plan, error) { return p.newerPlans(v, runs) })
	edits := map[string]*Item{}
	for _, it := range lists.Where(p.Items, (*Item).editsExisting) {
		edits[it.ID] = it
	}
	for _, r := range lists.Where(records, func(r *record.Record) bool { return r.Current() && edits[r.ID] != nil }) {
		contested := lists.Filter(edits[r.ID].Fields, func(f diff.Field) bool { return hasThirdValue(r, f) })
		if len(contested) == 0 {
			continue
		}
		newer, err := readNewer()
		if err != nil {
			return nil, err
		}
		if slices.ContainsFunc(contested, func(f diff.Field) bool { return leftChanged(newer, r, f.Path) }) {
			ids = append(ids, r.ID)
		}
	}
	return ids, nil
}

func (i *Item) editsExisting() bool { return i.Action == action.Update || i.Action == action.Replace }

// hasThirdValue reports whether a record has neither the value that a changed field was planned from, nor the wanted one.
func hasThirdValue(r *record.Record, f diff.Field) bool {
	present := value.OfMap(r.Params).At(f.Path)
	isKnownEdit := f.Changes() && !f.Desired.HasUnknown()
	return isKnownEdit && !sameJSON(present, f.Recorded) && !sameJSON(present, f.Desired)
}

// newerPlans returns the plans that were made after p and have run, in the order of their runs. It has nil for a later
// run whose plan the store no longer has.
func (p *Plan) newerPlans(v record.View, runs []record.Run) (newer []*Plan, _ error) {
	for _, run := range lists.Where(runs, func(run *record.Run) bool { return run.Plan != "" && run.Began.After(p.MadeAt) }) {
		other, err := LoadUsable(v, run.Plan)
		if err != nil {
			return nil, err
		}
		if other == nil || other.MadeAt.After(p.MadeAt) {
			newer = append(newer, other)
		}
	}
	return newer, nil
}

// leftChanged reports whether some plans have edited a property, and the record does not have the value from before the
// first of those edits. A missing plan is assumed to have done so.
func leftChanged(plans []*Plan, r *record.Record, path value.Path) bool {
	for _, p := range plans {
		if p == nil {
			return true
		}
		it := p.Item(r.ID, 0)
		if it == nil || !it.CanRun() {
			continue
		}
		edited := lists.Filter(it.Fields, func(f diff.Field) bool { return f.Changes() && f.Path.Overlaps(path) })
		if len(edited) > 0 || it.Action == action.Create {
			differs := func(f diff.Field) bool { return !sameJSON(value.OfMap(r.Params).At(f.Path), f.Recorded) }
			return it.Action == action.Create || slices.ContainsFunc(edited, differs)
		}
	}
	return false
}
