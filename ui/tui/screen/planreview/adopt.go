package planreview

import (
	"slices"

	tea "charm.land/bubbletea/v2"

	"reclaim/engine/plan"
)

// planAdoption asks for the same plan with one more adoption. That approves nothing.
func (s *Screen) planAdoption(it *plan.Item) tea.Cmd {
	wanted := *s.plan
	wanted.Items = slices.Clone(wanted.Items)
	wanted.Item(it.ID, it.Gen).Action = plan.Adopt
	s.goTo = refOf(it)
	return s.replan(&wanted)
}

// detailOf is an item's detail with this screen's key in place of the flag --adopt.
func detailOf(it *plan.Item) string {
	if why, ok := it.Adoptable(); ok {
		return why + "A plans its adoption"
	}
	return it.Detail
}
