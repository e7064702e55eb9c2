package cli

import (
	"cmp"
	"context"
	"errors"

	"reclaim/engine/app/prepare"
	"reclaim/engine/support/command"
	"reclaim/engine/words"
	"reclaim/ui/text/clean"
)

// withParameters repeats try, and asks for each parameter that it lacks. An empty answer gives up.
func withParameters[T any](ctx context.Context, s *session, try func() (T, error)) (T, error) {
	inPipeline := !s.app.StaysOpen && s.Getenv("CI") != "" // some CI jobs have a terminal
	attended := s.interactive() && !s.opt.Yes && !inPipeline
	var asked string
	for {
		result, err := try()
		missing, ok := errors.AsType[prepare.ParameterError](err)
		if !ok || !attended {
			return result, err
		}
		if missing.Name == asked { // the answer was refused, so say why
			s.note("%s", err)
		}
		answer, askErr := s.askParameter(ctx, missing)
		if answer == "" {
			return result, cmp.Or(askErr, err)
		}
		s.app.Selector.Binder.Supply(missing, answer)
		asked = missing.Name
	}
}

func (s *session) askParameter(ctx context.Context, missing prepare.ParameterError) (string, error) {
	prompt := "Parameter " + clean.Clean(missing.Name+" of "+missing.Stack())
	if missing.NoEcho {
		return s.askSecret(ctx, prompt+" (hidden; empty cancels): ")
	}
	return s.ask(ctx, prompt+" ("+words.Join("; ", clean.Clean(missing.Choices()), "empty cancels")+"): ")
}

// asking plans. It asks for missing parameters, and for the project's consent if a template has macros.
func asking[T any](ctx context.Context, s *session, makePlan func() (T, error)) (T, error) {
	made, err := withParameters(ctx, s, makePlan)
	question, needed := prepare.TransformQuestion(err)
	if !needed {
		return made, err
	}
	if err := s.require(ctx, question, "yes", err); err != nil {
		return made, err
	}
	if err := s.app.Selector.Binder.AllowTransform(); err != nil {
		return made, err
	}
	return withParameters(ctx, s, makePlan)
}

// offerBuild offers to add a build command to reclaim.yaml if planning has stopped for lack of a build. It reports
// whether the user has agreed, and the line was added.
func (s *session) offerBuild(ctx context.Context, stop error) (bool, error) {
	line := prepare.BuildToOffer(stop)
	name := commandName(s.cmd)
	mayAsk := (name == command.Plan || name == command.Deploy) && s.interactive() && !s.opt.Yes
	if line == "" || !mayAsk {
		return false, nil
	}
	yes, err := s.confirm(ctx, words.BuildQuestion.With(line).String(), "yes")
	if err != nil || !yes {
		return false, err
	}
	return true, s.app.Selector.AddBuild(line)
}
