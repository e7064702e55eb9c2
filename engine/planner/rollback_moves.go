package planner

import (
	"context"
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/model/verdict"
	"reclaim/engine/move"
	"reclaim/engine/plan"
	"reclaim/engine/words"
)

// This file undoes renames for a rollback or a deploy with --as-of. For example, the bad release moved the table Orders
// to Sales, and the earlier template still says Orders. The record must move back, or the plan would create an empty
// Orders. The move is "stuck" if another resource now has the ID Orders, or if the table's record has unfinished work.
//
// A rollback also makes implied moves (movecheck/revisions.go). For example, the release only renamed a function, but
// published a version and deleted the earlier one. Lambda would refuse to publish the same function once more, so the
// release's version takes the earlier version's logical ID.

// stuckMove is a move that cannot be reversed.
type stuckMove struct {
	at  string // the ID that the object keeps
	why words.Message
}

// reverseMoves returns the moves that undo the renames made within the stack since the earlier deploy. It saves the
// renames that cannot be undone in m.stuck.
func (m *maker) reverseMoves() []record.Move {
	moves := move.ReverseMoves(m.state.Records(), func(run string) bool { return slices.Contains(m.since, run) })
	if m.back == nil { // With --as-of, a resource that the earlier template lacks is removed under its current ID.
		moves = slices.DeleteFunc(moves, func(mv record.Move) bool {
			wanted := m.graph.Resource(mv.To.ID)
			return wanted == nil || wanted.Type != m.state.Peek(mv.From.ID).Type
		})
	} else {
		moves = slices.DeleteFunc(moves, m.isNeedlessForVersion)
	}
	m.stuck = map[string]stuckMove{}
	for i := 0; i < len(moves); i++ {
		if why, stuck := m.whyIrreversible(moves[i], moves); stuck {
			m.stuck[moves[i].To.ID] = stuckMove{at: moves[i].From.ID, why: why}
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
	case m.state.Current(mv.To.ID) != nil && !vacated:
		return words.RollbackIDTaken.With(mv.From.ID), true
	case slices.ContainsFunc(m.state.Generations(mv.From.ID), unfinished):
		return words.RollbackMoveUnfinished.With(mv.From.ID), true
	}
	return words.Message{}, false
}

// blockIfStuck blocks a resource whose object was moved to another logical ID, if that move cannot be reversed.
func (m *maker) blockIfStuck(it *plan.Item) {
	stuck, isStuck := m.stuck[it.ID]
	if !isStuck {
		return
	}
	it.Block(verdict.NotRolledBack, stuck.why)
	if m.back == nil {
		it.Also(words.AsOfWithoutMoves.With())
	}
}

// staysMoved reports whether the object with this ID should move back, and cannot.
func (m *maker) staysMoved(id string) bool {
	for _, stuck := range m.stuck {
		if stuck.at == id {
			return true
		}
	}
	return false
}

// assumeMovedBack chooses a rollback's reverse moves, and switches the planner to the records as they will be
// afterwards.
func (m *maker) assumeMovedBack(ctx context.Context) error {
	stacks, err := m.movableStacks(ctx, Neighbours{})
	if err != nil {
		return err
	}
	moves := slices.Concat(m.reverseMoves(), m.opts.Move.Implied)
	for _, mv := range moves {
		m.back.movesBack[mv.To.ID] = true
	}
	m.moves = move.Reverse(m.moveEnv(), stacks[0], moves)
	return m.assumeMoved(ctx, moves)
}

// isNeedlessForVersion reports whether a reverse move would give a version a logical ID that the earlier template
// lacks. A repeated rollback would otherwise reverse the implied move of its first attempt.
func (m *maker) isNeedlessForVersion(mv record.Move) bool {
	p, isKnown := m.env.Cloud.Provider(m.state.Peek(mv.From.ID).Type)
	return isKnown && p.Schema().OnePerEdit && !m.inTemplate(mv.To.ID)
}
