package stackinfo

import (
	"cmp"
	"context"
	"time"

	"reclaim/engine/input/project"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/support/optional"
)

// A Lineage tells a revert from an older checkout, whose files are the same. For example, commit B adds an alarm to A, and
// commit C reverts B. A repeated job of A lacks the alarm too, but only C comes after B. It implements planner.Lineage.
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

// HasHad reports whether the checkout has moved on from the files of a deploy. That is assumed of a deploy without git.
func (l Lineage) HasHad(ctx context.Context, run *record.Execution) bool {
	theirs := run.Basis.Checkout
	if run.Basis.Git.Commit == "" && theirs.Base == "" {
		return true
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
func (l Lineage) IsBetween(ctx context.Context, earlier, later *record.Execution) bool {
	isOfMain := commitToPull(later) != "" && len(later.Basis.Checkout.Files) == 0
	lacksLater := func(ctx context.Context, c *checkout) (bool, error) {
		has, err := c.containsBase(ctx, later)
		return !has && err == nil, err
	}
	return isOfMain && l.ask(ctx, lacksLater) && l.HasHad(ctx, earlier)
}

// IsCommittedAfter reports whether the checkout's inputs are committed, in a commit that descends from that of a deploy.
func (l Lineage) IsCommittedAfter(ctx context.Context, run *record.Execution) bool {
	commit := commitToPull(run)
	return commit != "" && l.ask(ctx, func(ctx context.Context, c *checkout) (bool, error) {
		mine := c.plan.Basis.Checkout
		if mine.Uncommitted || mine.BaseTree == "" || commit == c.history.Head {
			return false, nil
		}
		return c.history.Contains(ctx, commit)
	})
}

// HasReverted reports whether the checkout's commit descends from that of a deploy, and has each file that differs from an
// earlier deploy's commit as that commit had it.
func (l Lineage) HasReverted(ctx context.Context, earlier, later *record.Execution) bool {
	return l.IsCommittedAfter(ctx, later) && l.ask(ctx, func(ctx context.Context, c *checkout) (bool, error) {
		return c.history.HasReverted(ctx, commitToPull(earlier), commitToPull(later))
	})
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
func (c *checkout) hasHadBase(ctx context.Context, run *record.Execution) (bool, error) {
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
