package deploy

import (
	"context"
	"sync/atomic"

	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// Deletes normally come last, so that a failed deploy has deleted nothing (S60). This file runs the exceptions, the
// "early" deletes. For example, the template drops the subnet 10.0.0.0/24, and adds one with 10.0.0.0/23. The ranges
// overlap, so the old subnet must go before its "successor" is created.
//
// The plan lists such deletes in the successor's DeletesFirst, and the successor's task sends them; start at
// runEarlyDeletes. The stack then has a gap, so that task continues even after Ctrl-C (madeRoom).

// earlyDelete is a delete that makes way. Several successors may need it, and the first one sends it.
type earlyDelete struct {
	claimed atomic.Bool
	ended   chan struct{}
	tried   bool
}

// once runs the delete in the first caller, and makes the other callers wait for it. Unlike a sync.Once, it lets a
// simulated clock advance while they wait.
func (e *earlyDelete) once(try func() (tried bool)) {
	if e.claimed.CompareAndSwap(false, true) {
		e.tried = try()
		close(e.ended)
	}
	<-e.ended
}

func earlyDeletes(p *plan.Plan) map[record.Ref]*earlyDelete {
	out := map[record.Ref]*earlyDelete{}
	for i := range p.Items {
		for _, ref := range p.Items[i].DeletesFirst {
			out[ref] = &earlyDelete{ended: make(chan struct{})}
		}
	}
	return out
}

// goneInPlan returns the records whose objects the plan found gone and creates again. That happens, for example, after
// a kill between an early delete and the drop of its record.
func goneInPlan(p *plan.Plan, records *state.Stack) []record.Ref {
	var gone []record.Ref
	for i := range p.Items {
		it := &p.Items[i]
		if r := records.Current(it.ID); r != nil && it.FoundGone(r) {
			gone = append(gone, r.Ref())
		}
	}
	return gone
}

// earlyDeletesOf returns the generations to delete before an item. The deployment of a rollback keeps the routes whose
// deletes are not approved, so those routes are no reason to replace it either.
func (d *deployment) earlyDeletesOf(it *plan.Item) []record.Ref {
	if !d.part.MayKeepRoutes(it) {
		return it.DeletesFirst
	}
	return lists.Filter(it.DeletesFirst, func(ref record.Ref) bool { return d.approved(d.remover(ref)) })
}

// runEarlyDeletes runs the deletes that must precede the task. It is called only once the task is known to be approved and not
// stale, so that nothing is deleted needlessly.
func (t *task) runEarlyDeletes(ctx context.Context) ending {
	d := t.deployment
	if !d.approved(t.planned) {
		return notApproved(t.planned, t.lacking(t.planned.Needs))
	}
	if t.planned.Marks.DeletesRoutesFirst {
		return t.deleteRoutes(ctx)
	}
	for _, ref := range t.inTheWay {
		d.early[ref].once(func() bool { return d.deleteEarly(ctx, ref, t.closesGap()) })
		if d.records.Has(ref) {
			return ends(event.Skipped, words.RunWaitsForDelete.With(ref.ID))
		}
		t.madeRoom = t.madeRoom || d.hasRemoved(ref)
	}
	t.inTheWay = nil
	t.acted = true
	return proceed
}

// deleteRoutes deletes the routes that a new API deployment must omit. The old deployment keeps serving them, so the
// deletes open no gap, and a run that is stopping does not create the deployment.
func (t *task) deleteRoutes(ctx context.Context) ending {
	d := t.deployment
	for _, ref := range t.inTheWay {
		d.early[ref].once(func() bool { return d.deleteEarly(ctx, ref, false) })
		if d.records.Has(ref) {
			return ends(event.Skipped, words.RunWaitsForDelete.With(ref.ID))
		}
	}
	t.inTheWay = nil
	if t.isStopping() && !t.hasBegun() {
		return ends(event.Skipped, words.RunNotStarted.With(words.Stopping(t.halt.draining())))
	}
	return proceed
}

// deleteEarly removes one generation before the clean-up, and reports whether it attempted to. The plan has already
// ordered the dependents: those that remain stay in the stack, and do not prevent the delete. madeRoom says
// that something else is already deleted for the same successor, in which case even a stopping run sends the delete.
func (d *deployment) deleteEarly(ctx context.Context, ref record.Ref, madeRoom bool) bool {
	it := d.remover(ref)
	old := d.records.Generation(ref)
	if it == nil || old == nil {
		return false
	}
	stillCurrent := !it.Removal && d.records.IsCurrent(ref)
	if stillCurrent && (it.Order != plan.DeleteFirst || old.Rev != it.Rev) {
		return false
	}
	if stillCurrent {
		d.records.RuleOutReturn(ref)
	}
	t, err := d.newTask(it)
	if !it.Removal {
		t, err = d.oldVersionTask(it, old)
	}
	if err != nil {
		d.addResult(t.planned, t.end(failed(err)))
		return true
	}
	t.deletesFirst = true
	t.madeRoom = madeRoom
	d.addResult(t.planned, t.reconcile(ctx))
	return true
}

// hasRemoved reports whether this run has dropped a generation's record.
func (d *deployment) hasRemoved(ref record.Ref) bool {
	return d.atStart.Has(ref) && !d.records.Has(ref)
}

// wentFirst reports whether the first phase has handled a generation's delete. Call it only after that phase.
func (d *deployment) wentFirst(ref record.Ref) bool {
	return d.early[ref] != nil && d.early[ref].tried
}

// deletedEarly returns the old generation of a replacement that this run has already deleted for the sake of another
// resource, or 0.
func (d *deployment) deletedEarly(it *plan.Item) (gen int) {
	if it.Removal || it.Order != plan.DeleteFirst {
		return 0
	}
	old := d.atStart.Current(it.ID)
	if old == nil || d.records.Current(it.ID) != nil {
		return 0
	}
	return old.Gen
}
