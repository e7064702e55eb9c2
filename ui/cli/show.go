package cli

import (
	"context"
	"fmt"

	"reclaim/engine/app/prepare"
	"reclaim/engine/deploy"
	"reclaim/engine/input/asset"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
)

var showCommand = spec{
	use:      "show [FINGERPRINT|FILE]",
	short:    "Show a saved plan, by default the last one",
	flags:    "stack all markdown",
	flagHelp: flagHelp{"stack": "show the last plan of `STACK`"},
	run:      (*session).show,
}

func (s *session) show(ctx context.Context) error {
	err := s.showPlans(ctx)
	for i := range s.rep.problems { // showing a blocked plan is no failure
		s.rep.problems[i].Exit = deploy.ExitDone
	}
	s.rep.codes = nil
	return err
}

func (s *session) showPlans(ctx context.Context) error {
	if asset.IsBundleFile(s.arg(0)) {
		return s.showApp(ctx, s.arg(0))
	}
	meansOneStack := s.arg(0) == "" && (s.opt.Stack != "" || s.json) // Scripts read one stack's plan from a bare "show --json".
	if !meansOneStack {
		if file := s.app.Planner.KeptAppPlan(ctx, s.arg(0)); file != "" {
			return s.showApp(ctx, file)
		}
	}
	p, err := s.findPlan(ctx, s.arg(0), s.opt.Stack)
	if err != nil {
		return err
	}
	s.app.MaskStacks(ctx, p.Stack)
	c := s.app.Planner.ChangeAsSaved(ctx, p)
	return s.reportPlan(ctx, c, s.app.Adviser.OnPlan(ctx, c, s.arg(0)))
}

func (s *session) showApp(ctx context.Context, file string) error {
	stacks, err := s.app.Selector.Select(ctx, command.Invocation{Verb: command.Deploy, Targets: []string{file}}, prepare.Use{})
	if err != nil {
		return err
	}
	sel := newSelection(stacks)
	defer s.endStacks(sel)
	r := s.app.Planner.AsSaved(ctx, sel.Selection)
	for _, step := range r.Steps {
		s.app.MaskStacks(ctx, step.Change.Plan.Stack)
		s.forStack(sel, func() error {
			_, err := s.replyWithPlan(step.Change, command.Advice{})
			return err
		})
	}
	s.reportPlanSet(ctx, sel, r, file)
	return nil
}

func (s *session) findPlan(ctx context.Context, name, stack string) (*plan.Plan, error) {
	if name != "" {
		return s.app.StackInfo.LoadPlan(ctx, name)
	}
	ids, err := s.stackOrAll(ctx, stack)
	if err != nil {
		return nil, err
	}
	p, err := s.app.StackInfo.LastPlan(ctx, ids...)
	if err == nil && p == nil {
		err = fmt.Errorf("there is no plan yet. Next: %s", s.app.Line("plan", "FILE"))
	}
	return p, err
}
