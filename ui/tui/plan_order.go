package tui

import (
	"cmp"
	"slices"

	"reclaim/engine/plan"
)

// With --yes, a stack that is left unfinished keeps the later ones from starting, since they may use what it lacks. Ticks do the same.
// Only the user's own choice lifts that: an ordinary row that was unticked, or a tick by hand on a row that waits.

// findHoldUp sets what later stacks wait for in this one.
func (s *stackPlan) findHoldUp() {
	s.holdsUp = ""
	if !slices.ContainsFunc(s.stacks, func(later *stackPlan) bool { return later.comesAfter(s) }) {
		return
	}
	unopposed := s.selection
	if len(s.declined) > 0 || s.heldBy != "" {
		unopposed = s.plan.Approve(func(it *plan.Item) bool { return s.wanted(it) || s.declined[it] }, s.isChosen)
	}
	if len(unopposed.LeftOut) == 0 || !s.whole.WouldHoldUp(s.outline, unopposed) {
		return
	}
	blocker := slices.IndexFunc(unopposed.LeftOut, s.step.Change.IsHeldUpBy)
	if blocker < 0 { // Later stacks wait indirectly, for example for a delete that a ticked row needs.
		blocker = slices.IndexFunc(unopposed.LeftOut, func(it *plan.Item) bool { return !it.IsCleanUp() && !it.MayStayInPlace() })
	}
	s.holdsUp = s.qualified(unopposed.LeftOut[max(blocker, 0)])
}

func (s *stackPlan) comesAfter(other *stackPlan) bool {
	return slices.Contains(s.step.After, other.step)
}

// holdBack makes each stack wait for what holds up an earlier one.
func (s *planScreen) holdBack() {
	for i, st := range s.stacks {
		var heldBy string
		for _, earlier := range s.stacks[:i] {
			if open := cmp.Or(earlier.heldBy, earlier.holdsUp); open != "" && heldBy == "" && st.comesAfter(earlier) {
				heldBy = open
			}
		}
		if heldBy != st.heldBy {
			st.heldBy = heldBy
			st.sortOut()
		}
	}
}
