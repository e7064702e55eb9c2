package cli

import (
	"context"
	"slices"

	"reclaim/engine/app"
	"reclaim/engine/support/command"
	"reclaim/ui/text/describe"
)

// preview shows what a proposal would do.
func (s *session) preview(ctx context.Context, p *app.Proposal, reviewed bool) {
	if !p.Plan.HasChanges() {
		return
	}
	s.rep.text += s.planText(p, reviewed)
	var warnings []string
	for _, part := range p.Parts {
		if !part.Plan.HasChanges() {
			continue
		}
		if flags := part.Flags(); flags.RollsBack() {
			if len(p.Rollout.Steps) > 1 {
				s.rep.text += "\n"
				s.printf("in %s:", part.Path)
			}
			s.rep.text += s.page().OnFailure(part.Plan, s.Types.Lookup, part.AllowDataLoss, flags.UndoUpdates)
		}
		if warning := s.app.CredentialsWarning(ctx, part.Change, p.Approvals(part)); warning != "" {
			warnings = append(warnings, warning)
		}
	}
	s.rep.text += "\n"
	for _, warning := range slices.Compact(warnings) {
		s.note("%s", warning)
	}
}

// planText leaves out the outputs, since each run ends with them.
func (s *session) planText(p *app.Proposal, onlyHeading bool) string {
	parts := p.Bundle()
	for i, e := range parts {
		parts[i].Plan = new(*e.Plan)
		parts[i].Plan.Outputs = nil
	}
	pg := s.page()
	pg.Brief = !onlyHeading
	switch isAlone := len(p.Rollout.Steps) == 1; {
	case isAlone && onlyHeading:
		return pg.PlanHead(parts[0].Plan)
	case isAlone:
		return pg.Plan(parts[0].Plan, command.Advice{})
	case onlyHeading:
		return pg.RolloutHead(describe.RolloutOf(p.Rollout, parts))
	}
	return pg.Rollout(describe.RolloutOf(p.Rollout, parts), command.Advice{})
}
