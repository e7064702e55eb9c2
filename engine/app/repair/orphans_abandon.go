package repair

import (
	"context"
	"fmt"
	"slices"

	"reclaim/engine/app/stackinfo"
	"reclaim/engine/app/workspace"
	"reclaim/engine/deploy"
	"reclaim/engine/model/names"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file destroys a dead preview as part of a clean-up. For example, CI was cancelled during the first deploy of
// pr-201, two months ago. The user ticks that stack, and reviews its destroy together with other orphans.
//
// The review comes before the lock is taken, so the clean-up plans the destroy again, and runs only what was reviewed.
// If a new job has deployed pr-201 meanwhile, the stack is left alone.

// An Abandonment is the reviewed destroy of a stack whose deploy has no recorded end.
type Abandonment struct {
	Stack  record.StackID
	Deploy *stackinfo.UnendedDeploy
	Names  *names.Table
	// Runs are the items that the review approves. Leaves are the others, whose records become orphans.
	Runs, Leaves []*plan.Item
	Contents     map[*plan.Item]resource.DataCount // see CountLosses
}

// PlanAbandonment plans the destroy of a deploy's stack. ticks has the user's choice for single records. Any other
// record is removed as in a destroy, so the review must list the losses, and ask for the stack's name (S25).
func (rp *Repair) PlanAbandonment(ctx context.Context, d *stackinfo.UnendedDeploy, ticks map[record.Ref]bool) (*Abandonment, error) {
	c, err := rp.planner.PlanAbandonment(ctx, d.Run.Stack)
	if err != nil {
		return nil, err
	}
	runs := readyItems(c.Plan, func(it *plan.Item) bool {
		if isTicked, hasChoice := ticks[it.Ref()]; hasChoice {
			return isTicked
		}
		return it.Consent(plan.InDestroy) == plan.Implied || it.Consent(plan.OnOrphanScreen) <= plan.BulkTick
	})
	leaves := lists.Where(c.Plan.Items, func(it *plan.Item) bool { return !slices.Contains(runs, it) })
	return &Abandonment{Stack: d.Run.Stack, Deploy: d, Names: c.Plan.Names(), Runs: runs, Leaves: leaves, Contents: rp.CountLosses(ctx, c)}, nil
}

// readyItems returns the approved items of a plan that do not wait for an unapproved one.
func readyItems(p *plan.Plan, isApproved func(*plan.Item) bool) []*plan.Item {
	return p.Approve(isApproved).Ready
}

// lockToTake returns the run whose lock the user has agreed to take, or "". It fails if the deploy of an abandoned
// stack has shown any sign of life since the review.
func (cl *cleaner) lockToTake(ctx context.Context) (string, error) {
	if cl.abandoned == nil {
		return cl.answers[0].TakeLock, nil
	}
	reviewed := cl.abandoned.Deploy
	now, err := cl.sameDeploy(ctx)
	switch {
	case err != nil || now.Lock == nil:
		return "", err
	case reviewed.Lock == nil || now.Lock.Fence() != reviewed.Lock.Fence() || now.LastActive.After(reviewed.LastActive):
		return "", workspace.BlockedBy(words.PreviewHasChanged.With())
	}
	return now.Lock.RunID, nil
}

// sameDeploy reads the reviewed deploy again. It fails unless that is still the stack's latest change.
func (cl *cleaner) sameDeploy(ctx context.Context) (*stackinfo.UnendedDeploy, error) {
	status, err := cl.stackInfo.Status(record.LatestOf(ctx, cl.stack), cl.stack)
	if err != nil {
		return nil, err
	}
	now := status.Unended
	if now == nil || !now.MayAbandon || now.Run.ID != cl.abandoned.Deploy.Run.ID {
		return nil, workspace.BlockedBy(words.PreviewHasChanged.With())
	}
	return now, nil
}

// destroyAsReviewed destroys the stack, if it is abandoned. It approves an item only if it needs no more than the review
// showed, and deletes no other resource.
func (cl *cleaner) destroyAsReviewed(ctx context.Context) error {
	if cl.abandoned == nil {
		return nil
	}
	if cl.ctl.IsInterrupted(ctx) {
		cl.outcomes = append(cl.outcomes, deploy.Outcome{Exits: []int{deploy.ExitInterrupted}})
		return nil
	}
	c, err := cl.planner.PlanAbandonment(ctx, cl.stack)
	if err != nil {
		return err
	}
	// A deploy that begins after this check makes the plan stale.
	if _, err := cl.sameDeploy(ctx); err != nil {
		return err
	}
	// The status of a stack that the destroy does not empty is read from this plan.
	if err := plan.Save(ctx, c.Stack.Store, c.Plan); err != nil {
		return fmt.Errorf("save the plan: %w", err)
	}
	for _, it := range cl.abandoned.Runs {
		cl.approved[it.Ref()] = it
	}
	ready := readyItems(c.Plan, func(it *plan.Item) bool {
		saw := cl.approved[it.Ref()]
		if saw == nil || (it.DeletesObject() && saw.Physical != it.Physical) {
			return false
		}
		return !slices.ContainsFunc(it.Needs, func(approval plan.Approval) bool { return approval != plan.ApprovalChange && !saw.Asks(approval) })
	})
	return cl.runRemovals(ctx, c, lists.Map(ready, func(it *plan.Item) plan.ApprovedItem {
		return plan.ApprovedItem{ID: it.ID, Gen: it.Gen, Approvals: it.Needs}
	}))
}
