package planner

import (
	"context"
	"fmt"

	"reclaim/engine/decide"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/words"
)

// UnfinishedImport says that CloudFormation still has a stack, and names the two ways to end that.
func UnfinishedImport(flags command.Flags, stack record.StackID) words.Fact {
	return words.ImportUnfinished.With(decide.ImportCommand(flags, stack), flags.Line("destroy", stack.String()))
}

// noteInCloudFormation adds to a plan of removals that CloudFormation still has the stack, if it does.
func (m *maker) noteInCloudFormation(p *plan.Plan) {
	switch {
	case !m.state.InCloudFormation():
	case p.Verb == plan.VerbDestroy && len(p.Removes) == 0:
		p.Note(words.TrialEnds.With(decide.ImportCommand(m.env.Flags, m.stack)))
	default:
		p.Note(UnfinishedImport(m.env.Flags, m.stack))
	}
}

// checkMovesOutOfImports refuses to move a resource out of a stack that CloudFormation still has. Its new stack could delete it (S50).
func (m *maker) checkMovesOutOfImports(ctx context.Context) error {
	return m.env.Store.Read(ctx, func(v record.View) error {
		for _, move := range m.moves.Moves {
			if !move.BetweenStacks() {
				continue
			}
			from := record.StackID{Name: move.From.Stack, Scope: m.stack.Scope}
			runs, err := v.Executions(from)
			if err != nil {
				return fmt.Errorf("read the history of %s: %w", from, err)
			}
			if record.HalfImported(runs) {
				return words.MoveOutOfImported.With(move.From, decide.ImportCommand(m.env.Flags, from)).AsRefusal()
			}
		}
		return nil
	})
}
