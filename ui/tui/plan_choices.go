package tui

import (
	"fmt"
	"slices"

	"reclaim/engine/model/action"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/ui/text/describe"
)

// This file decides which answers the pane offers for a resource of the plan. Most kinds have their own file.
// The answers here are for a name that is already taken in AWS, and for an update that may turn out to need a
// replacement.

// itemChoices are the choices for removed or returning data, a name that is taken, a failed request, or a change that may need a
// replacement.
func (s *stackPlan) itemChoices(it *plan.Item) []choice {
	if s.whole.IsForecast() {
		return nil
	}
	if len(it.LooksMoved) > 0 {
		return s.moveChoices(it)
	}
	if describe.OffersTakeBack(it) {
		return s.takeBackChoices(it)
	}
	if choices := s.dataChoices(it); choices != nil {
		return choices
	}
	if it.MayAcceptFailure() && s.plan.Verb == plan.VerbDeploy {
		return s.failureChoices(it)
	}
	if it.ReplacementApprovals() != nil {
		return s.replacementChoices(it)
	}
	if it.Action == action.Replace && it.CanRun() && it.NeedsStackName(it.Needs, plan.InUI) {
		return s.keepChoices(it, nil)
	}
	if !describe.AdvisesTakeOver(it) {
		return nil
	}
	return lists.Map(s.whole.TakenNameAnswers(s.outline.Entry(it), s.whole.Size.Runnable() > 0), func(a describe.RowAnswer) choice {
		c := choiceOf(a, func() { s.tell(s.nameOf(it) + " stays out of this deploy.") })
		switch a.Kind {
		case describe.AnswerEdit:
			c.effect = "opens the template: rename it under " + it.ID + ", then " + s.replanKey()
			c.do = s.editKey().Do
		case describe.AnswerTakeOver:
			c.do = func() { s.replanWith(a.Replan) }
		}
		return c
	})
}

func (s *stackPlan) replacementChoices(it *plan.Item) []choice {
	allow := func(on bool) {
		s.mayReplace[it] = on
		s.acceptsFailure[it] = false
		s.setTicks([]*plan.Item{it}, on || s.ticked[it])
	}
	return []choice{
		{purpose: describe.ToKeep, name: "only change", effect: "stops if it must be replaced", chosen: !s.mayReplace[it], do: func() { allow(false) }},
		{purpose: describe.ToReplace, name: "may replace", effect: s.replacementCost(it), chosen: s.mayReplace[it], do: func() {
			needsName := func(approval plan.Approval) bool { return it.ConsentFor(approval, plan.InUI) >= plan.OwnName }
			if slices.ContainsFunc(slices.Concat(it.Needs, it.ReplacementApprovals()), needsName) {
				s.askRowName(it, capital(s.replacementCost(it))+". "+cost(it), func() { allow(true) })
			} else {
				allow(true)
			}
		}},
	}
}

// mayLoseData reports whether the replacement that an update may turn into would lose data.
func mayLoseData(it *plan.Item) bool {
	return slices.Contains(it.ReplacementApprovals(), plan.ApprovalDataLoss)
}

func (s *stackPlan) replacementCost(it *plan.Item) string {
	var data string
	if mayLoseData(it) {
		data = " with its data (" + describe.Contents(s.contents[it], s.app.Types.Data(it.Type), s.now()) + ")"
	}
	var unguarded string
	if slices.Contains(it.ReplacementApprovals(), plan.ApprovalUnguarded) {
		unguarded = ", without the policies or the cfn-init of its template"
	}
	return fmt.Sprintf("if needed, deletes the %s%s and creates a new one%s", describe.Noun(it.Type), data, unguarded)
}
