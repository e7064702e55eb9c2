package guard

import (
	"cmp"
	"slices"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/planner/pass"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file keeps a partial rollback from taking apart an object that is still in use (S24). For example, a release
// moved a service into a new security group, whose rules are separate resources. The service's rollback is blocked, so
// the group stays. Nothing depends on the rules, so the rollback would still delete them, and cut the service off.
// Stripping finds such removals, and KeepWhole blocks them.

// PartialRollback describes a rollback in which some items may not run.
type PartialRollback struct {
	Items   []plan.Item
	Records *state.Stack
	Undone  []string // the undone runs; the objects that they created are called new
	Runs    func(*plan.Item) bool
	// RecordID returns the ID that an item has in Records. It may be nil if Records already reflects the plan's moves.
	RecordID func(*plan.Item) string
}

// Stripping returns the items that would remove parts of a new object which stays in use, each with the ID of the
// object to name as the reason.
func (b PartialRollback) Stripping() map[*plan.Item]string {
	steps := b.steps()
	stripping := map[*plan.Item]string{}
	for _, object := range steps.leftInUse() {
		for _, user := range b.Records.Dependents(object.Ref) {
			for _, it := range steps.undoing(user, object.Ref) {
				stripping[it] = object.anchor
			}
		}
	}
	return stripping
}

// KeepWhole blocks a rollback's removal of a new object's parts, such as a security group's rules, if the object stays
// in use.
func KeepWhole(d *pass.Draft) {
	back := PartialRollback{Items: d.Plan.Items, Records: d.State, Undone: d.Rollback.UndoneIDs, Runs: (*plan.Item).CanRun}
	for it, object := range back.Stripping() {
		if it.Removal {
			it.Block(verdict.DependencyBlocked, words.RollbackStaysWith.With(object))
		}
	}
}

// rollbackSteps indexes a rollback's items by the IDs of their records.
type rollbackSteps struct {
	PartialRollback
	changes  map[string]*plan.Item
	removals map[record.Ref]*plan.Item
	runs     map[*plan.Item]bool
}

func (b PartialRollback) steps() *rollbackSteps {
	s := &rollbackSteps{PartialRollback: b, changes: map[string]*plan.Item{}, removals: map[record.Ref]*plan.Item{}, runs: map[*plan.Item]bool{}}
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

// onlyOrders reports whether a dependent depends on a new object only for ordering, and uses none of its values.
func (s *rollbackSteps) onlyOrders(dependent, object record.Ref) bool {
	removal := s.removals[object]
	return removal != nil && slices.Contains(removal.OnlyOrders, dependent)
}

// keptObject is a new object that a rollback leaves in place. anchor is the first new object on the dependency path
// from a resource that is not rolled back. Messages cite the anchor, because a security group and its rule would
// otherwise each be given as the reason for the other.
type keptObject struct {
	record.Ref
	anchor string
}

// leftInUse returns the objects created by the undone runs that are still needed by a resource which is not rolled
// back. It follows both dependencies and dependents: a route table needs its route, and the route needs its gateway.
func (s *rollbackSteps) leftInUse() (objects []keptObject) {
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
			linked = append(linked, s.Records.Dependents(ref)...)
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

// staysInService reports whether a resource existed before the undone runs, and is not rolled back from the state they
// left it in.
func (s *rollbackSteps) staysInService(r *record.Record) bool {
	if r.Refused() || !s.Records.IsCurrent(r.Ref()) {
		return false
	}
	if change := s.changes[r.ID]; change != nil {
		return change.Action != action.Noop && !s.runs[change] && !change.ReplacesServedRoute()
	}
	isNewResource := s.created(r.Ref()) && r.Made().Replaces == 0 && !r.Made().DeleteFirst
	return !isNewResource && !s.runs[s.removals[r.Ref()]]
}

// created reports whether an undone run may have created a generation's object.
func (s *rollbackSteps) created(ref record.Ref) bool {
	r := s.Records.Generation(ref)
	mayHaveObject := r != nil && !r.Refused()
	return mayHaveObject && r.Made() != nil && slices.Contains(s.Undone, r.Made().Maker())
}

// undoing returns the runnable items that would delete a dependent of an object, or detach it from the object.
func (s *rollbackSteps) undoing(user, object record.Ref) []*plan.Item {
	if s.Records.Generation(user).Refused() || s.onlyOrders(user, object) {
		return nil
	}
	items := []*plan.Item{s.changes[user.ID], s.removals[user]}
	return lists.Filter(items, func(it *plan.Item) bool { return s.runs[it] && !it.DropsOnlyRecord() })
}
