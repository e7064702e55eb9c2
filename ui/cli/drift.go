package cli

import (
	"context"
	"fmt"

	"github.com/spf13/cobra"

	"reclaim/engine/deploy"
	"reclaim/engine/plan"
)

type driftJSON struct {
	*plan.Drift
	Next []string `json:"next"`
}

func (s *session) driftCommand() *cobra.Command {
	var detailed, all bool
	c := &cobra.Command{
		Use:     "drift STACK",
		Aliases: []string{"refresh"},
		Short:   "Find changes made outside Reclaim",
		Long: `Compares each resource with what was last deployed. It needs no template and
changes nothing. Fields that AWS does not return count as unverified, not drift.

Exits 3 if resources are uncertain, and 4 if one could not be read.`,
		Args:              s.checkArgs,
		ValidArgsFunction: s.completeArgs(s.stackNames),
		RunE:              s.reads(func(ctx context.Context, args []string) error { return s.drift(ctx, args[0], detailed, all) }),
	}
	c.Flags().BoolVar(&detailed, "detailed-exitcode", false, "exit 2 if there is drift")
	allFlag(c.Flags(), &all)
	s.parallelFlag(c.Flags())
	return c
}

func (s *session) drift(ctx context.Context, stack string, detailed, all bool) error {
	id, err := s.stack(ctx, stack)
	if err != nil {
		return err
	}
	d, next, err := s.app.Drift(ctx, id)
	if err != nil {
		return err
	}
	for _, it := range d.Items {
		code := deploy.ExitBlocked
		if it.State == plan.DriftUnfinished {
			code = deploy.ExitUncertain
		} else if !it.State.Unknown() {
			continue
		}
		s.rep.problem(Problem{Exit: code, ID: it.ID, Message: fmt.Sprintf("%s: %s", it.State, it.Detail), shown: true})
	}
	if detailed && d.Drifted() {
		s.rep.codes = []int{deploy.ExitChanges}
	}
	s.rep.result, s.rep.text = driftJSON{d, orEmpty(next)}, s.unfolded(all).Drift(d, next)
	return nil
}
