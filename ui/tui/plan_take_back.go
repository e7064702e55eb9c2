package tui

import (
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/ui/text/describe"
)

// This file has the two answers for a new resource whose earlier data was retained. For example, the bucket Files left
// the template and stayed in AWS, and now the template declares Files again:
//
//	○ reclaim it      uses the retained bucket again, with Key, FilesPolicy
//	○ start empty     creates a new bucket; the old one stays behind
//
// The first plans again, and followTakeBack then finds the bucket in the new plan. The second ticks the create.

// takeBackChoices returns the answers for an item of which describe.OffersTakeBack is true.
func (s *stackPlan) takeBackChoices(it *plan.Item) []choice {
	return lists.Map(s.whole.TakeBackAnswers(s.outline.Entry(it)), func(a describe.RowAnswer) choice {
		if a.Kind == describe.AnswerTakeOver {
			return choiceOf(a, func() {
				s.takingBack = a.Subject.Address()
				s.replanWith(a.Replan)
			})
		}
		c := choiceOf(a, func() { s.afterName(it, func() { s.setTicks([]*plan.Item{it}, true) }) })
		c.chosen = s.ticked[it]
		return c
	})
}

// takenBack returns the item of the data that the user has just asked for, with its stack. The item is nil if there is none.
func (s *planScreen) takenBack() (*stackPlan, *plan.Item) {
	for _, st := range s.stacks {
		if it := st.plan.Item(s.takingBack.ID, 0); it != nil && st.stack.Name == s.takingBack.Stack {
			return st, it
		}
	}
	return nil, nil
}

// tickTakenBack ticks that data unless that would lose any, or needs its name. It must precede askForTicks, which would ask for this tick.
func (s *planScreen) tickTakenBack() {
	if st, it := s.takenBack(); it != nil && it.Action == action.Reclaim && it.Consent(plan.InUI) <= plan.OwnTick {
		st.setTicks([]*plan.Item{it}, true)
	}
}

// followTakeBack moves the cursor to that data.
func (s *planScreen) followTakeBack() {
	if st, it := s.takenBack(); it != nil {
		st.goTo(it)
	}
	s.takingBack = record.Address{}
}
