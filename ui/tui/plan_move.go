package tui

import (
	"slices"

	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/ui/text/describe"
)

// If the user renames the log group Pay to Billing in the template, the plan deletes Pay and creates Billing. This file
// has the answers that such a row offers. "It is a rename" plans again with --move. "A new log group" ticks
// both the delete and the create. plan_rename.go does the same for a whole construct.

// moveChoices are the answers for a removal or a new resource that looks moved.
func (s *stackPlan) moveChoices(it *plan.Item) []choice {
	e := s.outline.Entry(it)
	both := describe.MoveEnds(e)
	choices := lists.Map(describe.MoveAnswers(e), func(a describe.RowAnswer) choice {
		switch a.Kind {
		case describe.AnswerMove:
			return choiceOf(a, func() { s.confirmRename(a) })
		case describe.AnswerNothingMoved:
			return choiceOf(a, func() { s.replanWith(a.Replan) })
		}
		return choiceOf(a, func() { s.tickReplacing(a.Subject.Item(), both) })
	})
	return append(choices, choiceOf(describe.LaterAnswer(e, unticksRelated), func() { s.setTicks(both, false) }))
}

const unticksRelated = "unticks all related changes"

// goToNewMove puts the cursor on a resource whose rename the user has just confirmed, since its former row is gone.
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

// tickReplacing ticks a delete, the create that takes its place, and the changes that they cause.
func (s *stackPlan) tickReplacing(old *plan.Item, both []*plan.Item) {
	s.afterName(old, func() {
		for _, it := range both {
			s.tickEntries(s.outline.Entry(it).All(), true)
		}
	})
}

// likenessOfRename compares the two resources of a suspected rename within the stack, or is "".
func (s *stackPlan) likenessOfRename(it *plan.Item) string {
	if len(it.LooksMoved) != 1 {
		return ""
	}
	ends := describe.MoveEnds(s.outline.Entry(it))
	removed := lists.Filter(ends, func(end *plan.Item) bool { return end.Removal })
	added := lists.Filter(ends, func(end *plan.Item) bool { return !end.Removal })
	if len(removed) != 1 || len(added) != 1 || removed[0].Type != added[0].Type {
		return ""
	}
	was, next := s.recordOf(removed[0]), added[0]
	var same int
	var different []string
	for _, name := range lists.Unique(slices.Concat(next.Desired.Keys(), was.Params.Keys())) {
		isGeneratedName := next.Name != "" && next.Desired.Text(name) == next.Name
		switch {
		case isGeneratedName, next.Desired[name].HasUnknown():
		case value.Equal(next.Desired[name], was.Params[name]):
			same++
		default:
			different = append(different, name)
		}
	}
	sentence := "The new " + s.names.Of(next.ID) + " has the same type"
	switch {
	case len(different) > 0:
		return sentence + ", but differs in " + some(different) + "."
	case same > 0:
		return sentence + ", and the same " + words.Count(same, "setting") + "."
	}
	return sentence + "."
}
