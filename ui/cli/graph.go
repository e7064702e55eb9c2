package cli

import (
	"context"
	"fmt"

	"github.com/spf13/cobra"

	"reclaim/ui/app"
	"reclaim/ui/text"
)

type graphOptions struct {
	sourceFlags
	format  string
	changes bool
}

var graphFormats = map[string]func(text.Graph) string{"mermaid": text.Graph.Mermaid, "dot": text.Graph.DOT}

func (s *session) graphCommand() *cobra.Command {
	var o graphOptions
	c := &cobra.Command{
		Use:   "graph [FILE|STACK]",
		Short: "Draw resources, dependencies and changes",
		Long: `Plans a template, or reads a plan file, and prints it as a diagram. An arrow
points from a resource to one that waits for it.`,
		Example: `  reclaim graph orders.yaml --changes
  reclaim graph ci.plan --format dot`,
		ValidArgsFunction: s.completeTarget,
		RunE:              s.writes(func(ctx context.Context, args []string) error { return s.graph(ctx, &o, args) }),
	}
	o.add(c.Flags())
	s.transformFlag(c.Flags())
	c.Flags().StringVar(&o.format, "format", "mermaid", "`FORMAT`: mermaid or dot")
	c.Flags().BoolVar(&o.changes, "changes", false, "only what changes, and what that depends on")
	return c
}

func (s *session) graph(ctx context.Context, o *graphOptions, args []string) error {
	r, err := o.request(args)
	format, c := graphFormats[o.format], &app.Change{}
	switch {
	case err != nil:
	case format == nil:
		err = fmt.Errorf("--format %s: expected mermaid or dot", o.format)
	case app.IsPlanFile(r.Target):
		c.Plan, err = s.app.LoadPlan(ctx, r.Target)
	default:
		c, err = s.planAsking(ctx, r)
	}
	if err == nil {
		c.Plan, err = app.Select(c.Plan, nil)
	}
	if err != nil {
		return err
	}
	g := text.GraphOf(c.Plan, o.changes)
	s.rep.stack, s.rep.result, s.rep.text = c.Plan.Stack.String(), g, format(g)
	return nil
}
