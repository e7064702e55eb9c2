package cli

import (
	"context"
	"path/filepath"
	"slices"

	"reclaim/engine/command"
	"reclaim/engine/deploy"
	"reclaim/engine/plan"
	"reclaim/engine/words"
)

// olderCopy says that the store lacks runs of the stack; nil where it lacks none.
func (w *work) olderCopy(ctx context.Context) (*words.Fact, error) {
	files, err := w.store.UnknownRuns(ctx, w.stack)
	if err != nil || len(files) == 0 {
		return nil, err
	}
	move := command.Shell(slices.Concat([]string{"mv"}, files, []string{w.store.Dir() + string(filepath.Separator)})...)
	fact := words.OlderCopy.With(words.Plural(len(files), "run", "runs"), w.stack, move)
	return &fact, nil
}

// refuseOlderCopy lets an older copy only take objects back: no search finds all that its missing runs created.
func (w *work) refuseOlderCopy(ctx context.Context, p *plan.Plan) error {
	if !slices.ContainsFunc(p.Items, func(it plan.Item) bool { return it.CanRun() && it.Action != plan.Reclaim && it.Action != plan.Adopt }) {
		return nil
	}
	older, err := w.olderCopy(ctx)
	if older == nil {
		return err
	}
	return withExit(deploy.ExitBlocked, *older)
}
