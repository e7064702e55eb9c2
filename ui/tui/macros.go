package tui

import (
	"context"

	"reclaim/ui/app"
	"reclaim/ui/tui/theme"
	"reclaim/ui/tui/widget"
)

// consentError means that a template cannot be planned until the user lets CloudFormation expand its macros.
type consentError struct{ question string }

func (consentError) Error() string {
	return "This template has macros that only CloudFormation can expand. D says what that takes, and asks."
}

func (s *planScreen) askConsent(consent consentError) {
	makePlan := s.planner
	q := &question{title: "Expand the macros?", verb: "allow", refusal: s.waiting, rest: func(int) widget.Text { return nil }}
	q.dangers.Say(theme.Plain, consent.question)
	q.yes = func() {
		s.replan(func(ctx context.Context) (*app.Change, error) {
			if err := s.app.AllowTransform(); err != nil {
				return nil, err
			}
			return makePlan(ctx)
		})
	}
	s.confirm(q)
}
