package deploy

import (
	"slices"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/planner/guard"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// A rollback that cannot undo everything must not take apart what stays. For example, a failed deploy has replaced a
// security group, switched its users to the new group, and added a rule to it. One of those users cannot be rolled
// back, so the new group stays in use. Deleting that group's new rules would "strip" it, and close its ports, so those deletes are skipped too
// (S24).

// skipStepsOfObjectsInUse skips the steps of an automatic rollback that would remove something from a new object which
// stays in use (S24).
func (f *failedRun) skipStepsOfObjectsInUse(r *Request) {
	back := guard.PartialRollback{Items: r.Plan.Items, Records: f.records, Undone: []string{f.back.RolledBackRun}, RecordID: f.presentID}
	for again := true; again; { // A skipped step delays others, which may leave more in use.
		again = false
		back.Runs = r.willRun()
		for it, object := range back.Stripping() {
			r.skip(it, words.RollbackStaysWith.With(object))
			again = true
		}
	}
}

// willRun returns a function that reports whether a step of an automatic rollback is approved, and need not wait.
func (r *Request) willRun() func(*plan.Item) bool {
	approved := map[record.Ref]bool{}
	for _, a := range r.Approvals {
		approved[record.Ref{ID: a.ID, Gen: a.Gen}] = true
	}
	letsOthersRun := func(it *plan.Item) bool { return approved[it.Ref()] || (!it.Removal && r.skips.inPlace[it.ID]) }
	held := r.Plan.Waiting(letsOthersRun)
	return func(it *plan.Item) bool { return approved[it.Ref()] && held[it] == "" }
}

// strippingDeletes returns the deletes that a rollback must skip, now that it knows which resources were not rolled
// back (S24). Each delete maps to the new object that stays in use. Nothing is skipped if --only names the steps.
func (d *deployment) strippingDeletes() map[*plan.Item]string {
	p := d.part
	if p.Verb != plan.VerbRollback || len(d.req.limits()) > 0 {
		return nil
	}
	runs := func(it *plan.Item) bool {
		if it.Removal {
			return it.CanRun() && d.approved(it)
		}
		return d.hasSucceeded(it.ID)
	}
	undone := append([]string{p.RolledBackRun}, p.Undone...)
	return guard.PartialRollback{Items: p.Items, Records: d.journal.records, Undone: undone, Runs: runs}.Stripping()
}

// awaitedByPermission returns a resource that is not rolled back, if an item of a rollback removes the release's Lambda
// permission. Otherwise it returns "". The stage may then still serve the route that needs that permission (S91).
func (d *deployment) awaitedByPermission(it *plan.Item) string {
	p, isKnown := d.env.Cloud.Provider(it.Type)
	isPermission := isKnown && p.Schema().PermitsCaller != ""
	isRestored := d.req.Graph != nil && d.req.Graph.Resource(it.ID) != nil
	if d.req.Plan.Verb != plan.VerbRollback || !isPermission || !isRestored || !it.Marks.ImpliedByYes {
		return ""
	}
	for _, change := range lists.Where(d.req.Plan.Items, func(it *plan.Item) bool { return !it.Removal && it.Action != action.Noop }) {
		if !d.hasSucceeded(change.ID) && !d.isLeftInPlace(change) {
			return change.ID
		}
	}
	return ""
}

// skip removes a step's approval from a request, and stores the reason.
func (r *Request) skip(it *plan.Item, why words.Message) {
	r.skips.why[it.Ref()] = why
	r.Approvals = slices.DeleteFunc(r.Approvals, func(a plan.ApprovedItem) bool { return a.ID == it.ID && a.Gen == it.Gen })
}
