package cli

import (
	"context"
	"errors"

	"reclaim/engine/app/prepare"
	"reclaim/engine/support/command"
)

var rollbackCommand = spec{
	use:   "rollback RUN",
	short: "Roll back to the last good deploy before a run",
	long: `Returns the stack to the release that was live before RUN, as a plan that you
review. Old values are restored, replaced resources become current again, and
resources created since are deleted. Deleted revisions, such as a function's
version, are created again. To recreate any other deleted resource, use
"deploy --as-of RUN".

With --release, it rolls back every stack that RUN's release changed, in any of
the release's attempts. All updates come before any delete.

With --yes, or without a terminal, it only deletes what RUN created, unless you
add --release or --undo-updates, or write "undo-updates: true" in reclaim.yaml.

Secrets are not stored. If a change needs a secret, pass its earlier value.

If a rollback is interrupted, run it again. "reclaim history STACK" lists runs.`,
	example: `  reclaim rollback e-5c6b32bd
  reclaim rollback e-5c6b32bd --undo-updates --yes --scope $SCOPE
  reclaim rollback e-5c6b32bd --release --allow-revisions`,
	flags: deleteFlags + "release undo-updates allow-overwrite allow-replace allow-revisions allow-unguarded parameters only timeout resume take-lock",
	flagHelp: flagHelp{
		"allow-unguarded": "allow changing `ID` despite a guard that was just removed from reclaim.yaml",
		"resume":          "take a dead run's lock, then roll back",
		"parameters":      "the earlier value of a secret: `NAME=VALUE`, or file://FILE",
	},
	writes: true,
	run:    (*session).rollback,
}

func (s *session) rollback(ctx context.Context) error {
	isReviewed := s.interactive() && !s.opt.Yes
	s.opt.UndoUpdates = s.opt.UndoUpdates || isReviewed
	err := s.change(ctx, command.Rollback)
	if errors.Is(err, prepare.ErrReleaseIsGone) {
		s.printf("%s", err)
		s.rep.result = newSelection(&prepare.Selection{OfApp: true}).result
		return nil
	}
	return err
}
