package cli

import (
	"context"
	"fmt"

	"reclaim/engine/app"
	"reclaim/engine/deploy"
	"reclaim/engine/plan"
)

var showCommand = spec{
	use:      "show [FINGERPRINT|FILE]",
	short:    "Show a saved plan, by default the last one",
	flags:    "stack all markdown",
	flagHelp: flagHelp{"stack": "show the last plan of `STACK`"},
	run:      (*session).show,
}

func (s *session) show(ctx context.Context) error {
	p, err := s.findPlan(ctx, s.arg(0), s.opt.stack)
	if err != nil {
		return err
	}
	c := &app.Change{Plan: p, OnlyOutputs: s.app.OnlyOutputs(ctx, p)}
	err = s.reportPlan(c, s.app.NextAfterPlan(ctx, c, s.arg(0)))
	for i := range s.rep.problems { // showing a blocked plan is no failure
		s.rep.problems[i].Exit = deploy.ExitDone
	}
	return err
}

func (s *session) findPlan(ctx context.Context, name, stack string) (*plan.Plan, error) {
	if name != "" {
		return s.app.LoadPlan(ctx, name)
	}
	ids, err := s.stackOrAll(ctx, stack)
	if err != nil {
		return nil, err
	}
	p, err := s.app.LastPlan(ctx, ids...)
	if err == nil && p == nil {
		err = fmt.Errorf("there is no plan yet. Next: %s", s.app.Line("plan", "FILE"))
	}
	return p, err
}
