package app

import (
	"context"
	"slices"

	"reclaim/engine/input/cfn"
	"reclaim/engine/input/project"
	"reclaim/engine/model/record"
	"reclaim/engine/words"
)

// The guards of CloudFormation's stack end with it, so an import stores them as the stack's own (S80).

// carryGuards gives an import the guards of CloudFormation's stacks. Its lines include those that an earlier import has stored, since
// the user may have turned them off in CloudFormation to let this one finish.
func (a *App) carryGuards(ctx context.Context, im *Import) {
	stacks := im.stacks
	im.Guards = cfn.Guards(stacks)
	im.workspace.guards = record.GivenGuards{Guards: im.Guards}
	runs, _ := a.runs(ctx, im.Stack) // alreadyImported has read them
	if all := record.StoredGuards(runs).And(im.Guards...); len(all) > 0 {
		im.GuardLines = project.GuardLines(im.Stack.Name, all)
	}
	if slices.ContainsFunc(stacks, func(s *cfn.Stack) bool { return s.Policy != nil }) {
		im.GuardNotes = append(im.GuardNotes, words.ImportHasPolicy.With().String())
	}
	if len(stacks[0].Triggers) > 0 {
		im.GuardNotes = append(im.GuardNotes, words.ImportHasAlarms.With().String())
	}
}
