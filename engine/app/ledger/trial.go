package ledger

import (
	"context"

	"reclaim/engine/app/workspace"
	"reclaim/engine/decide"
	"reclaim/engine/model/record"
	"reclaim/engine/planner"
	"reclaim/engine/state"
	"reclaim/engine/words"
)

// HalfImported reports whether CloudFormation has yet to let go of a stack. The caller's own reads report an unreadable store.
func (lg *Ledger) HalfImported(ctx context.Context, id record.StackID) bool {
	runs, _ := lg.Runs(ctx, id)
	return record.CustodyOf(runs).IsOnTrial()
}

// TrialImporters is record.TrialImporters.
func (lg *Ledger) TrialImporters(ctx context.Context, id record.StackID) []string {
	names, _ := workspace.Read(ctx, lg.Workspace, func(v record.View) ([]string, error) { return record.TrialImporters(v, id), nil })
	return names
}

// TrialObstacles is state.TrialObstacles.
func (lg *Ledger) TrialObstacles(ctx context.Context, ids ...record.StackID) words.Facts {
	obstacles, _ := workspace.Read(ctx, lg.Workspace, func(v record.View) (words.Facts, error) { return state.TrialObstacles(v, ids...), nil })
	return obstacles
}

// LettingGo is record.LettingGo.
func (lg *Ledger) LettingGo(ctx context.Context, id record.StackID) bool {
	begun, _ := workspace.Read(ctx, lg.Workspace, func(v record.View) (bool, error) { return record.LettingGo(v, id), nil })
	return begun
}

// FinishImportCommand ends a stack's trial by finishing its import, together with those of its importers.
func (lg *Ledger) FinishImportCommand(ctx context.Context, id record.StackID) string {
	return decide.ImportCommand(lg.Flags(), id, lg.TrialImporters(ctx, id)...)
}

// WarnIfHalfImported is for the commands whose plan has no note that says so, or that have no plan.
func (lg *Ledger) WarnIfHalfImported(ctx context.Context, id record.StackID) {
	if lg.HalfImported(ctx, id) {
		lg.Tell(planner.UnfinishedImport(lg.Flags(), id, lg.TrialImporters(ctx, id), lg.TrialObstacles(ctx, id), lg.LettingGo(ctx, id)))
	}
}

// WarnBeforeRecovery is WarnIfHalfImported, but names no command that would go another way than the run that has stopped.
func (lg *Ledger) WarnBeforeRecovery(ctx context.Context, id record.StackID) {
	runs, _ := lg.Runs(ctx, id) // The recovery reports an unreadable store.
	stopped := stoppedImport(runs)
	wasEndingTrial := len(runs) > 0 && runs[len(runs)-1].Verb == record.VerbDestroy
	wasRecording := stopped != nil && stopped.Verb == record.VerbImport // It may be meant as a trial.
	switch {
	case wasEndingTrial, wasRecording:
	case stopped != nil && lg.LettingGo(ctx, id):
		again := lg.InRegion(id.Scope, stopped.ResumeArgs(id.Name))
		lg.Tell(words.ImportLettingGo.With(lg.Line(again...)))
	default:
		lg.WarnIfHalfImported(ctx, id)
	}
}
