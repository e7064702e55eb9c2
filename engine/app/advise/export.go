package advise

import (
	"context"

	"reclaim/engine/model/record"
	"reclaim/engine/support/command"
	"reclaim/engine/support/optional"
	"reclaim/engine/words"
)

// DeployAlone returns the command that deploys only this stack, since the rest of its app may be in CloudFormation already.
// It returns nil if the stack's source is not known.
func (a *Adviser) DeployAlone(ctx context.Context, id record.StackID) command.Suggestions {
	status, err := a.stackInfo.Status(ctx, id)
	if err != nil || status.Replan == nil {
		return nil
	}
	return command.Suggestions{status.Replan.As(command.Deploy).Suggest()}
}

// WarnIfExporting warns if a stack of this name has an unfinished export to CloudFormation. "reclaim inspect" sees only
// CloudFormation, so its advice could be wrong: recreating a failed stack would duplicate the exported resources.
func (a *Adviser) WarnIfExporting(ctx context.Context, name string) {
	for _, id := range optional.Value(a.StacksNamed(ctx, name)) {
		a.TellOfExport(ctx, id, a.Tell)
	}
}

// TellOfExport calls say with a warning if the stack has an unfinished export to CloudFormation.
func (a *Adviser) TellOfExport(ctx context.Context, id record.StackID, say func(words.Message)) {
	runs := optional.Value(a.Runs(ctx, id)) // An inspection and a review need no store.
	if record.CustodyOf(runs).Holder == record.Exporting {
		say(words.CFNExportInspected.With(id, a.Line("status", a.ShortName(ctx, id))))
	}
}
