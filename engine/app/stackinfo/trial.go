package stackinfo

import (
	"context"

	"reclaim/engine/app/workspace"
	"reclaim/engine/decide"
	"reclaim/engine/model/record"
	"reclaim/engine/planner"
	"reclaim/engine/state"
	"reclaim/engine/support/optional"
	"reclaim/engine/words"
)

// HalfImported reports whether CloudFormation has yet to let go of a stack.
func (si *Reader) HalfImported(ctx context.Context, id record.StackID) (bool, error) {
	runs, err := si.Runs(ctx, id)
	return record.CustodyOf(runs).IsOnTrial(), err
}

// TrialImporters is record.TrialImporters.
func (si *Reader) TrialImporters(ctx context.Context, id record.StackID) ([]string, error) {
	return workspace.Read(ctx, si.Workspace, func(v record.View) ([]string, error) { return record.TrialImporters(v, id) })
}

// TrialObstacles is state.TrialObstacles, for advice.
func (si *Reader) TrialObstacles(ctx context.Context, ids ...record.StackID) words.Messages {
	return optional.Value(workspace.Read(ctx, si.Workspace, func(v record.View) (words.Messages, error) { return state.TrialObstacles(v, ids...) }))
}

// LettingGo is record.LettingGo, to choose the wording of a message.
func (si *Reader) LettingGo(ctx context.Context, id record.StackID) bool {
	return optional.Value(workspace.Read(ctx, si.Workspace, func(v record.View) (bool, error) { return record.LettingGo(v, id) }))
}

// FinishImportCommand ends a stack's trial by finishing its import, together with those of its importers.
func (si *Reader) FinishImportCommand(ctx context.Context, id record.StackID) string {
	return decide.ImportCommand(si.Flags(), id, optional.Value(si.TrialImporters(ctx, id))...)
}

// WarnIfHalfImported is for the commands whose plan has no note that says so, or that have no plan.
func (si *Reader) WarnIfHalfImported(ctx context.Context, id record.StackID) {
	if optional.Value(si.HalfImported(ctx, id)) {
		importers := optional.Value(si.TrialImporters(ctx, id))
		si.Tell(planner.UnfinishedImport(si.Flags(), id, importers, si.TrialObstacles(ctx, id), si.LettingGo(ctx, id)))
	}
}

// WarnBeforeRecovery is WarnIfHalfImported, but names no command that would go another way than the run that has stopped.
func (si *Reader) WarnBeforeRecovery(ctx context.Context, id record.StackID) {
	runs := optional.Value(si.Runs(ctx, id))
	stopped := stoppedImport(runs)
	wasEndingTrial := len(runs) > 0 && runs[len(runs)-1].Verb == record.VerbDestroy
	wasRecording := stopped != nil && stopped.Verb == record.VerbImport // It may be meant as a trial.
	switch {
	case wasEndingTrial, wasRecording:
	case stopped != nil && si.LettingGo(ctx, id):
		again := si.InRegion(id.Scope, stopped.ResumeArgs(id.Name))
		si.Tell(words.ImportLettingGo.With(si.Line(again...)))
	default:
		si.WarnIfHalfImported(ctx, id)
	}
}
