package cli

import (
	"cmp"
	"context"

	"reclaim/engine/app"
	"reclaim/engine/input/asset"
	"reclaim/ui/text"
)

var graphCommand = spec{
	use:   "graph [FILE|STACK]",
	short: "Draw resources, dependencies and changes",
	long: `Plans a template, or reads a plan file, and prints it as a diagram. An arrow
points from a resource to one that waits for it.`,
	example: `  reclaim graph orders.yaml --changes
  reclaim graph ci.plan --format dot`,
	flags:   templateFlags + "transform format changes ignore-cloudformation",
	anyArgs: true,
	writes:  true,
	run:     (*session).graph,
}

func (s *session) graph(ctx context.Context) error {
	r, err := s.opt.request(s.args)
	c := &app.Change{}
	switch err = cmp.Or(err, oneOf("--format", s.opt.format, "mermaid", "dot")); {
	case err != nil:
	case asset.IsPlanFile(r.Target):
		if r.Stack != "" || len(r.Parameters) > 0 {
			s.note("--stack and --parameters have no effect on a saved plan")
		}
		c.Plan, err = s.app.LoadPlan(ctx, r.Target)
	default:
		c, err = s.planAsking(ctx, r)
	}
	if err == nil {
		c.Plan, err = c.Plan.Select(nil)
	}
	if err != nil {
		return err
	}
	g := text.GraphOf(c.Plan, s.opt.changes)
	draw := map[string]func() string{"mermaid": g.Mermaid, "dot": g.DOT}[s.opt.format]
	s.rep.stack, s.rep.result, s.rep.text = c.Plan.Stack.String(), g, draw()
	return nil
}
