package cli

import (
	"context"
	"fmt"

	"github.com/spf13/cobra"

	"reclaim/engine/deploy"
	"reclaim/engine/plan"
	"reclaim/ui/app"
)

func (s *session) showCommand() *cobra.Command {
	var o planOptions
	c := &cobra.Command{
		Use:               "show [FINGERPRINT|FILE]",
		Short:             "Show a saved plan, by default the last one",
		Args:              s.checkArgs,
		ValidArgsFunction: s.completeArgs(s.plans("")),
		RunE:              s.reads(func(ctx context.Context, args []string) error { return s.show(ctx, &o, arg(args, 0)) }),
	}
	c.Flags().StringVar(&o.stack, "stack", "", "show the last plan of `STACK`")
	allFlag(c.Flags(), &o.all)
	return c
}

func (s *session) show(ctx context.Context, o *planOptions, name string) error {
	p, err := s.findPlan(ctx, name, o.stack)
	if err != nil {
		return err
	}
	err = s.reportPlan(p, o, s.app.NextAfterPlan(ctx, &app.Change{Plan: p}, name))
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
