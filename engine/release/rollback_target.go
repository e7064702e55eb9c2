package release

import (
	"slices"

	"reclaim/engine/model/record"
)

// TargetOf returns the index of the run that the rollback of a run returns to, or -1. If the run only repeats a deploy
// whose deletes were blocked or not approved, both are one release, and the rollback undoes both (S24).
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
		target = record.TargetBefore(runs, target)
	}
	return target, nil
}

// repeatsForDeletes reports whether next deployed the same commit and inputs as first, a deploy with blocked deletes.
func repeatsForDeletes(first, next *record.Execution) bool {
	areDeploys := isDeployOfRelease(first) && isDeployOfRelease(next)
	isSame := haveSameInputs(first, next) && first.Basis.Git.Commit == next.Basis.Git.Commit
	return areDeploys && isSame && !first.Complete() && HasMadeItsChanges(next)
}
