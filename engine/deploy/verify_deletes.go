package deploy

import (
	"cmp"
	"context"
	"slices"

	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
)

// This file verifies a release once more after its deletes. For example, a release drops an index that a function still
// queries. The test passes and the alarms stay quiet, because the index is removed last. Without a second verification,
// the deploy would exit 0, and the next release would take the blame.
//
// The stacks clean up one after another, so only the last run still has its lock. That run stores the verdict, which
// holds all stacks of the command.

// deletedSince reports whether the results from an index on have the delete of anything but a revision.
func (d *deployment) deletedSince(first int) bool {
	return slices.ContainsFunc(d.items[first:], func(r ItemResult) bool {
		planned := cmp.Or(d.remover(record.Ref{ID: r.ID, Gen: r.Gen}), &plan.Item{})
		return r.Action == action.Delete && r.Result == event.Done && !planned.Superseded
	})
}

// verifyAfterDeletes ends the run's clean-up. If it is the last, and any has deleted something, it repeats the checks.
func (d *deployment) verifyAfterDeletes(ctx context.Context, hasDeleted bool) {
	v := d.req.Verification
	if v == nil {
		return
	}
	if hasDeleted {
		v.hasDeleted.Store(true)
	}
	isLast := v.uncleaned.Add(-1) == 0
	hasPassed := v.Verdict() != nil && v.Verdict().IsGood
	if !isLast || !hasPassed || !v.hasDeleted.Load() {
		return
	}
	again := &Verification{Checks: v.Checks, first: v.first}
	again.FollowsDeletes = true
	if d.halt.draining() == "" {
		stop := again.start(ctx)
		d.underVerdict(ctx, again, func() { d.runChecks(ctx, again) })
		stop()
	}
	verdict := again.Verdict()
	if verdict != nil && verdict.IsGood {
		return
	}
	d.watchPassed = false
	d.owesVerdict = true
	d.followsDeletes = true
	if verdict == nil {
		return
	}
	if verdict.IsBad { // No rollback may return to this run.
		d.live = false
		d.changesLeft = true
	}
	final := *verdict
	final.FollowsDeletes = true
	v.verdict.Store(&final)
}
