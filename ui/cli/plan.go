package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	"reclaim/engine/deploy"
	"reclaim/engine/plan"
	"reclaim/ui/app"
	"reclaim/ui/text"
)

type planOptions struct {
	sourceFlags
	only                    []string
	out                     string
	detailed, all, markdown bool
}

type planJSON struct {
	*plan.Plan
	Next []string `json:"next"`
}

func (s *session) planCommand() *cobra.Command {
	var o planOptions
	c := &cobra.Command{
		Use:     "plan [FILE|STACK]",
		Aliases: []string{"diff", "preview"},
		Short:   "Show what a deploy would change, and why",
		Long: `Compares a template with the store and AWS. It changes no resource. The plan is
saved in the store, which is created if needed.

STACK is a stack in reclaim.yaml. With only one stack, you can leave it out.

Exits 3 if resources are uncertain, and 4 if a change is blocked.` + cdkHelp,
		Example: `  reclaim plan orders.yaml
  reclaim plan orders-prod --parameters file://prod.json
  reclaim plan cdk.out 'Prod/*'
  reclaim plan orders.yaml --out ci.plan --markdown --detailed-exitcode`,
		ValidArgsFunction: s.completeTarget,
		RunE:              s.writes(func(ctx context.Context, args []string) error { return s.plan(ctx, &o, args) }),
	}
	f := c.Flags()
	o.addForPlan(f)
	s.addTemplateFlags(f, &o.sourceFlags)
	s.parallelFlag(f)
	onlyFlag(f, &o.only)
	allFlag(f, &o.all)
	f.StringVar(&o.out, "out", "", "also write the plan to `FILE`")
	f.BoolVar(&o.detailed, "detailed-exitcode", false, "exit 2 if there are changes")
	f.BoolVar(&o.markdown, "markdown", false, "print a summary for a pull request")
	return c
}

func (s *session) plan(ctx context.Context, o *planOptions, args []string) error {
	if o.markdown && s.json {
		return errors.New("use --markdown or --json, not both")
	}
	if r, ok := s.cdkRequest(&o.sourceFlags, args); ok {
		return s.planCDK(ctx, o, r)
	}
	r, err := o.request(args)
	switch {
	case err != nil:
		return err
	case app.IsPlanFile(r.Target):
		return fmt.Errorf("%s is a saved plan, not a template. Next: %s", r.Target, s.app.Line("show", r.Target))
	}
	r.Only = o.only
	return s.planStack(ctx, o, r)
}

func (s *session) planStack(ctx context.Context, o *planOptions, r app.PlanRequest) error {
	c, saveErr := s.planAsking(ctx, r)
	if c == nil {
		return saveErr
	}
	given, err := (&consent{takeOvers: r.TakeOver}).grants(c.Plan)
	if err != nil {
		return err
	}
	s.noteUnused(c.Plan, given)
	if err := s.writePlan(o.out, c.Plan); err != nil {
		return err
	}
	next := s.app.NextAfterPlan(ctx, c, o.out)
	if lock, err := s.app.Lock(ctx, c.Plan.Stack); err != nil {
		return err
	} else if lock != nil {
		next = s.app.Locked(ctx, lock).Next
	}
	return cmp.Or(s.reportPlan(c.Plan, o, next), saveErr) // reading a plan needs no write access, so it is shown anyway
}

func (s *session) reportPlan(p *plan.Plan, o *planOptions, next []string) error {
	p, err := app.Select(p, nil)
	if err != nil {
		return err
	}
	s.rep.stack, s.rep.result = p.Stack.String(), planJSON{p, orEmpty(next)}
	if o.markdown {
		s.rep.text += text.Markdown(p, next, s.app.Line("show", text.Short(p.Fingerprint), "--all"))
	} else if !s.json {
		s.rep.text += s.unfolded(o.all).Plan(p, next)
	}
	for i := range p.Items {
		if it := &p.Items[i]; it.Action == plan.Blocked {
			s.rep.problem(Problem{Exit: app.BlockedExit(it), ID: it.ID, Message: app.BlockedReason(it), shown: true})
		}
	}
	if o.detailed && app.HasChanges(p) {
		s.rep.codes = append(s.rep.codes, deploy.ExitChanges)
	}
	return nil
}

func (s *session) writePlan(path string, p *plan.Plan) error {
	if path == "" {
		return nil
	}
	b, err := plan.Encode(p)
	if err != nil {
		return err
	}
	if err := app.ReplaceFile(path, b); err != nil {
		return fmt.Errorf("write plan %s: %w", path, err)
	}
	s.note("wrote the plan to %s", path)
	return nil
}
