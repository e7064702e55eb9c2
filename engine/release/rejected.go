package release

import (
	"cmp"
	"slices"

	"reclaim/engine/input/assembly"
	"reclaim/engine/model/record"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
)

// This file keeps a rollback from returning to a release that the user has rejected (S24). For example, the user rolls
// back a bad release of db and web, but that rollback never reaches db. Another release follows, and is rolled back too.
// The bad release is still db's previous deploy, so db goes further back, as web has. If the first rollback was refused
// in every stack, nothing shows what the user wants now, and the second one stops.

// A triedRollback is the attempts to roll back a release that is still one stack's previous deploy.
type triedRollback struct {
	at        int           // the index of the release's deploy among the stack's runs
	rollbacks []*record.Run // in any stack; never empty
}

// UnappliedRollback reports whether the user has tried to roll back target, and that rollback was refused or never
// reached this stack. back is the command that tries again. runs are all runs of the target's stack.
func UnappliedRollback(v record.View, runs []record.Run, target string) (back command.Invocation, found bool) {
	l := readLogOrOwnRuns(v, runs)
	r := l.rejectionOf(runs, target)
	if r == nil {
		return back, false
	}
	wasOfRelease := slices.ContainsFunc(r.rollbacks, func(run *record.Run) bool { return run.Release.IsRollback() })
	own := l.attemptOf[runs[r.at].ID]
	// After a later deploy, the release's rollback is refused in favour of that deploy's, which leads back here.
	isSuperseded := own != nil && len(l.laterDeploys(l.releaseOf(own))) > 0
	if wasOfRelease && !isSuperseded {
		return command.StageRollback(runs[r.at].ID, assembly.StageOfRuns(runs)), true
	}
	back = command.ReleaseRollback(runs[r.at].ID)
	back.Release = false
	return back, true
}

// rejectionOf returns the attempts to roll back target, or nil. If target is itself a rollback, the deploy that it returned to is
// checked. A deploy that only created resources is ignored, because later releases may use those resources.
func (l *deployLog) rejectionOf(runs []record.Run, target string) *triedRollback {
	at := deployBehind(runs, target)
	if at < 0 {
		return nil
	}
	deployed := &runs[at]
	isRefusedRollback := func(run *record.Run) bool { return run.Of == deployed.ID && run.Refused && len(run.Only) == 0 }
	rollbacks := slices.Concat(lists.Where(runs[at:], isRefusedRollback), l.releaseRollbacksOf(deployed))
	rollbacks = slices.DeleteFunc(rollbacks, func(run *record.Run) bool { return l.isConfirmedAfter(deployed, run) })
	if len(rollbacks) == 0 {
		return nil
	}
	previous := record.TargetBefore(runs, l.firstOfRelease(runs, at))
	if previous < 0 || onlyCreated(l.view, runs[previous+1:at+1]) {
		return nil
	}
	return &triedRollback{at: at, rollbacks: rollbacks}
}

// hasRunBefore reports whether one of the rollbacks was not refused, and began before a run.
func (r *triedRollback) hasRunBefore(run *record.Run) bool {
	return slices.ContainsFunc(r.rollbacks, func(other *record.Run) bool { return !other.Refused && other.Began.Before(run.Began) })
}

// releaseRollbacksOf returns the runs, in any stack, that were to roll back a deploy's whole release, or its stage.
func (l *deployLog) releaseRollbacksOf(deployed *record.Run) (rollbacks []*record.Run) {
	if l.attemptOf[deployed.ID] == nil || !mayHaveChanged(deployed) {
		return nil
	}
	stage := StageOf(l.view, deployed.Stack)
	undoesRelease := func(run *record.Run) bool {
		if !run.Release.UndoesStage(stage) || run.Began.Before(deployed.Began) {
			return false
		}
		undone := cmp.Or(l.attemptOf[run.Release.Undoes], l.attemptOf[run.Of])
		return undone != nil && slices.Contains(l.releaseOf(undone), l.attemptOf[deployed.ID])
	}
	for _, runs := range l.runs {
		rollbacks = append(rollbacks, lists.Where(runs, undoesRelease)...)
	}
	return rollbacks
}

// isConfirmedAfter reports whether a deploy command after a rollback has found a stack unchanged, while the stack still
// had a deploy. The user's files then still ask for that deploy.
func (l *deployLog) isConfirmedAfter(deployed, rollback *record.Run) bool {
	own := l.attemptOf[deployed.ID]
	if own == nil {
		return false
	}
	for _, next := range l.attempts[own.index+1:] {
		if run := next.runIn(deployed.Stack); run != nil && !run.Refused {
			return false
		}
		foundUnchanged := slices.Contains(next.members, deployed.Stack) && !slices.Contains(next.pending, deployed.Stack)
		if foundUnchanged && next.runs[0].Began.After(rollback.Began) {
			return true
		}
	}
	return false
}
