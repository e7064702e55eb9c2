package cli

import (
	"context"

	"reclaim/engine/support/command"
)

var rollbackCommand = spec{
	use:   "rollback RUN",
	short: "Return to the last good deploy before a run",
	long: `Returns the stack to the last complete deploy before RUN, as a plan that you
review: old values go back, replaced resources become current again, and what
was created since is deleted. Deleted revisions, such as a function's
version, are created again. For any other resource that is gone, use
"deploy --as-of RUN".

With --yes, or without a terminal, it only deletes what RUN created, unless you
add --undo-updates or write "undo-updates: true" in reclaim.yaml.

No secret is stored. If a change needs one, give its earlier value again.

If a rollback is cut off, run it again. "reclaim history STACK" lists the runs.`,
	example: `  reclaim rollback e-5c6b32bd
  reclaim rollback e-5c6b32bd --undo-updates --yes --scope $SCOPE`,
	flags: deleteFlags + "undo-updates allow-overwrite allow-replace allow-revisions allow-unguarded parameters only resume take-lock",
	flagHelp: flagHelp{
		"allow-unguarded": "allow changing `ID` past a guard that reclaim.yaml has just lifted",
		"resume":          "take a dead run's lock, then roll back",
		"parameters":      "the earlier value of a secret: `NAME=VALUE`, or file://FILE",
	},
	writes: true,
	run:    (*session).rollback,
}

func (s *session) rollback(ctx context.Context) error {
	isReviewed := s.interactive() && !s.opt.Yes
	s.opt.UndoUpdates = s.opt.UndoUpdates || isReviewed
	return s.change(ctx, command.Rollback)
}
