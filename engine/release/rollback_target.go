package release

import (
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/support/lists"
)

// TargetOf returns the index of the run that the rollback of the run id returns to, or -1. That is normally the deploy
// before it. But suppose that deploy 2 went live with its deletes blocked, and deploy 3 ran the same templates to
// finish them. Returning from 3 to 2 would change nothing, so both are one release, and the target is deploy 1 (S24).
//
// Deploy 3 may be of another commit, as when the user commits the edit between the two deploys. It is then undone with
// deploy 2 only if it has deleted something, which deploy 2's templates cannot restore.
func TargetOf(v record.View, runs []record.Execution, id string) (int, error) {
	at := indexOf(runs, id)
	target := record.TargetBefore(runs, at)
	isRepeated := func(i int) bool { return i >= 0 && repeatsForDeletes(&runs[i], &runs[at]) }
	if !isRepeated(target) {
		return target, nil
	}
	// Only the other stacks show whether the command was a new release that had no edit for this stack.
	l, err := readDeployLog(v, runs[at].Stack)
	if err != nil {
		return -1, err
	}
	attempts := l.releaseOf(l.attemptOf[id])
	for isRepeated(target) && slices.Contains(attempts, l.attemptOf[runs[target].ID]) {
		if runs[target].Basis.Git.Commit != runs[at].Basis.Git.Commit {
			deleted, err := DeletedBy(v, runs[at].Stack, runIDs(runs[target+1:at+1]))
			if err != nil {
				return -1, err
			}
			if len(deleted) == 0 {
				break
			}
		}
		target = record.TargetBefore(runs, target)
	}
	return target, nil
}

// repeatsForDeletes reports whether next is a successful retry of first, a deploy whose clean-up was blocked or cut off.
func repeatsForDeletes(first, next *record.Execution) bool {
	areDeploys := isDeployOfRelease(first) && isDeployOfRelease(next)
	return areDeploys && areRetriesInAnyCommit(first, next) && !first.Complete() && next.IsSuccessfulDeploy()
}

// SeparateDeploys returns the partial deploys of a stack that precede a run, and are no part of its release.
func SeparateDeploys(runs []record.Execution, run *record.Execution) []*record.Execution {
	return lists.Where(before(runs, run), func(e *record.Execution) bool { return e.IsPartialByChoice() && !haveSameInputs(e, run) })
}
