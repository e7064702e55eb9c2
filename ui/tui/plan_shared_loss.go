package tui

import (
	"slices"
	"strings"

	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/ui/text/clean"
	"reclaim/ui/text/describe"
)

// This file asks once for a loss that several rows share. For example, one edit shortens the retention of six log
// groups. Space on any of them lists all six, and the word 6-log-groups ticks them. The row's own name ticks only that row.

// askRowNameOrSharedWord asks for the typed approval of an item. tickOwn ticks only that item.
func (s *stackPlan) askRowNameOrSharedWord(it *plan.Item, tickOwn func()) {
	sharing := s.sharingLossOf(it)
	if sharing == nil {
		s.askRowName(it, cost(it), tickOwn)
		return
	}
	word := describe.SharedWord(len(sharing), it.Type)
	listed := lists.Map(sharing, func(e *describe.Entry) string { return s.whole.Qualified(e.Stack, e.Name) })
	price := cost(it) + " " + word + " approves the same for " + strings.Join(listed, ", ") + ". " +
		"To approve only " + s.nameOf(it) + ", type its name."
	tick := func() {
		if s.field.Value() != clean.Clean(word) {
			tickOwn()
			return
		}
		for _, e := range sharing {
			s.tickEntries(e.All(), true)
		}
	}
	s.askName(describe.Nouns(len(sharing), it.Type), price, word, tick, s.acceptedNames(it)...)
}

// sharingLossOf returns the unticked resources of all stacks that one word approves together with an item, or nil.
func (s *planScreen) sharingLossOf(it *plan.Item) []*describe.Entry {
	open := lists.Filter(s.whole.Resources((*plan.Item).CanRun), func(e *describe.Entry) bool { return !s.isTicked(e) })
	for _, group := range describe.SharedLosses(lists.Map(open, (*describe.Entry).Item)) {
		if slices.Contains(group, it) {
			return lists.Filter(open, func(e *describe.Entry) bool { return slices.Contains(group, e.Item()) })
		}
	}
	return nil
}
