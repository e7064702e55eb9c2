package stackinfo

import (
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/plan"
)

// An AutomaticRollback is the rollback that a failed deploy has started in its own stack.
type AutomaticRollback struct {
	Run  *record.Execution
	Plan *plan.Plan // nil if the store no longer keeps it
}

// HasRestoredStack reports whether the rollback has undone the whole deploy. The rollback may be nil.
func (r *AutomaticRollback) HasRestoredStack() bool {
	if r == nil {
		return false
	}
	undoesUpdates := r.Plan != nil && !r.Plan.LeavesUpdates
	return undoesUpdates && !r.Run.HasStoppedShort()
}

// isAutomaticRollbackOf reports whether a run is a rollback that a deploy has started itself.
func isAutomaticRollbackOf(run, deployed *record.Execution) bool {
	return run.Of == deployed.ID && IsSameRelease(run, deployed)
}

// undoneAutomaticallyBy returns the deploy that has started a run as its rollback, or nil. runs are those of its stack.
func undoneAutomaticallyBy(run *record.Execution, runs []record.Execution) *record.Execution {
	if run.Of == "" {
		return nil
	}
	at := slices.IndexFunc(runs, func(deployed record.Execution) bool { return isAutomaticRollbackOf(run, &deployed) })
	if at < 0 {
		return nil
	}
	return &runs[at]
}

// readRollback returns the automatic rollback of the member's run, or nil.
func (m member) readRollback(v record.View) (*AutomaticRollback, error) {
	if m.rollback == nil {
		return nil, nil
	}
	p, err := plan.LoadUsable(v, m.rollback.Plan)
	return &AutomaticRollback{Run: m.rollback, Plan: p}, err
}
