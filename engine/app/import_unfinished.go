package app

import (
	"context"
	"fmt"

	"reclaim/engine/decide"
	"reclaim/engine/model/record"
	"reclaim/engine/planner"
	"reclaim/engine/state"
	"reclaim/engine/words"
)

// halfImported reports whether CloudFormation has yet to let go of a stack. The caller's own reads report an unreadable store.
func (a *App) halfImported(ctx context.Context, id record.StackID) bool {
	runs, _ := a.runs(ctx, id)
	return record.HalfImported(runs)
}

// trialImporters is record.TrialImporters.
func (a *App) trialImporters(ctx context.Context, id record.StackID) []string {
	names, _ := read(ctx, a, func(v record.View) ([]string, error) { return record.TrialImporters(v, id), nil })
	return names
}

// trialObstacles is state.TrialObstacles.
func (a *App) trialObstacles(ctx context.Context, ids ...record.StackID) words.Facts {
	obstacles, _ := read(ctx, a, func(v record.View) (words.Facts, error) { return state.TrialObstacles(v, ids...), nil })
	return obstacles
}

// lettingGo is record.LettingGo.
func (a *App) lettingGo(ctx context.Context, id record.StackID) bool {
	begun, _ := read(ctx, a, func(v record.View) (bool, error) { return record.LettingGo(v, id), nil })
	return begun
}

func (a *App) finishImportCommand(ctx context.Context, id record.StackID) string {
	return decide.ImportCommand(a.flags(), id, a.trialImporters(ctx, id)...)
}

// warnIfHalfImported is for the commands whose plan has no note that says so, or that have no plan.
func (a *App) warnIfHalfImported(ctx context.Context, id record.StackID) {
	if a.halfImported(ctx, id) {
		a.notify(planner.UnfinishedImport(a.flags(), id, a.trialImporters(ctx, id), a.trialObstacles(ctx, id), a.lettingGo(ctx, id)))
	}
}

// checkCanLeaveToCloudFormation refuses to drop a stack's records if CloudFormation has given it up meanwhile, as when an import was
// killed after it had deleted the stack. Nobody would know the resources afterwards (S50).
func (a *App) checkCanLeaveToCloudFormation(ctx context.Context, w *workspace) error {
	if !a.halfImported(ctx, w.stack) {
		return nil
	}
	found, err := w.cloud.InCloudFormation(ctx, w.stack.Name)
	switch {
	case err != nil:
		return fmt.Errorf("ask CloudFormation whether it still has %s: %w", w.stack.Name, err)
	case !found:
		return words.TrialIsOver.With(w.stack.Name, a.finishImportCommand(ctx, w.stack)).AsRefusal()
	}
	return nil
}
