package tui

import (
	"slices"

	"reclaim/engine/model/action"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/ui/text/describe"
)

// moveChoices are the answers for a removal or a new resource that looks moved. Where several fit, each has its own number.
func (s *stackPlan) moveChoices(it *plan.Item) []choice {
	noun := describe.Noun(it.Type)
	var choices []choice
	for _, m := range it.LooksMoved {
		c := choice{number: len(choices) + 1, name: "it is a rename", effect: "keeps the " + noun + ", unless an edit replaces it",
			do: func() { s.confirmRename(s.outline.Entry(it), m.Move) }}
		if m.BetweenStacks() {
			c.name = "it has moved"
		}
		if m.Guessed {
			c.name = "keep it"
			c.effect = "the " + noun + " becomes " + m.Typed.To.In(s.stack.Name) + ", unless an edit replaces it"
		}
		if !m.Certain {
			c.name = "keep it"
			c.effect = m.Typed.From.In(s.stack.Name) + " becomes " + m.Typed.To.In(s.stack.Name)
		}
		choices = append(choices, c)
	}
	both := s.itemsWhere(func(other *plan.Item) bool {
		return other.CanRun() && slices.ContainsFunc(other.LooksMoved, func(m plan.Suggestion) bool { return slices.Contains(it.LooksMoved, m) })
	})
	another := choice{number: len(choices) + 1, name: "a new " + noun, risky: true}
	switch old := slices.IndexFunc(both, func(other *plan.Item) bool { return other.Action == action.Delete || other.LeavesData }); {
	case describe.AsksAboutMove(it):
		another.effect = "plans again as if nothing had moved"
		another.do = func() { s.replanWith(command.Once{Moves: []string{plan.MoveNone}}) }
		choices = append(choices, another)
	case old >= 0 && len(both) == 2:
		another.effect = "creates one, and deletes " + s.nameOf(both[old])
		if both[old].LeavesData {
			another.effect = "creates an empty one; " + s.nameOf(both[old]) + " stays behind"
		}
		another.do = func() { s.tickReplacing(both[old], both) }
		choices = append(choices, another)
	}
	return append(choices, choice{number: 0, name: "later", effect: "leaves out all related changes", do: func() { s.setTicks(both, false) }})
}

// goToNewMove puts the cursor on the resource that the user has just kept, since the row that it was on is gone.
func (s *stackPlan) goToNewMove(old *plan.Plan) {
	for _, m := range s.plan.Moves {
		if m.Implied || m.To.Stack != s.stack.Name || slices.Contains(old.Moves, m) {
			continue
		}
		if it := s.plan.Finder()(m.To.ID, 0); it != nil {
			s.goTo(it)
			return
		}
	}
}

// tickReplacing ticks a delete with the create that takes its place, and what follows from them. Data still has to be named.
func (s *stackPlan) tickReplacing(old *plan.Item, both []*plan.Item) {
	tick := func() {
		for _, it := range both {
			s.tickEntries(s.outline.Entry(it).All(), true)
		}
	}
	if !needsName(old) {
		tick()
		return
	}
	s.askRowName(old, cost(old), tick)
}
