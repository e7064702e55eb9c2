package planner

import (
	"context"
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/model/verdict"
	"reclaim/engine/move"
	"reclaim/engine/plan"
	"reclaim/engine/planner/pass"
	"reclaim/engine/words"
)

// This file undoes renames for a rollback or a deploy with --as-of. For example, the bad release moved the table Orders
// to Sales, and the earlier template still says Orders. The record must move back, or the plan would create an empty
// Orders. The move is "stuck" if another resource now has the ID Orders, or if the table's record has unfinished work.
//
// A rollback also makes implied moves (movecheck/revisions.go). For example, the release only renamed a function, but
// published a version and deleted the earlier one. Lambda would refuse to publish the same function once more, so the
// release's version takes the earlier version's logical ID.

// reverseMoves returns the moves that undo the renames made within the stack since the earlier deploy. It saves the
// renames that cannot be undone in m.Stuck.
func (m *maker) reverseMoves() []record.Move {
	moves := move.ReverseMoves(m.State.Records(), func(run string) bool { return slices.Contains(m.since, run) })
	if m.restoration == nil { // With --as-of, a resource that the earlier template lacks is removed under its current ID.
		moves = slices.DeleteFunc(moves, func(mv record.Move) bool {
			wanted := m.Graph.Resource(mv.To.ID)
			return wanted == nil || wanted.Type != m.State.Peek(mv.From.ID).Type
		})
	} else {
		moves = slices.DeleteFunc(moves, m.isNeedlessForVersion)
	}
	m.Stuck = map[string]pass.StuckMove{}
	for i := 0; i < len(moves); i++ {
		if why, stuck := m.whyIrreversible(moves[i], moves); stuck {
			m.Stuck[moves[i].To.ID] = pass.StuckMove{At: moves[i].From.ID, Why: why}
			moves = slices.Delete(moves, i, i+1)
			i = -1 // Start again, because another move may have needed the ID that this move would have freed.
		}
	}
	return moves
}

// whyIrreversible reports whether a reverse move is impossible, and why.
func (m *maker) whyIrreversible(mv record.Move, all []record.Move) (why words.Message, stuck bool) {
	vacated := slices.ContainsFunc(all, func(other record.Move) bool { return other.From == mv.To })
	unfinished := func(r record.Record) bool { return move.Unfinished(&r) }
	switch {
	case m.State.Current(mv.To.ID) != nil && !vacated:
		return words.RollbackIDTaken.With(mv.From.ID), true
	case slices.ContainsFunc(m.State.Generations(mv.From.ID), unfinished):
		return words.RollbackMoveUnfinished.With(mv.From.ID), true
	}
	return words.Message{}, false
}

// blockIfStuck blocks a resource whose object was moved to another logical ID, if that move cannot be reversed.
func (m *maker) blockIfStuck(it *plan.Item) {
	stuck, isStuck := m.Stuck[it.ID]
	if !isStuck {
		return
	}
	it.Block(verdict.NotRolledBack, stuck.Why)
	if m.restoration == nil {
		it.Also(words.AsOfWithoutMoves.With())
	}
}

// assumeMovedBack chooses a rollback's reverse moves, and switches the planner to the records as they will be
// afterwards.
func (m *maker) assumeMovedBack(ctx context.Context) error {
	stacks, err := m.movableStacks(ctx, Neighbours{})
	if err != nil {
		return err
	}
	moves := slices.Concat(m.reverseMoves(), m.Request.Move.Implied)
	for _, mv := range moves {
		m.restoration.movesBack[mv.To.ID] = true
	}
	m.Moves = move.Reverse(m.moveEnv(), stacks[0], moves)
	return m.assumeMoved(ctx, moves)
}

// isNeedlessForVersion reports whether a reverse move would give a version a logical ID that the earlier template
// lacks. A repeated rollback would otherwise reverse the implied move of its first attempt.
func (m *maker) isNeedlessForVersion(mv record.Move) bool {
	p, isKnown := m.Env.Cloud.Provider(m.State.Peek(mv.From.ID).Type)
	return isKnown && p.Schema().OnePerEdit && !m.InTemplate(mv.To.ID)
}
