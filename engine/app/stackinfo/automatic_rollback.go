package stackinfo

import (
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
)

// An AutomaticRollback is the rollback that a failed deploy has started in its own stack.
type AutomaticRollback struct {
	Run  *record.Run
	Plan *plan.Plan // nil if the store no longer keeps it
}

// HasRestoredStack reports whether the rollback has undone the whole deploy. The rollback may be nil.
func (r *AutomaticRollback) HasRestoredStack() bool {
	if r == nil {
		return false
	}
	undoesAll := r.Plan != nil && !r.Plan.LeavesRelease
	return undoesAll && !r.Run.HasStoppedShort()
}

// readRollback returns the automatic rollback of the member's run, or nil.
func (m member) readRollback(v record.View) (*AutomaticRollback, error) {
	if m.rollback == nil {
		return nil, nil
	}
	p, err := plan.LoadUsable(v, m.rollback.Plan)
	return &AutomaticRollback{Run: m.rollback, Plan: p}, err
}
