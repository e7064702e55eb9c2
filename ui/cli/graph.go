package cli

import (
	"context"

	"reclaim/engine/app/prepare"
	"reclaim/engine/input/asset"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/ui/text"
)

var graphCommand = spec{
	use:   "graph [FILE|STACK]",
	short: "Draw resources, dependencies and changes",
	long: `Plans a template, or reads a plan file, and prints it as a diagram. An arrow
points from a resource to one that waits for it.`,
	example: `  reclaim graph orders.yaml --changes
  reclaim graph ci.plan --format dot`,
	flags:     templateFlags + "transform format changes ignore-cloudformation",
	anyArgs:   true,
	writes:    true,
	onlyPlans: true,
	run:       (*session).graph,
}

func (s *session) graph(ctx context.Context) error {
	if err := oneOf("--format", s.opt.format, "mermaid", "dot"); err != nil {
		return err
	}
	whole, err := s.planToDraw(ctx)
	if err != nil {
		return err
	}
	p, err := whole.Select(nil)
	if err != nil {
		return err
	}
	g := text.GraphOf(p, s.opt.changes)
	s.rep.stack = p.Stack.String()
	s.rep.result = g
	if s.opt.format == "dot" {
		s.rep.text = g.DOT()
	} else {
		s.rep.text = g.Mermaid()
	}
	return nil
}

// planToDraw reads a plan file, or plans a template.
func (s *session) planToDraw(ctx context.Context) (*plan.Plan, error) {
	if inv := s.invocation(command.Plan); len(inv.Targets) == 1 && asset.IsPlanFile(inv.Targets[0]) {
		if inv.Stack != "" || len(inv.Parameters) > 0 {
			s.note("--stack and --parameters have no effect on a saved plan")
		}
		return s.app.StackInfo.LoadPlan(ctx, inv.Targets[0])
	}
	sel, err := s.selectStacks(ctx, command.Plan, prepare.Use{OneTemplate: true})
	if err != nil {
		return nil, err
	}
	r, err := s.planAsking(ctx, sel.Selection)
	if err != nil {
		return nil, err
	}
	return r.Steps[0].Change.Plan, nil
}
