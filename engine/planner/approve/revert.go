package approve

import (
	"context"
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/planner/pass"
	"reclaim/engine/release"
	"reclaim/engine/support/lists"
)

// This file lets --yes delete what a reverted release has created, as it would in that release's rollback (S25). For
// example, a release adds a route and sets a bad value, and the team merges "git revert". If the route's delete needed a
// flag, an all-or-nothing pipeline would leave the bad value live.
//
// A repeated job of the commit before the release has the same template, and so has a job that lacks a context value. So
// only git proves a revert. Commit messages are never read.

// MarkRevert sets Marks.ImpliedByYes on the deletes of what a reverted release has created. Every file counts, because the
// code of another stack may use what this one would delete. Other merges may have come between.
func MarkRevert(ctx context.Context, d *pass.Draft) error {
	p := d.Plan
	if d.Request.Lineage == nil || len(p.Selected) > 0 {
		return nil
	}
	deletes := lists.Where(p.Items, func(it *plan.Item) bool { return it.RemovesWithoutLoss() && !d.NeedsOnlyYes(it) })
	makers := lists.Map(deletes, func(it *plan.Item) string { return d.State.Generation(it.Ref()).CreatedBy })
	for at := range d.Runs {
		deployed := &d.Runs[at]
		if deployed.Verb != record.VerbDeploy || !slices.Contains(makers, deployed.ID) {
			continue
		}
		reversal := release.ReversalOf(d.Runs, at)
		if reversal == nil || !d.Request.Lineage.HasReverted(ctx, reversal) {
			continue
		}
		if err := markCreatesOf(ctx, d, p.Items, deployed); err != nil {
			return err
		}
	}
	return nil
}

// RevertedRelease returns the way back from the stack's last release, if git proves that the stack's inputs take it.
// Otherwise it returns nil.
func RevertedRelease(ctx context.Context, d *pass.Draft) *release.Reversal {
	if d.Request.Lineage == nil {
		return nil
	}
	for _, reversal := range release.LastReversals(d.Runs) {
		if d.Request.Lineage.HasRevertedInputs(ctx, reversal) {
			return reversal
		}
	}
	return nil
}
