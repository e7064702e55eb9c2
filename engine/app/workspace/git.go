package workspace

import (
	"context"

	"reclaim/engine/input/project"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/words"
)

// HideFromGit makes git ignore a file that may contain secrets, and reports whether that was needed. A failure is only
// a warning, because the file has been written.
func (ws *Workspace) HideFromGit(ctx context.Context, file string) bool {
	hidden, err := project.HideFromGit(ctx, file)
	if err != nil {
		ws.Tell(words.NotHiddenFromGit.With(fileutil.Relative(file), err))
	}
	return hidden
}
