package runner

import (
	"slices"

	"reclaim/engine/app/workspace"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file keeps a resource that has moved between stacks from existing twice (S67). For example, the user cuts the
// schedule Nightly out of the stack b, pastes it into the stack a, and deploys both with --yes. That approves the
// create in a, but not the delete in b, so the job would run twice a day. The user must pass --move, or approve the
// delete.

// checkMovesAnswered refuses a proposal with an UnansweredMove.
func (p *Proposal) checkMovesAnswered() error {
	if move, found := UnansweredMove(p.PlanSet.Selected(), p.approves); found {
		return workspace.BlockedBy(words.MoveUnanswered.With(move.From, move.To))
	}
	return nil
}

// UnansweredMove returns a suspected move between two of the plans' stacks, if the create is approved and the delete is
// not. Within one stack, the run would just delay the create. But a run cannot see another stack's approvals, so no
// stack may start (S67).
func UnansweredMove(plans plan.Bundle, approves func(record.StackID, *plan.Item) bool) (_ record.Move, found bool) {
	leavesOutDelete := func(stack record.StackID, id string) bool {
		return slices.ContainsFunc(plans, func(e plan.Entry) bool {
			it := e.Plan.Item(id, 0)
			plansDelete := e.Plan.Stack == stack && it != nil && it.DeletesObject()
			return plansDelete && !approves(stack, it)
		})
	}
	for _, e := range plans {
		for _, it := range lists.Where(e.Plan.Items, func(it *plan.Item) bool { return it.Action == action.Create }) {
			for _, s := range lists.Filter(it.LooksMoved, plan.Suggestion.BetweenStacks) {
				source := record.StackID{Name: s.From.Stack, Scope: e.Plan.Stack.Scope}
				if approves(e.Plan.Stack, it) && leavesOutDelete(source, s.From.ID) {
					return s.Typed, true
				}
			}
		}
	}
	return record.Move{}, false
}

func (p *Proposal) approves(stack record.StackID, it *plan.Item) bool {
	for _, part := range p.Parts {
		if part.Plan.Stack == stack {
			return plan.ApprovalsOf(p.ApprovedItems(part)).Covers(it)
		}
	}
	return false
}
