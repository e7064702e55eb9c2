package planner

import (
	"cmp"
	"slices"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// PartialRollback is a rollback of which some steps may not run.
type PartialRollback struct {
	Items   []plan.Item
	Records *state.Stack
	Undone  []string // the runs whose objects count as new
	Runs    func(*plan.Item) bool
	// RecordID returns an item's ID in Records. It may be nil if Records has the plan's moves.
	RecordID func(*plan.Item) string
}

// Stripping returns the steps that would take something from a new object which stays in use, each with its anchor's ID.
// A security group that stays without its rules, or a route table without its routes, works as in neither release (S24).
func (b PartialRollback) Stripping() map[*plan.Item]string {
	steps := b.steps()
	stripping := map[*plan.Item]string{}
	for _, object := range steps.leftInUse() {
		for _, user := range b.Records.Users(object.Ref) {
			for _, it := range steps.undoing(user, object.Ref) {
				stripping[it] = object.anchor
			}
		}
	}
	return stripping
}

// keepWhole blocks the deletes that would strip a new object, if the plan already shows that this object stays in use.
func (m *maker) keepWhole(items []plan.Item, undone ...string) {
	back := PartialRollback{Items: items, Records: m.state, Undone: undone, Runs: (*plan.Item).CanRun}
	for it, object := range back.Stripping() {
		if it.Removal {
			it.Block(verdict.DependencyBlocked, words.BackStaysWith.With(object))
		}
	}
	blockDependents(items)
}

// backSteps are the items of a rollback, under the IDs that their records have.
type backSteps struct {
	PartialRollback
	changes  map[string]*plan.Item
	removals map[record.Ref]*plan.Item
	runs     map[*plan.Item]bool
}

func (b PartialRollback) steps() *backSteps {
	s := &backSteps{PartialRollback: b, changes: map[string]*plan.Item{}, removals: map[record.Ref]*plan.Item{}, runs: map[*plan.Item]bool{}}
	for i := range b.Items {
		it := &b.Items[i]
		ref := it.Ref()
		if b.RecordID != nil {
			ref.ID = b.RecordID(it)
		}
		s.runs[it] = b.Runs(it)
		if it.Removal {
			s.removals[ref] = it
		} else {
			s.changes[ref.ID] = it
		}
	}
	return s
}

// onlyOrders reports whether a dependent merely waited for a new object, and uses nothing of it.
func (s *backSteps) onlyOrders(dependent, object record.Ref) bool {
	removal := s.removals[object]
	return removal != nil && slices.Contains(removal.OnlyOrders, dependent)
}

// keptObject is a new object that a rollback leaves. Its anchor is the first new object on the way from a resource that does not go back.
// Reasons name the anchor, since a group and its rule would otherwise each be said to stay for the other.
type keptObject struct {
	record.Ref
	anchor string
}

// leftInUse returns the undone runs' objects that serve a resource which does not go back. What such an object depends on serves it,
// and so may what depends on it: a route table needs its route, and that its gateway.
func (s *backSteps) leftInUse() (objects []keptObject) {
	seen := map[record.Ref]bool{}
	var visit func(ref record.Ref, anchor string)
	visit = func(ref record.Ref, anchor string) {
		if seen[ref] {
			return
		}
		seen[ref] = true
		linked := lists.Filter(s.Records.Generation(ref).DependsOn, func(d record.Ref) bool { return !s.onlyOrders(ref, d) })
		if s.created(ref) {
			anchor = cmp.Or(anchor, ref.ID)
			objects = append(objects, keptObject{Ref: ref, anchor: anchor})
			linked = append(linked, s.Records.Users(ref)...)
		}
		for _, next := range lists.Filter(linked, s.created) {
			visit(next, anchor)
		}
	}
	for _, r := range s.Records.Records() {
		if s.staysInService(&r) {
			visit(r.Ref(), "")
		}
	}
	return objects
}

// staysInService reports whether a record is of a resource that was there before the undone runs, and stays as they left it.
func (s *backSteps) staysInService(r *record.Record) bool {
	if r.Refused() || !s.Records.IsCurrent(r.Ref()) {
		return false
	}
	if change := s.changes[r.ID]; change != nil {
		return change.Action != action.Noop && !s.runs[change]
	}
	isNewResource := s.created(r.Ref()) && r.Made().Replaces == 0 && !r.Made().DeleteFirst
	return !isNewResource && !s.runs[s.removals[r.Ref()]]
}

// created reports whether an undone run may have made the object of a version.
func (s *backSteps) created(ref record.Ref) bool {
	r := s.Records.Generation(ref)
	mayHaveObject := r != nil && !r.Refused()
	return mayHaveObject && r.Made() != nil && slices.Contains(s.Undone, r.Made().Maker())
}

// undoing returns the steps that would delete a user of an object, or take it off that object.
func (s *backSteps) undoing(user, object record.Ref) []*plan.Item {
	if s.Records.Generation(user).Refused() || s.onlyOrders(user, object) {
		return nil
	}
	items := []*plan.Item{s.changes[user.ID], s.removals[user]}
	return lists.Filter(items, func(it *plan.Item) bool { return s.runs[it] && !it.DropsOnlyRecord() })
}
