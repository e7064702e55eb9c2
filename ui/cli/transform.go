package cli

import (
	"context"

	"github.com/spf13/pflag"

	"reclaim/ui/app"
)

func (s *session) transformFlag(f *pflag.FlagSet) {
	f.BoolVar(&s.app.Transform, "transform", false, "expand SAM and macros through a temporary CloudFormation stack")
}

// planAsking plans, and asks for the project's consent if the template has macros.
func (s *session) planAsking(ctx context.Context, r app.PlanRequest) (*app.Change, error) {
	c, err := s.app.Plan(ctx, r)
	question, needed := app.TransformQuestion(err)
	if !needed {
		return c, err
	}
	if err := s.require(ctx, question, "yes", err); err != nil {
		return nil, err
	}
	if err := s.app.AllowTransform(); err != nil {
		return nil, err
	}
	return s.app.Plan(ctx, r)
}
