package stackinfo

import (
	"context"
	"slices"
	"time"

	"reclaim/engine/input/project"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/release"
	"reclaim/engine/support/optional"
)

// This file decides whether a checkout has the deploy that has ended a hold (S97). For example, commit B is rolled back,
// and its fix C is deployed with --end-hold. Somebody then repeats the job of B. No hold is open any more, so only git can
// tell that this job would undo the fix. Start at Lineage.HasFix.

// HasFix reports whether the checkout has the deploy that has ended a hold, or a later one that had it. Where either side is
// outside git, nothing can be compared, and the answer is yes. If git has failed only this time, it is no.
func (l Lineage) HasFix(ctx context.Context, r *release.Rejection) bool {
	fixed := r.EndedBy.Basis.Checkout
	if fixed.Base == "" {
		return true
	}
	ctx, cancel := context.WithTimeout(ctx, project.GitTimeout)
	defer cancel()
	c := l.checkout()
	err := c.openHistory(ctx)
	if c.history == nil {
		return err == nil || fixed.BaseTree == ""
	}
	return slices.ContainsFunc(r.WithFix, func(run *record.Run) bool { return optional.Value(c.hasDeploy(ctx, run)) })
}

// hasDeploy is a stricter hasFiles, for which "cannot tell" means no.
func (c *checkout) hasDeploy(ctx context.Context, run *record.Run) (bool, error) {
	theirs := run.Basis.Checkout
	isStillEditing := theirs.Uncommitted && c.plan.Basis.Checkout.Uncommitted && c.isOwn(run)
	if isStillEditing { // No commit may ever show those files.
		return true, nil
	}
	if has, _, err := c.hasFiles(ctx, run); !has || err != nil {
		return false, err
	}
	if contains, err := c.history.Contains(ctx, theirs.Base); contains || err != nil {
		return contains, err
	}
	if !c.history.IsShallow { // A squash or a rebase counts. The commit before a reverted release has those files too, but is older.
		return c.history.HasTreeSince(ctx, theirs.BaseTree, theirs.BaseTime)
	}
	// A shallow clone has only its age to go by. A new commit of another branch may still lack the deploy.
	branch, err := c.history.Branch(ctx)
	mayBeSameBranch := branch == "" || branch == run.Basis.Git.Branch || (run.Basis.Git.Branch == "" && isMainBranch(branch))
	if (!mayBeSameBranch && len(theirs.Files) == 0) || err != nil {
		return false, err
	}
	return c.history.IsCutOffAfter(ctx, theirs.BaseTime.Add(time.Second))
}

// FindLackedFixes sets Status.LackedFixes in some stacks, for the checkout around the working folder.
func (si *Reader) FindLackedFixes(ctx context.Context, stacks []Status) {
	ctx, stopSharing := project.ShareGitAnswers(ctx, "")
	defer stopSharing()
	for i := range stacks {
		s := &stacks[i]
		for _, r := range s.endedHolds {
			// Only a plan knows which files are inputs, so assume that the user is still editing.
			here := record.Checkout{WorkTree: si.WorkTree(), Uncommitted: true}
			repository := r.EndedBy.Basis.Repository.Name
			isSameRepository := repository == "" || slices.Contains(si.checkoutOf(here.WorkTree).Names, repository)
			lineage := si.LineageOf(si.sealerOf(ctx, s.ID), func() record.Checkout { return here })
			if isSameRepository && !lineage.HasFix(ctx, r) {
				s.LackedFixes = append(s.LackedFixes, r.Hold())
			}
		}
	}
}

// checkout returns a checkout that has not opened git yet.
func (l Lineage) checkout() *checkout {
	return l.reader.checkoutOfPlan(&plan.Plan{Basis: record.Basis{Checkout: l.mine()}}, l.sealer)
}
