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

// This file repeats the test after a release's deletes. For example, a release drops a topic that a function still
// publishes to by name. The first test passes, because the topic still exists. Without a second one, the next release
// would fail its test, and take the blame.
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

// testAfterDeletes ends the run's clean-up. If it is the last, and any has deleted something, it runs the test.
func (d *deployment) testAfterDeletes(ctx context.Context, hasDeleted bool) {
	v := d.req.Verification
	if v == nil {
		return
	}
	if hasDeleted {
		v.hasDeleted.Store(true)
	}
	isLast := v.uncleaned.Add(-1) == 0
	hasPassed := v.Verdict() != nil && v.Verdict().IsGood
	if !isLast || !hasPassed || !v.hasDeleted.Load() || v.Test == nil {
		return
	}
	again := &Verification{Checks: v.Checks, first: v.first}
	again.Stacks = nil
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
