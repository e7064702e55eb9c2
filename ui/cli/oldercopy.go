package cli

import (
	"context"
	"path/filepath"
	"slices"

	"reclaim/engine/command"
	"reclaim/engine/deploy"
	"reclaim/engine/words"
)

// refuseOlderCopy stops where the store lacks runs of the stack: a plan would create again what they made.
func (w *work) refuseOlderCopy(ctx context.Context) error {
	files, err := w.store.UnknownRuns(ctx, w.stack)
	if err != nil || len(files) == 0 {
		return err
	}
	move := command.Shell(slices.Concat([]string{"mv"}, files, []string{w.store.Dir() + string(filepath.Separator)})...)
	return withExit(deploy.ExitBlocked, words.OlderCopy.With(words.Plural(len(files), "run", "runs"), w.stack, move))
}
