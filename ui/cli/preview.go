package cli

import (
	"context"
	"slices"

	"reclaim/engine/app/runner"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/ui/text/describe"
)

// A proposal is what a command would run, with the review that its preview, its question and its result all count from.
type proposal struct {
	*runner.Proposal
	review *describe.Review
}

// withReview leaves out the outputs, since each run ends with them.
func withReview(p *runner.Proposal) proposal {
	parts := p.Bundle()
	for i, e := range parts {
		parts[i].Plan = new(*e.Plan)
		parts[i].Plan.Outputs = nil
	}
	return proposal{p, describe.NewReview(describe.PlanSetOf(p.PlanSet, parts))}
}

// preview shows what a proposal would do.
func (s *session) preview(ctx context.Context, p proposal, reviewed bool) {
	undoesEarlierTry := func(part *runner.Part) bool { return len(part.UpdatedEarlier) > 0 }
	if !p.Plan.HasChanges() && len(p.Plan.Guards) == 0 && !slices.ContainsFunc(p.Parts, undoesEarlierTry) {
		return
	}
	s.inOwnNames(ctx, p.review)
	s.rep.text += s.planText(p, reviewed)
	var warnings []string
	for _, part := range p.Parts {
		if !part.Plan.HasChanges() && !undoesEarlierTry(part) {
			continue
		}
		if flags := part.Flags(); flags.RollsBack() {
			if len(p.PlanSet.Steps) > 1 {
				s.rep.text += "\n"
				s.printf("in %s:", part.Path)
			}
			s.rep.text += s.page().OnFailure(part.Plan, s.Types.Lookup, part.AllowDataLoss, part.UpdatedEarlier, flags.UndoesUpdates())
		}
		if warning := s.app.Planner.CredentialsWarning(ctx, part.Change, p.ApprovedItems(part)); warning != "" {
			warnings = append(warnings, warning)
		}
	}
	if !s.watching.hasDeployed() && !s.isBrief() {
		s.rep.text += "\n"
	}
	for _, warning := range slices.Compact(warnings) {
		s.note("%s", warning)
	}
}

func (s *session) planText(p proposal, onlyHeading bool) string {
	r := p.review
	pg := s.page()
	pg.Given = p.Given
	pg.Asks = s.interactive() && !s.opt.Yes && s.watching == nil
	switch {
	case s.watching.hasDeployed():
		return pg.PlanRows(r)
	case onlyHeading:
		return pg.PlanHead(r)
	}
	pg.Preview = true
	return pg.Plan(r, command.Advice{})
}

// count says how much of the review some items of the proposal's merged plan are.
func (p proposal) count(items []*plan.Item) string { return p.review.Part(p.among(items)) }

// among returns a function that reports whether a resource of the review is one of some items of the merged plan.
func (p proposal) among(items []*plan.Item) func(*describe.Entry) bool {
	refs := map[record.Ref]bool{}
	for _, it := range items {
		refs[it.Ref()] = true
	}
	return func(e *describe.Entry) bool { return refs[p.refOf(e)] }
}

// refOf returns the ID and the generation that a resource of the review has in the merged plan.
func (p proposal) refOf(e *describe.Entry) record.Ref {
	return record.Ref{ID: p.review.Qualified(e.Stack, e.Item().ID), Gen: e.Item().Gen}
}

func isChange(it *plan.Item) bool { return it.Action != action.Noop }
