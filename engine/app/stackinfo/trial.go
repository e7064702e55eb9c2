package stackinfo

import (
	"context"

	"reclaim/engine/decide"
	"reclaim/engine/model/record"
	"reclaim/engine/planner/custody"
	"reclaim/engine/state"
	"reclaim/engine/support/optional"
	"reclaim/engine/words"
)

// HalfImported reports whether a stack is on trial, which means that its import from CloudFormation has begun but is not
// finished.
func (si *Reader) HalfImported(ctx context.Context, id record.StackID) (bool, error) {
	runs, err := si.Runs(ctx, id)
	return record.CustodyOf(runs).IsOnTrial(), err
}

// TrialImporters returns the names of the stacks on trial that use a stack's outputs. See record.TrialImporters.
func (si *Reader) TrialImporters(ctx context.Context, id record.StackID) ([]string, error) {
	return si.Read(ctx, func(v record.View) ([]string, error) { return record.TrialImporters(v, id) })
}

// TrialObstacles returns the reasons why the stacks' trials cannot be ended. It ignores read errors, because the result
// is only used for advice.
func (si *Reader) TrialObstacles(ctx context.Context, ids ...record.StackID) words.Messages {
	return optional.Value(si.Read(ctx, func(v record.View) (words.Messages, error) { return state.TrialObstacles(v, ids...) }))
}

// LettingGo reports whether an import's last step may already have deleted the CloudFormation stack. It ignores read
// errors, because the result only selects the wording of a message.
func (si *Reader) LettingGo(ctx context.Context, id record.StackID) bool {
	return optional.Value(si.Read(ctx, func(v record.View) (bool, error) { return record.LettingGo(v, id) }))
}

// FinishImportCommand returns the command that finishes the import of a stack on trial, and of the stacks on trial that
// use its outputs.
func (si *Reader) FinishImportCommand(ctx context.Context, id record.StackID) string {
	return decide.ImportCommand(si.Flags(), id, optional.Value(si.TrialImporters(ctx, id))...)
}

// WarnIfHalfImported warns if a stack's import is unfinished. It is for commands that have no plan to carry that warning.
func (si *Reader) WarnIfHalfImported(ctx context.Context, id record.StackID) {
	if optional.Value(si.HalfImported(ctx, id)) {
		importers := optional.Value(si.TrialImporters(ctx, id))
		si.Tell(custody.UnfinishedImport(si.Flags(), id, importers, si.TrialObstacles(ctx, id), si.LettingGo(ctx, id)))
	}
}

// WarnBeforeRecovery is like WarnIfHalfImported, but never suggests a command that contradicts the interrupted run. For
// example, it does not suggest finishing an import while the trial is being ended.
func (si *Reader) WarnBeforeRecovery(ctx context.Context, id record.StackID) {
	runs := optional.Value(si.Runs(ctx, id))
	stopped := stoppedImport(runs)
	wasEndingTrial := len(runs) > 0 && runs[len(runs)-1].Verb == record.VerbDestroy
	wasRecording := stopped != nil && stopped.Verb == record.VerbImport // The user may have wanted only a trial.
	switch {
	case wasEndingTrial, wasRecording:
	case stopped != nil && si.LettingGo(ctx, id):
		again := si.InRegion(id.Scope, stopped.ResumeArgs(id.Name))
		si.Tell(words.ImportLettingGo.With(si.Line(again...)))
	default:
		si.WarnIfHalfImported(ctx, id)
	}
}
