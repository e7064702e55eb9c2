package cli

import (
	"cmp"
	"context"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"reclaim/engine/deploy"
	"reclaim/ui/app"
)

type destroyOptions struct {
	runFlags
	throwaway string
}

func (s *session) destroyCommand() *cobra.Command {
	var o destroyOptions
	c := &cobra.Command{
		Use:   "destroy STACK",
		Short: "Delete a stack's resources",
		Long: `Deletes the stack's resources, newest first, following each DeletionPolicy. It
needs no template. It reads each resource first, and leaves it alone if it is
not the recorded one. Data is deleted only with --allow-data-loss ID.

"destroy --throwaway NAME@ACCOUNT/REGION" stands for --yes, --scope and
--allow-delete '*'.

A stack that was never deployed is removed together with its plans.`,
		Args: func(c *cobra.Command, args []string) error {
			if o.throwaway != "" && len(args) == 0 {
				return nil
			}
			return s.checkArgs(c, args)
		},
		ValidArgsFunction: s.completeArgs(s.stackNames),
		RunE:              s.writes(func(ctx context.Context, args []string) error { return s.destroy(ctx, &o, arg(args, 0)) }),
	}
	f := c.Flags()
	s.addRunFlags(f, &o.runFlags)
	s.waitFlags(f, &o.runFlags)
	o.deleteFlag(f)
	o.probablyYoursFlag(f)
	onlyFlag(f, &o.Only)
	f.StringVar(&o.throwaway, "throwaway", "", "destroy `STACK` without asking; data must still be named")
	s.destroyTakesCDK(c, &o.runFlags)
	return c
}

func (s *session) destroy(ctx context.Context, o *destroyOptions, stack string) error {
	if stack != "" && o.throwaway != "" && stack != o.throwaway {
		return fmt.Errorf("--throwaway names %s, not %s. Nothing was changed", o.throwaway, stack)
	}
	id, err := s.unlockedStack(ctx, cmp.Or(stack, o.throwaway))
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
	if o.throwaway != "" {
		_, scope, _ := strings.Cut(o.throwaway, "@")
		s.app.Scope, o.yes, o.deletes = cmp.Or(s.app.Scope, scope), true, []string{"*"}
	}
	return s.apply(ctx, c, &o.runFlags, false)
}
