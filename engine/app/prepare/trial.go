package prepare

import (
	"context"
	"fmt"

	"reclaim/engine/input/cfn"
	"reclaim/engine/model/record"
	"reclaim/engine/words"
)

// stacksOfTrial reads the CloudFormation stacks behind a trial (an unfinished import) that a destroy is about to end.
// It returns an error if the CloudFormation stack is gone, as when an import was killed after deleting that stack.
// Dropping the records would then leave the resources untracked (S50).
func (pl *Planner) stacksOfTrial(ctx context.Context, id record.StackID) ([]*cfn.Stack, error) {
	if onTrial, err := pl.stackInfo.HalfImported(ctx, id); !onTrial || err != nil {
		return nil, err
	}
	w, err := pl.Connect(ctx, id)
	if err != nil {
		return nil, err
	}
	stacks, err := cfn.ReadRemaining(ctx, w.Cloud.CloudFormation(), id.Name)
	switch {
	case err != nil:
		return nil, fmt.Errorf("ask CloudFormation what it still has of %s: %w", id.Name, err)
	case len(stacks) == 0:
		return nil, words.TrialIsOver.With(id.Name, pl.stackInfo.FinishImportCommand(ctx, id)).AsRefusal()
	}
	return stacks, nil
}
