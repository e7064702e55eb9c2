package cli

import (
	"context"

	"reclaim/engine/app"
)

var rollbackCommand = spec{
	use:   "rollback RUN",
	short: "Return to the last good deploy before a run",
	long: `Returns the stack to the last complete deploy before RUN, as a plan that you
review: old values go back, replaced resources become current again, and what
was created since is deleted. It creates nothing. For a resource that is gone,
use "deploy --as-of RUN".

With --yes, or without a terminal, it only deletes what RUN created, unless you
add --undo-updates or write "undo-updates: true" in reclaim.yaml.

No secret is stored. If a change needs one, give its earlier value again.

If a rollback is cut off, run it again. "reclaim history STACK" lists the runs.`,
	example: `  reclaim rollback e-5c6b32bd
  reclaim rollback e-5c6b32bd --undo-updates --yes --scope $SCOPE`,
	flags: deleteFlags + "undo-updates allow-overwrite allow-replace allow-revisions parameters only resume take-lock",
	flagHelp: flagHelp{
		"resume":     "take a dead run's lock, then roll back",
		"parameters": "the earlier value of a secret: `NAME=VALUE`, or file://FILE",
	},
	writes: true,
	run:    (*session).rollback,
}

func (s *session) rollback(ctx context.Context) error {
	if err := s.useUndoSetting(); err != nil {
		return err
	}
	id, err := s.app.FindRun(ctx, s.arg(0))
	if err == nil {
		err = s.resume(ctx, s.app.CheckUnlocked(ctx, id), false)
	}
	if err != nil {
		return err
	}
	reviewed := s.interactive() && !s.opt.yes
	r := app.RollbackRequest{Stack: id, Run: s.arg(0), UndoUpdates: s.opt.UndoUpdates || reviewed, Parameters: s.opt.Parameters}
	c, err := withParameters(ctx, s, func() (*app.Change, error) { return s.app.PlanRollback(ctx, r) })
	if err != nil {
		return err
	}
	return s.apply(ctx, c, false)
}

// useUndoSetting lets reclaim.yaml stand in for --undo-updates.
func (s *session) useUndoSetting() error {
	always, err := s.app.UndoesUpdates()
	s.opt.UndoUpdates = s.opt.UndoUpdates || always
	return err
}
