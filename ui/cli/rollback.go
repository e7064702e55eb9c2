package cli

import (
	"context"

	"github.com/spf13/cobra"
)

func (s *session) rollbackCommand() *cobra.Command {
	var o runFlags
	c := &cobra.Command{
		Use:   "rollback RUN",
		Short: "Delete what one run created",
		Long: `Deletes the resources that a run created, newest first. It skips those that were
taken over, are only probably yours, or are still in use. If the run replaced a
resource, the old one becomes current again; this fails if the old one is gone.

It does not undo updates or deletes. For those, deploy the earlier template.

If a rollback is cut off, run it again. "reclaim history STACK" lists the runs.`,
		Args:              s.checkArgs,
		ValidArgsFunction: s.completeArgs(s.runs),
		RunE:              s.writes(func(ctx context.Context, args []string) error { return s.rollback(ctx, &o, args[0]) }),
	}
	s.addRunFlags(c.Flags(), &o)
	o.deleteFlag(c.Flags())
	onlyFlag(c.Flags(), &o.Only)
	return c
}

func (s *session) rollback(ctx context.Context, o *runFlags, run string) error {
	id, err := s.app.FindRun(ctx, run)
	if err != nil {
		return err
	}
	c, err := s.app.PlanRollback(ctx, id, run)
	if err != nil {
		return err
	}
	if len(c.Plan.Items) == 0 {
		o = &runFlags{} // a repeated rollback still names resources that are gone by now
	}
	return s.apply(ctx, c, o, false)
}
