package release

import (
	"slices"
	"time"

	"reclaim/engine/model/record"
	"reclaim/engine/support/lists"
)

// This file finds what a stack's earlier rollbacks have undone. For example, after the deploys 1, 2 and 3, the user
// rolls back 2. The stack returns to 1, so 3 is undone too. A rollback of 3 would now deploy the rejected 2 again,
// which SupersedingRollback detects.
//
// runs is always all runs of one stack, oldest first. In a rollback, Of is the run that it undoes, and Basis.AsOf is
// the run that it returns to.

// deployBehind returns the index of a run or, if the run is a rollback, of the deploy that it returned to. It returns -1
// if there is no such run.
func deployBehind(runs []record.Run, id string) int {
	at := indexOf(runs, id)
	for at >= 0 && runs[at].Of != "" {
		at = indexOf(runs[:at], runs[at].Basis.AsOf)
	}
	return at
}

// rollbacksUndoing returns the rollbacks in effect that undo a run, alone or with other runs, oldest first.
func rollbacksUndoing(runs []record.Run, id string) []*record.Run {
	at := indexOf(runs, id)
	return lists.Where(runs[at+1:], func(run *record.Run) bool {
		return run.IsRollbackInEffect() && indexOf(runs, run.Basis.AsOf) < at
	})
}

// AreUpdatesUndone reports whether a rollback has undone all updates of a run. That rollback may have left deletes.
func AreUpdatesUndone(runs []record.Run, id string) bool {
	return slices.ContainsFunc(rollbacksUndoing(runs, id), func(run *record.Run) bool {
		return run.Outcome() >= record.RunLive
	})
}

// HasChangesInEffect reports whether a deploy may have changed a resource, and no rollback has undone it. runs are those
// of its stack.
func HasChangesInEffect(runs []record.Run, deployed *record.Run) bool {
	return !deployed.Refused && mayHaveChanged(deployed) && !AreUpdatesUndone(runs, deployed.ID)
}

// LiveSince returns the start of the first deploy that put what a run created into service: the run itself, or a later
// one that finished. It returns the zero time if there is none.
func LiveSince(runs []record.Run, id string) time.Time {
	for _, run := range runs[max(indexOf(runs, id), 0):] {
		if run.Verb == record.VerbDeploy && !run.Refused && isFinished(&run) {
			return run.Began
		}
	}
	return time.Time{}
}

// SupersedingRollback returns the newest rollback that undid a run and went back past target, or nil. target is the run
// to which the run's own rollback returns. Returning to target would deploy a release that the user has rejected (S24).
func SupersedingRollback(runs []record.Run, id, target string) *record.Run {
	for _, run := range slices.Backward(rollbacksUndoing(runs, id)) {
		if deployBehind(runs, run.ID) < deployBehind(runs, target) {
			return run
		}
	}
	return nil
}
