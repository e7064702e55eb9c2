package cli

import "context"

var rollbackCommand = spec{
	use:   "rollback RUN",
	short: "Delete what one run created",
	long: `Deletes the resources that a run created, newest first. It skips those that were
taken over, are only probably yours, or are still in use. If the run replaced a
resource, the old one becomes current again; this fails if the old one is gone.

It does not undo updates or deletes. For those, deploy the earlier template.

If a rollback is cut off, run it again. "reclaim history STACK" lists the runs.`,
	flags:    deleteFlags + "only resume take-lock",
	flagHelp: flagHelp{"resume": "take a dead run's lock, then roll back"},
	writes:   true,
	run:      (*session).rollback,
}

func (s *session) rollback(ctx context.Context) error {
	id, err := s.app.FindRun(ctx, s.arg(0))
	if err == nil {
		err = s.resume(ctx, s.app.CheckUnlocked(ctx, id), false)
	}
	if err != nil {
		return err
	}
	c, err := s.app.PlanRollback(ctx, id, s.arg(0))
	if err != nil {
		return err
	}
	return s.apply(ctx, c, false)
}
