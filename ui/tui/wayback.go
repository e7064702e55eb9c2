package tui

import (
	"fmt"
	"slices"

	"reclaim/engine/deploy"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/ui/text/describe"
)

// A wayBack takes a release back stack by stack, since a later one can be planned only once the earlier ones are back.
type wayBack struct {
	left     []record.Execution // the runs that follow the one which is being rolled back
	done     int                // stacks
	remnants []remnant          // of those stacks
}

// position is "stack 1 of 3", or "" if that is not known.
func (w wayBack) position() string {
	if w.done+len(w.left) == 0 {
		return ""
	}
	return fmt.Sprintf("stack %d of %d", w.done+1, w.done+1+len(w.left))
}

// rollBackInTurn opens the rollback of the first run that is left. Each of the others follows once the one before it has succeeded.
func (m *model) rollBackInTurn(w wayBack) {
	first := w.left[0]
	w.left = w.left[1:]
	m.openRollback(first.Stack, first.ID).wayBack = w
}

// onward returns the way back as it stands once a series is over.
func (s *series) onward() wayBack {
	isSent := func(e record.Execution) bool { return s.hasStack(e.Stack) }
	w := wayBack{left: slices.DeleteFunc(slices.Clone(s.wayBack.left), isSent), done: s.wayBack.done + len(s.runs)}
	plannedAgain := func(rest remnant) bool {
		return slices.ContainsFunc(s.review.Stacks, func(st *describe.Stack) bool { return st.Plan.Stack == rest.stack })
	}
	w.remnants = slices.Concat(s.remnants, slices.DeleteFunc(slices.Clone(s.wayBack.remnants), plannedAgain))
	return w
}

func (s *series) hasStack(id record.StackID) bool {
	return slices.ContainsFunc(s.runs, func(run *seriesRun) bool { return run.stack == id })
}

// goFurtherBack replaces the screen of a finished rollback with the plan for the next stack of its release, if there is one.
// It does not where something stays against the user's will. advised is the run that the advice names, or "". The advice knows only
// failed releases.
func (r *runScreen) goFurtherBack(advised string) {
	s := r.series
	hasDoneAllTicked := s.complete() && !slices.ContainsFunc(s.remnants, func(rest remnant) bool { return rest.isHeld })
	if r.verb != string(plan.VerbRollback) || !hasDoneAllTicked || r.top() != screen(r) || r.leaving {
		return
	}
	ending := describe.Ending(r.verb, deploy.ExitDone)
	if len(s.remnants) > 0 {
		ending = describe.RolledBackInPart
		advised = "" // That is the rest of this very rollback.
	}
	w := s.onward()
	if len(w.left) == 0 && advised == "" {
		return
	}
	r.close(r)
	if len(w.left) > 0 {
		r.rollBackInTurn(w)
	} else {
		r.openRollback(record.StackID{}, advised).wayBack = wayBack{remnants: w.remnants}
	}
	r.tell(some(s.paths((*seriesRun).done)) + ": " + ending + ". This stack still has the release.")
}
