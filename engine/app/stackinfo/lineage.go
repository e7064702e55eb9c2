package stackinfo

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"reclaim/engine/input/project"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/release"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
)

// A Lineage tells a revert from an older checkout, whose files are the same. For example, commit B adds an alarm to A, and
// commit C reverts B. A repeated job of A lacks the alarm too, but only C comes after B. It implements pass.Lineage.
// If git fails, every answer is no.
type Lineage struct {
	reader *Reader
	sealer value.Sealer
	mine   func() record.Checkout // waits for git, so it is called only if a plan has a question
}

// LineageOf returns the Lineage of a checkout.
func (si *Reader) LineageOf(sealer value.Sealer, mine func() record.Checkout) Lineage {
	return Lineage{reader: si, sealer: sealer, mine: mine}
}

// hasHad reports whether the checkout has moved on from the files of a deploy. If that deploy has no known commit, this is
// assumed only by hand and outside git. A pipeline may be repeating an older job, and a git that fails may hide one.
func (l Lineage) hasHad(ctx context.Context, run *record.Run) bool {
	theirs := run.Basis.Checkout
	if run.Basis.Git.Commit == "" && theirs.Base == "" {
		_, err := project.OpenClone(ctx, l.mine().WorkTree)
		return errors.Is(err, project.ErrNoGit) && !l.mine().InPipeline
	}
	return l.ask(ctx, func(ctx context.Context, c *checkout) (bool, error) {
		has, err := c.hasHadBase(ctx, run)
		mayBeDiscarded := theirs.Uncommitted && c.isOwn(run) // No commit would ever show such files.
		if !has || err != nil || mayBeDiscarded {
			return has, err
		}
		return c.hasEachFile(ctx, run)
	})
}

// IsBetween reports whether the checkout has had one deploy, and lacks the commit of a later one. That deploy must have been
// of the default branch, because other files may reach it in another form, or never.
func (l Lineage) IsBetween(ctx context.Context, earlier, later *record.Run) bool {
	isOfMain := commitToPull(later) != "" && len(later.Basis.Checkout.Files) == 0
	lacksLater := func(ctx context.Context, c *checkout) (bool, error) {
		has, err := c.containsBase(ctx, later)
		return !has && err == nil, err
	}
	return isOfMain && l.ask(ctx, lacksLater) && l.hasHad(ctx, earlier)
}

// BranchesOffBefore reports whether git shows that the checkout has never had a committed deploy, not even as a squash. A
// shallow clone cannot show that.
func (l Lineage) BranchesOffBefore(ctx context.Context, run *record.Run) bool {
	lacksCommit := func(ctx context.Context, c *checkout) (bool, error) {
		descends, err := c.history.Contains(ctx, commitToPull(run))
		return !descends && !c.history.IsShallow && err == nil, err
	}
	return commitToPull(run) != "" && l.ask(ctx, lacksCommit) && !l.hasHad(ctx, run)
}

// Supersedes reports whether the checkout has moved on from a deploy for good. Uncommitted files cannot supersede a
// commit, which everybody else still has.
func (l Lineage) Supersedes(ctx context.Context, run *record.Run) bool {
	isAsLasting := !l.mine().Uncommitted || commitToPull(run) == ""
	return isAsLasting && l.hasHad(ctx, run)
}

// HasReverted reports whether git proves that the checkout has reverted a release, in every file of the repository.
func (l Lineage) HasReverted(ctx context.Context, r *release.Reversal) bool {
	return l.hasRevertedAt(ctx, r, nil)
}

// HasRevertedInputs is HasReverted for the files from which the stack is made, now or in the release.
func (l Lineage) HasRevertedInputs(ctx context.Context, r *release.Reversal) bool {
	return l.hasRevertedAt(ctx, r, l.inputsWith(r.From))
}

// inputsWith returns the paths from which the stack is made, now or in a run. nil means all paths.
func (l Lineage) inputsWith(run *record.Run) []string {
	mine, theirs := l.mine().Inputs, run.Basis.Checkout.Inputs
	if mine == nil || theirs == nil {
		return nil
	}
	return slices.Concat(mine, theirs)
}

// isCommitted reports whether git knows all inputs of the checkout.
func (l Lineage) isCommitted() bool { return !l.mine().Uncommitted && l.mine().BaseTree != "" }

// LacksRelease reports whether git proves that the stack's inputs have none of a release's edits, because they were reverted
// or never merged. undone has the deploys that were rolled back. The newest stands for them all only in its descendants,
// because it may be a hotfix from a branch that never had the others.
func (l Lineage) LacksRelease(ctx context.Context, r *release.Reversal, undone []record.Run) bool {
	return l.isCommitted() && l.ask(ctx, func(ctx context.Context, c *checkout) (bool, error) {
		lacksEdits := func(run *record.Run) bool {
			return slices.ContainsFunc(commitsBefore(r), func(before string) bool {
				return optional.Value(c.history.LacksEdits(ctx, before, commitToPull(run), l.inputsWith(run)))
			})
		}
		descends, err := c.history.Contains(ctx, commitToPull(r.From))
		if err != nil {
			return false, err
		}
		if descends {
			return lacksEdits(r.From), nil
		}
		mayHave := func(run record.Run) bool { return l.retypesParameter(&run, r.To) || !lacksEdits(&run) }
		return len(undone) > 0 && !slices.ContainsFunc(undone, mayHave), nil
	})
}

// retypesParameter reports whether the plan is passed a parameter with which a run has changed an earlier one's value. Git
// cannot tell what such a value stands for: a new image tag may be a rebuild of the run's image.
func (l Lineage) retypesParameter(run, earlier *record.Run) bool {
	return slices.ContainsFunc(l.mine().Typed, func(name string) bool {
		return !value.Equal(run.Basis.Parameters[name], earlier.Basis.Parameters[name])
	})
}

// commitsBefore returns the commits that matched the stack before a release. The clone may lack either.
func commitsBefore(r *release.Reversal) []string {
	return lists.Unique([]string{r.Since, commitToPull(r.To)})
}

// hasRevertedAt proves a revert: the checkout is committed, descends from the release, and has each file at
// some paths that the release has edited as it was before. Any commit that matched the stack may stand for "before".
func (l Lineage) hasRevertedAt(ctx context.Context, r *release.Reversal, paths []string) bool {
	released := commitToPull(r.From)
	if released == "" || !l.isCommitted() {
		return false
	}
	return l.ask(ctx, func(ctx context.Context, c *checkout) (bool, error) {
		if descends, err := c.history.Contains(ctx, released); !descends || err != nil {
			return false, err
		}
		return slices.ContainsFunc(commitsBefore(r), func(before string) bool {
			return optional.Value(c.history.HasReverted(ctx, before, released, paths))
		}), nil
	})
}

// LastMatch returns Checkout.Since for a new plan. last is the stack's previous plan, which may be nil, and which hands
// its own answer on. The commit of somebody's branch does not count, because it may never be merged as it is.
func (l Lineage) LastMatch(ctx context.Context, last *plan.Plan, runs []record.Run) string {
	if last == nil || !last.DeploysFiles() || release.HasAppliedSince(runs, last.MadeAt) {
		return ""
	}
	theirs := last.Basis.Checkout
	isCommitted := theirs.Head != "" && !theirs.Uncommitted
	if !isCommitted || !last.Unchanged() || len(last.Selected) > 0 {
		return theirs.Since
	}
	isContained := func(ctx context.Context, c *checkout) (bool, error) { return c.history.Contains(ctx, theirs.Head) }
	if theirs.Head == theirs.Base || theirs.Head == l.mine().Head || l.ask(ctx, isContained) {
		return theirs.Head
	}
	return theirs.Since
}

func (l Lineage) ask(ctx context.Context, question func(context.Context, *checkout) (bool, error)) bool {
	ctx, cancel := context.WithTimeout(ctx, project.GitTimeout)
	defer cancel()
	c := l.reader.checkoutOfPlan(&plan.Plan{Basis: record.Basis{Checkout: l.mine()}}, l.sealer)
	optional.Step(c.openHistory(ctx))
	return c.history != nil && optional.Value(question(ctx, c))
}

// hasHadBase is a stricter containsBase. A shallow clone of a hotfix branch is newer than a release on main too, so
// a clone's age counts only on main.
func (c *checkout) hasHadBase(ctx context.Context, run *record.Run) (bool, error) {
	base := cmp.Or(run.Basis.Checkout.Base, run.Basis.Git.Commit)
	if contains, err := c.history.Contains(ctx, base); contains || err != nil || !c.history.IsShallow {
		return contains, err
	}
	if isChild, err := c.history.HasParent(ctx, base); isChild || err != nil {
		return isChild, err
	}
	if isMain, err := c.history.IsTipOfMain(ctx); !isMain || err != nil {
		return false, err
	}
	return c.history.IsCutOffAfter(ctx, cmp.Or(run.Basis.Checkout.BaseTime, run.Began).Add(time.Second))
}
