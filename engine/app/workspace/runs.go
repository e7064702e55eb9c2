package workspace

import (
	"cmp"
	"context"
	"path/filepath"
	"slices"

	"reclaim/engine/deploy"
	"reclaim/engine/model/record"
	"reclaim/engine/support/command"
	"reclaim/engine/words"
)

// MissingRuns returns a warning if there are event files for runs that the store has no record of, which happens when
// the store is restored from an old backup. It returns nil if no run is missing. The zero stack means all stacks.
func MissingRuns(ctx context.Context, st Store, stack record.StackID) (*words.Message, error) {
	files, err := st.UnknownRuns(ctx, stack)
	if err != nil || len(files) == 0 {
		return nil, err
	}
	whose := stack.String()
	if stack == (record.StackID{}) {
		whose = words.StackOrImporter.With().String()
	}
	move := command.Shell(slices.Concat([]string{"mv"}, files, []string{st.Dir() + string(filepath.Separator)})...)
	return new(words.OlderCopy.With(words.Count(len(files), "run"), whose, move)), nil
}

// CheckNoRunMissing returns an error with the "blocked" exit code if MissingRuns finds that the store is an old copy.
func CheckNoRunMissing(ctx context.Context, st Store, stack record.StackID) error {
	outdated, err := MissingRuns(ctx, st, stack)
	if outdated == nil {
		return err
	}
	return WithExit(deploy.ExitBlocked, *outdated)
}

// Runs returns a stack's runs, oldest first. They are shared: do not change them.
func (ws *Workspace) Runs(ctx context.Context, id record.StackID) ([]record.Run, error) {
	return ws.Read(ctx, func(v record.View) ([]record.Run, error) { return v.Runs(id) })
}

// RunsOf returns a stack's runs, newest first. The list is the caller's own, but the runs' maps and slices are shared.
func RunsOf(v record.View, id record.StackID) ([]record.Run, error) {
	runs, err := v.Runs(id)
	newestFirst := slices.Clone(runs)
	slices.Reverse(newestFirst)
	return newestFirst, err
}

// LastDeploy returns a stack's newest deploy that was not rolled back, even if that deploy failed. It returns the zero
// Run if there is none, or if the stack has been destroyed since.
func (ws *Workspace) LastDeploy(ctx context.Context, id record.StackID) (record.Run, error) {
	runs, err := ws.Runs(ctx, id)
	return *cmp.Or(record.LastDeploy(runs), &record.Run{}), err
}
