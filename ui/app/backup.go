package app

import (
	"cmp"
	"context"
	"fmt"
	"path/filepath"
	"slices"

	"reclaim/engine/command"
	"reclaim/engine/deploy"
	"reclaim/engine/plan"
	"reclaim/engine/words"
)

// backup copies the store before a run drops records.
type backup struct {
	store Store
	path  string // of the first copy
}

func (b *backup) take(ctx context.Context, verb string) error {
	path, err := b.store.Backup(ctx, "", "before-"+verb)
	if err != nil {
		return fmt.Errorf("back up the store before the %s: %w. Nothing was changed", verb, err)
	}
	b.path = cmp.Or(b.path, path)
	return nil
}

// missingRuns detects a store that was restored from an old backup. It returns nil if no run is missing.
func (w *workspace) missingRuns(ctx context.Context) (*words.Fact, error) {
	files, err := w.store.UnknownRuns(ctx, w.stack)
	if err != nil || len(files) == 0 {
		return nil, err
	}
	move := command.Shell(slices.Concat([]string{"mv"}, files, []string{w.store.Dir() + string(filepath.Separator)})...)
	fact := words.OlderCopy.With(words.Plural(len(files), "run", "runs"), w.stack, move)
	return &fact, nil
}

// CheckStoreCurrent lets a deploy from an old backup only take resources back: no search finds all that the missing runs created.
// Apply checks this too. Call it earlier to fail before asking the user.
func (c *Change) CheckStoreCurrent(ctx context.Context) error {
	changes := func(it *plan.Item) bool { return it.CanRun() && it.Action != plan.Reclaim && it.Action != plan.Adopt }
	if c.workspace == nil || c.Plan.Verb != plan.VerbDeploy || !anyItem(c.Plan, changes) {
		return nil
	}
	outdated, err := c.workspace.missingRuns(ctx)
	if outdated == nil {
		return err
	}
	return WithExit(deploy.ExitBlocked, *outdated)
}
