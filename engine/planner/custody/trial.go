package custody

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"reclaim/engine/decide"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/planner/pass"
	"reclaim/engine/support/command"
	"reclaim/engine/words"
)

// This file has the messages and checks for a stack on trial. After "import --keep-stack", Reclaim manages the
// resources, and the CloudFormation stack still exists. The user then either finishes the import, which removes that
// stack, or ends the trial with a destroy, which drops only Reclaim's records.

// UnfinishedImport returns the message that a stack is on trial, with the commands that finish the import or end the
// trial. If the CloudFormation stack may already be deleted, it suggests only finishing. A saved plan can outlive the
// trial, so the message says for how long the suggested destroy is harmless.
func UnfinishedImport(flags command.Flags, stack record.StackID, importers []string, obstacles words.Messages, lettingGo bool) words.Message {
	finish := decide.ImportCommand(flags, stack, importers...)
	if lettingGo {
		return words.ImportLettingGo.With(finish)
	}
	if len(obstacles) > 0 {
		return words.TrialUnfinishedBlocks.With(finish, obstacles)
	}
	return words.ImportUnfinished.With(finish, EndTrialCommand(flags, stack, importers))
}

// EndTrialCommand returns the shell command that ends the trials of a stack's importers, and then the stack's own
// trial.
func EndTrialCommand(flags command.Flags, stack record.StackID, importers []string) string {
	var destroys []string
	for _, name := range append(slices.Clip(importers), stack.Name) {
		destroys = append(destroys, flags.Line("destroy", record.StackID{Name: name, Scope: stack.Scope}.String()))
	}
	return strings.Join(destroys, " && ")
}

// NoteInCloudFormation adds a note to a destroy plan if CloudFormation still manages the stack.
func NoteInCloudFormation(d *pass.Draft) {
	p := d.Plan
	switch {
	case !d.State.InCloudFormation():
	case d.EndsTrial():
		p.Note(words.TrialEnds.With(decide.ImportCommand(d.Env.Flags, d.Stack, d.State.TrialImporters...)))
		p.EndsTrial = true
	default:
		NoteTrial(d, p)
	}
}

// NoteTrial marks a plan that is made during a trial, and says how to finish the import.
func NoteTrial(d *pass.Draft, p *plan.Plan) {
	p.IsOfTrial = true
	p.Note(UnfinishedImport(d.Env.Flags, d.Stack, d.State.TrialImporters, d.State.TrialObstacles, d.State.LettingGo))
}

// MoveOnTrialError refuses a move out of a stack that CloudFormation still has.
type MoveOnTrialError struct {
	From   record.Address
	Finish string // the command that finishes the stack's import
}

func (e MoveOnTrialError) Error() string { return e.Unwrap().Error() }

// Unwrap returns the refusal, which gives the message code and the exit code.
func (e MoveOnTrialError) Unwrap() error {
	return words.MoveOutOfImported.With(e.From, e.Finish).AsRefusal()
}

// CheckMovesOutOfImports refuses to move a resource out of a stack that CloudFormation still has. Its new stack could delete it (S50).
func CheckMovesOutOfImports(ctx context.Context, d *pass.Draft) error {
	return d.Env.Store.Read(ctx, func(v record.View) error {
		for _, move := range d.Moves.Moves {
			if !move.BetweenStacks() {
				continue
			}
			from := record.StackID{Name: move.From.Stack, Scope: d.Stack.Scope}
			runs, err := v.Runs(from)
			if err != nil {
				return fmt.Errorf("read the history of %s: %w", from, err)
			}
			if record.CustodyOf(runs).IsOnTrial() {
				importers, err := record.TrialImporters(v, from)
				if err != nil {
					return err
				}
				return MoveOnTrialError{From: move.From, Finish: decide.ImportCommand(d.Env.Flags, from, importers...)}
			}
		}
		return nil
	})
}
