package runner

import (
	"reclaim/engine/app/workspace"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// checkMovesAnswered refuses to create a resource that may have moved from another stack of the plan set, unless that
// stack's delete is approved. Within one stack the create just waits, but no run sees the approvals of another (S67).
func (p *Proposal) checkMovesAnswered() error {
	for _, part := range p.Parts {
		for _, s := range lists.Filter(part.Plan.Suggestions(), plan.Suggestion.BetweenStacks) {
			it := part.Plan.Item(s.To.ID, 0)
			creates := s.To.Stack == part.Plan.Stack.Name && it != nil && it.Action == action.Create
			source := record.StackID{Name: s.From.Stack, Scope: part.Plan.Stack.Scope}
			if creates && p.approves(part.Plan.Stack, it) && p.leavesOutDelete(source, s.From.ID) {
				return workspace.BlockedBy(words.MoveUnanswered.With(s.Typed.From, s.Typed.To))
			}
		}
	}
	return nil
}

// leavesOutDelete reports whether a selected plan deletes a resource, and that delete is not approved.
func (p *Proposal) leavesOutDelete(stack record.StackID, id string) bool {
	for _, e := range p.PlanSet.Selected() {
		if it := e.Plan.Item(id, 0); e.Plan.Stack == stack && it != nil {
			return it.DeletesObject() && !p.approves(stack, it)
		}
	}
	return false
}

func (p *Proposal) approves(stack record.StackID, it *plan.Item) bool {
	for _, part := range p.Parts {
		if part.Plan.Stack == stack {
			return plan.GrantsOf(p.Approvals(part)).Covers(it)
		}
	}
	return false
}
