package deploy

import (
	"slices"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// keepWhole skips the steps that would take something from a new object which the rollback leaves in use. A security group that
// stays without its rules, or a route table without its routes, works as in neither release (S24).
func (f *failedRun) keepWhole(r *Request) {
	for again := true; again; { // A skipped step holds back others, which may leave more in use.
		again = false
		steps := f.stepsOf(r)
		for _, object := range f.leftInUse(steps) {
			for _, user := range f.records.Users(object) {
				for _, it := range f.undoing(steps, user, object) {
					r.skip(it, words.BackStaysWith.With(object.ID))
					again = true
				}
			}
		}
	}
}

// backSteps are the items of a rollback, under the IDs that the records have before it.
type backSteps struct {
	changes  map[string]*plan.Item
	removals map[record.Ref]*plan.Item
	runs     map[*plan.Item]bool // approved, and not held back
}

func (f *failedRun) stepsOf(r *Request) backSteps {
	approved := map[record.Ref]bool{}
	for _, a := range r.Approvals {
		approved[record.Ref{ID: a.ID, Gen: a.Gen}] = true
	}
	letsOthersRun := func(it *plan.Item) bool { return approved[it.Ref()] || (!it.Removal && r.skips.inPlace[it.ID]) }
	held := r.Plan.HeldBack(letsOthersRun, plan.NoneChosen)
	steps := backSteps{changes: map[string]*plan.Item{}, removals: map[record.Ref]*plan.Item{}, runs: map[*plan.Item]bool{}}
	for i := range r.Plan.Items {
		it := &r.Plan.Items[i]
		steps.runs[it] = approved[it.Ref()] && held[it] == ""
		if it.Removal {
			steps.removals[record.Ref{ID: f.presentID(it), Gen: it.Gen}] = it
		} else {
			steps.changes[f.presentID(it)] = it
		}
	}
	return steps
}

// onlyOrders reports whether a dependent merely waited for a new object, and uses nothing of it.
func (s backSteps) onlyOrders(dependent, object record.Ref) bool {
	removal := s.removals[object]
	return removal != nil && slices.Contains(removal.OnlyOrders, dependent)
}

// leftInUse returns the failed run's objects that serve a resource which does not go back. What such an object depends on serves it,
// and so may what depends on it: a route table needs its route, and that its gateway.
func (f *failedRun) leftInUse(steps backSteps) (objects []record.Ref) {
	seen := map[record.Ref]bool{}
	var visit func(ref record.Ref)
	visit = func(ref record.Ref) {
		if seen[ref] {
			return
		}
		seen[ref] = true
		linked := lists.Filter(f.records.Generation(ref).DependsOn, func(d record.Ref) bool { return !steps.onlyOrders(ref, d) })
		if f.created(ref) {
			objects = append(objects, ref)
			linked = append(linked, f.records.Users(ref)...)
		}
		for _, next := range lists.Filter(linked, f.created) {
			visit(next)
		}
	}
	for _, r := range f.records.Records() {
		if f.staysInService(steps, &r) {
			visit(r.Ref())
		}
	}
	return objects
}

// staysInService reports whether a record is of a resource that was there before the failed run, and stays as that run left it.
func (f *failedRun) staysInService(steps backSteps, r *record.Record) bool {
	if r.Refused() || !f.records.IsCurrent(r.Ref()) {
		return false
	}
	if change := steps.changes[r.ID]; change != nil {
		return change.Action != action.Noop && !steps.runs[change]
	}
	isNewResource := f.created(r.Ref()) && r.Made().Replaces == 0 && !r.Made().DeleteFirst
	return !isNewResource && !steps.runs[steps.removals[r.Ref()]]
}

// created reports whether the failed run may have made the object of a version.
func (f *failedRun) created(ref record.Ref) bool {
	r := f.records.Generation(ref)
	mayHaveObject := r != nil && !r.Refused()
	return mayHaveObject && r.Made() != nil && r.Made().Maker() == f.back.RolledBackRun
}

// undoing returns the steps that would delete a user of an object, or take it off that object.
func (f *failedRun) undoing(steps backSteps, user, object record.Ref) []*plan.Item {
	if f.records.Generation(user).Refused() || steps.onlyOrders(user, object) {
		return nil
	}
	items := []*plan.Item{steps.changes[user.ID], steps.removals[user]}
	return lists.Filter(items, func(it *plan.Item) bool { return steps.runs[it] && !it.DropsOnlyRecord() })
}

// skip leaves a step of an automatic rollback to a person.
func (r *Request) skip(it *plan.Item, why words.Fact) {
	r.skips.why[it.Ref()] = why
	r.Approvals = slices.DeleteFunc(r.Approvals, func(a plan.Approval) bool { return a.ID == it.ID && a.Gen == it.Gen })
}
