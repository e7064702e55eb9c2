package cli

import (
	"context"

	"github.com/spf13/cobra"

	"reclaim/engine/deploy"
	"reclaim/ui/app"
)

func (s *session) destroyCommand() *cobra.Command {
	var o runFlags
	c := &cobra.Command{
		Use:   "destroy STACK",
		Short: "Delete a stack's resources",
		Long: `Deletes the stack's resources, newest first, following each DeletionPolicy. It
needs no template. It reads each resource first, and leaves it alone if it is
not the recorded one. Data is deleted only with --allow-data-loss ID.

A stack that was never deployed is removed together with its plans.`,
		Args:              s.checkArgs,
		ValidArgsFunction: s.completeArgs(s.stackNames),
		RunE:              s.writes(func(ctx context.Context, args []string) error { return s.destroy(ctx, &o, args[0]) }),
	}
	f := c.Flags()
	s.addRunFlags(f, &o)
	o.deleteFlag(f)
	o.probablyYoursFlag(f)
	onlyFlag(f, &o.Only)
	return c
}

func (s *session) destroy(ctx context.Context, o *runFlags, stack string) error {
	id, err := s.unlockedStack(ctx, stack)
	if err != nil {
		return err
	}
	removed, err := s.app.RemoveIfOnlyPlanned(ctx, id)
	if err != nil {
		return err
	}
	if removed {
		summary := "Removed " + id.String() + " and its plans. It was never deployed."
		s.reportResult(&app.Result{Outcome: deploy.Outcome{Items: []deploy.ItemResult{}, Summary: summary}})
		return nil
	}
	c, err := s.app.PlanDestroy(ctx, id)
	if err != nil {
		return err
	}
	return s.apply(ctx, c, o, false)
}
