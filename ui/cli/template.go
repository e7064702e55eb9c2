package cli

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"reclaim/engine/app"
	"reclaim/engine/input/asset"
)

// request returns the template, stack and parameters that the command line names. Its Target may be a saved plan.
func (o *options) request(args []string) (app.PlanRequest, error) {
	if o.member != nil {
		return o.member.Request, nil
	}
	takeOver, err := idValues("--take-over", o.takeOver)
	r := app.PlanRequest{Parameters: o.Parameters, Tags: o.Tags, ConfigEnv: o.ConfigEnv, Reset: o.Reset, TakeOver: takeOver, AsOf: o.AsOf, Moves: o.Moves}
	if o.file != "" {
		args = append(slices.Clip(args), strings.TrimPrefix(o.file, "file://"))
	}
	switch {
	case len(o.Context) > 0 || o.Exclusively:
		err = app.ErrNotCDK
	case len(args) > 1:
		err = fmt.Errorf("expected one template FILE or STACK, got %d arguments", len(args))
	case slices.Contains(args, ""): // an unset shell variable must not mean "the only stack"
		err = errors.New("expected a template FILE or STACK, got an empty argument")
	default:
		r.Target = at(args, 0)
		r.Stack = o.Stack
	}
	return r, err
}

// request is for commands that need a template.
func (s *session) request() (app.PlanRequest, error) {
	r, err := s.opt.request(s.args)
	if err == nil && asset.IsPlanFile(r.Target) {
		err = fmt.Errorf("%s is a saved plan, not a template. Next: %s", r.Target, s.app.Line("show", r.Target))
	}
	return r, err
}

func (s *session) planAsking(ctx context.Context, r app.PlanRequest) (*app.Change, error) {
	return asking(ctx, s, func() (*app.Change, error) { return s.app.Plan(ctx, r) })
}

// asking plans. It asks for missing parameters, and for the project's consent if a template has macros.
func asking[T any](ctx context.Context, s *session, makePlan func() (T, error)) (T, error) {
	made, err := withParameters(ctx, s, makePlan)
	question, needed := app.TransformQuestion(err)
	if !needed {
		return made, err
	}
	if err := s.require(ctx, question, "yes", err); err != nil {
		return made, err
	}
	if err := s.app.AllowTransform(); err != nil {
		return made, err
	}
	return withParameters(ctx, s, makePlan)
}
