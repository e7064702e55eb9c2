package tui

import (
	"reclaim/engine/plan"
	"reclaim/ui/text/describe"
	"reclaim/ui/tui/theme"
	"reclaim/ui/tui/widget"
)

// After a failed update, AWS may show the new values although the resource does not work (S88). For example, a transit
// gateway has its new description, but the update has failed to stabilize. Its row in the next plan offers two answers.
// With "as planned", only a successful request counts as deployed. With "accept it", the user vouches that the gateway
// works, and the confirmation lists it under FAILURE ACCEPTED.

// failureChoices are the choices for a resource whose last request has failed or may have failed. Only the user's own
// choice accepts the failure: a ticked row does not, and the choice is not saved.
func (s *stackPlan) failureChoices(it *plan.Item) []choice {
	choose := func(accepts bool) {
		s.acceptsFailure[it] = accepts
		s.mayReplace[it] = false
		s.setTicks([]*plan.Item{it}, accepts || s.ticked[it])
	}
	isDefault := !s.acceptsFailure[it] && !s.mayReplace[it]
	first := choice{purpose: describe.ToKeep, name: "as planned", effect: "only a success counts as deployed", chosen: isDefault,
		do: func() { choose(false) }}
	if it.Marks.CannotRetry {
		first.effect = "it ends as blocked"
	}
	choices := []choice{first}
	if it.ReplacementApprovals() != nil {
		choices = append(choices, s.replacementChoices(it)[1:]...)
	}
	accept := choice{purpose: describe.ToTakeOver, name: "accept it", effect: "only if you have checked that it works",
		chosen: s.acceptsFailure[it], do: func() { s.afterName(it, func() { choose(true) }) }} // Accepting also ticks the row.
	return append(choices, accept)
}

// acceptedFailures lists the resources that the run would count as deployed although their requests have failed.
func (s *stackPlan) acceptedFailures() (out widget.Text) {
	accepted := s.itemsWhere(func(it *plan.Item) bool { return s.acceptsFailure[it] && s.sends(it) })
	var lines widget.Text
	for _, it := range accepted {
		entry(&lines, theme.Warn, s.outline.Entry(it).Sign, s.qualified(it), "counts as deployed despite a failed request")
	}
	titled(&out, theme.Warn, "FAILURE ACCEPTED", len(accepted), lines)
	return out
}
