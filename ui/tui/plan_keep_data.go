package tui

import (
	"context"
	"maps"
	"slices"

	"reclaim/engine/app/prepare"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/ui/text/describe"
)

// This file has the three answers for a row that removes data, such as the delete of the queue Jobs:
//
//	○ let it go   it stays in AWS, unmanaged, with JobsPolicy
//	○ delete it   deletes it with ALL MESSAGES
//	● later       it stays in the stack, and the next plan asks again
//
// The last two tick and untick the row. The first needs other plans, which retain the queue and its policy, so
// answerLetGo rewrites a copy of the plans. The originals are kept, so that the user can take the answer back.

// letGoAnswers are the resources that the user has let go on a plan screen.
type letGoAnswers struct {
	ids       map[record.StackID][]string
	asPlanned *prepare.PlanSet // without the answers
	rewritten *prepare.PlanSet // with them; the answers lapse once the screen shows other plans
}

// dataChoices returns the answers for an item, or nil unless it can be let go.
func (s *stackPlan) dataChoices(it *plan.Item) []choice {
	stay := s.whatStaysWith(it)
	if stay == nil && !slices.Contains(it.Needs, plan.ApprovalLetGo) {
		return nil
	}
	return s.keepChoices(it, stay)
}

// keepChoices returns the answers of describe.KeepAnswers.
func (s *stackPlan) keepChoices(it *plan.Item, stay []string) []choice {
	isLetGo := slices.Contains(it.Needs, plan.ApprovalLetGo)
	return lists.Map(describe.KeepAnswers(s.outline.Entry(it), s.app.Types.Data(it.Type), stay), func(a describe.RowAnswer) choice {
		keeps := a.Kind == describe.AnswerLeaveOut
		setTick := func() { s.setTicks([]*plan.Item{it}, !keeps) }
		c := choiceOf(a, setTick)
		c.chosen = s.ticked[it] != keeps
		switch {
		case keeps && isLetGo:
			c.do = func() { s.answerLetGo(it, false) }
		case a.Kind == describe.AnswerLetGo && !isLetGo:
			c.chosen = false
			c.do = func() { s.answerLetGo(it, true) }
		case a.Kind == describe.AnswerAsPlanned:
			c.do = func() { s.afterName(it, setTick) }
		}
		return c
	})
}

// whatStaysWith caches describe.StaysIfLetGo, which copies the plan.
func (s *stackPlan) whatStaysWith(it *plan.Item) []string {
	if _, isKnown := s.staysWith[it]; !isKnown {
		s.staysWith[it] = describe.StaysIfLetGo(s.plan, it, s.app.Types.Data)
	}
	return s.staysWith[it]
}

// answerLetGo shows the plans with or without the answer let-go for an item. It reads nothing from AWS.
func (s *stackPlan) answerLetGo(it *plan.Item, on bool) {
	answers := s.letGo
	if answers.rewritten != s.planSet {
		answers = letGoAnswers{ids: map[record.StackID][]string{}, asPlanned: s.planSet}
	}
	if !on && !slices.Contains(answers.ids[s.stack], it.ID) { // The plan was saved with the answer.
		s.refresh()
		return
	}
	answers.ids = maps.Clone(answers.ids)
	answers.ids[s.stack] = lists.Without(answers.ids[s.stack], it.ID)
	if on {
		answers.ids[s.stack] = append(answers.ids[s.stack], it.ID)
	}
	answers.rewritten = answers.asPlanned.Clone()
	s.letGo = answers
	s.replan(func(ctx context.Context) (*prepare.PlanSet, error) {
		ids := map[*prepare.Step][]string{}
		for _, step := range answers.rewritten.Planned() {
			ids[step] = answers.ids[step.PlannedStack()]
		}
		return answers.rewritten, s.app.Planner.LetGo(ctx, answers.rewritten, ids)
	})
}

// carryTicksOverLetGo keeps the ticks of a plan that answerLetGo has rewritten, and the cursor on the answered row.
// What is let go starts ticked, and what is no longer let go starts unticked.
func (s *stackPlan) carryTicksOverLetGo(old *review) {
	find := old.plan.Finder()
	var answered *plan.Item
	for i := range s.plan.Items {
		it := &s.plan.Items[i]
		before := find(it.ID, it.Gen)
		s.ticked[it] = old.ticked[before]
		s.byRename[it] = old.byRename[before]
		s.mayReplace[it] = old.mayReplace[before]
		s.acceptsFailure[it] = old.acceptsFailure[before]
		if it.LetsGo() != before.LetsGo() {
			s.ticked[it] = it.LetsGo()
			delete(s.declined, it)
		}
		if slices.Contains(it.Needs, plan.ApprovalLetGo) != slices.Contains(before.Needs, plan.ApprovalLetGo) {
			answered = it
		}
	}
	s.arrange()
	if answered != nil {
		s.goTo(answered)
	}
}
