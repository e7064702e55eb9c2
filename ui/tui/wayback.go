package tui

import (
	"fmt"
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/plan"
)

// A wayBack takes a release back stack by stack, since a later one can be planned only once the earlier ones are back.
type wayBack struct {
	left []record.Execution // the runs that follow the one which is being rolled back
	done int                // stacks
}

// position is "stack 1 of 3", or "" if that is not known.
func (w wayBack) position() string {
	if w.done+len(w.left) == 0 {
		return ""
	}
	return fmt.Sprintf("stack %d of %d", w.done+1, w.done+1+len(w.left))
}

// rollBackInTurn opens the rollback of the first of some runs. Each of the others follows once the one before it has succeeded.
func (m *model) rollBackInTurn(runs []record.Execution, done int) {
	m.openRollback(runs[0].Stack, runs[0].ID).wayBack = wayBack{left: runs[1:], done: done}
}

// goFurtherBack replaces the screen of a finished rollback with the plan for the next stack of its release, if there is one.
// advised is the run that the advice names, or "". The advice knows only failed releases.
func (r *runScreen) goFurtherBack(advised string) {
	s := r.series
	isAllBack := s.complete() && !slices.ContainsFunc(s.runs, func(run *seriesRun) bool { return len(run.leftOut) > 0 })
	if r.verb != string(plan.VerbRollback) || !isAllBack || r.top() != screen(r) || r.leaving {
		return
	}
	left := slices.DeleteFunc(slices.Clone(s.wayBack.left), func(e record.Execution) bool {
		return slices.ContainsFunc(s.runs, func(run *seriesRun) bool { return run.stack == e.Stack })
	})
	if len(left) == 0 && advised == "" {
		return
	}
	r.close(r)
	if len(left) > 0 {
		r.rollBackInTurn(left, s.wayBack.done+len(s.runs))
	} else {
		r.openRollback(record.StackID{}, advised)
	}
	r.tell(some(s.paths((*seriesRun).done)) + ": rolled back. This stack still has the release.")
}
