package app

import (
	"context"
	"fmt"

	"reclaim/engine/decide"
	"reclaim/engine/input/cfn"
	"reclaim/engine/model/record"
	"reclaim/engine/planner"
	"reclaim/engine/state"
	"reclaim/engine/words"
)

// halfImported reports whether CloudFormation has yet to let go of a stack. The caller's own reads report an unreadable store.
func (a *App) halfImported(ctx context.Context, id record.StackID) bool {
	runs, _ := a.runs(ctx, id)
	return record.CustodyOf(runs).IsOnTrial()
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

// warnBeforeRecovery is warnIfHalfImported, but names no command that would go another way than the run that has stopped.
func (a *App) warnBeforeRecovery(ctx context.Context, id record.StackID) {
	runs, _ := a.runs(ctx, id) // The recovery reports an unreadable store.
	stopped := stoppedImport(runs)
	wasEndingTrial := len(runs) > 0 && runs[len(runs)-1].Verb == record.VerbDestroy
	wasRecording := stopped != nil && stopped.Verb == record.VerbImport // It may be meant as a trial.
	switch {
	case wasEndingTrial, wasRecording:
	case stopped != nil && a.lettingGo(ctx, id):
		again := a.inRegion(id.Scope, stopped.ResumeArgs(id.Name))
		a.notify(words.ImportLettingGo.With(a.Line(again...)))
	default:
		a.warnIfHalfImported(ctx, id)
	}
}

// stacksOfTrial reads what CloudFormation has of a stack whose trial is to end. It refuses if that stack is gone, as when an import was
// killed after it had deleted it. Nobody would know the resources afterwards (S50).
func (a *App) stacksOfTrial(ctx context.Context, id record.StackID) ([]*cfn.Stack, error) {
	if !a.halfImported(ctx, id) {
		return nil, nil
	}
	w, err := a.connect(ctx, id)
	if err != nil {
		return nil, err
	}
	stacks, err := cfn.ReadRemaining(ctx, w.cloud.CloudFormation(), id.Name)
	switch {
	case err != nil:
		return nil, fmt.Errorf("ask CloudFormation what it still has of %s: %w", id.Name, err)
	case len(stacks) == 0:
		return nil, words.TrialIsOver.With(id.Name, a.finishImportCommand(ctx, id)).AsRefusal()
	}
	return stacks, nil
}
