package repair

import (
	"cmp"
	"maps"
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/words"
)

// This file lists the moves of a release as steps. A move gives a deployed resource another logical ID or another
// stack. Its step is:
//   - unknown, if one of the two stacks still has the move as open;
//   - done, if the record has arrived in the destination, or has left the source;
//   - otherwise not started.

// moveSteps returns one step for each move of a release. Both of a move's stacks plan it, and the first stack to start
// applies it, so a move can be done although its destination has no run.
func moveSteps(histories []*stackHistory) (steps []*trackedStep) {
	byStack := map[record.StackID]*stackHistory{}
	releaseRuns := map[string]bool{}
	for _, h := range histories {
		byStack[h.stack] = h
		maps.Copy(releaseRuns, h.releaseRuns)
	}
	type arrival struct {
		stack record.StackID
		id    string
	}
	isListed := map[arrival]bool{}
	for _, h := range histories {
		historyOf := func(a record.Address) *stackHistory {
			stack := record.StackID{Name: a.Stack, Scope: h.stack.Scope}
			return cmp.Or(byStack[stack], &stackHistory{stack: stack})
		}
		for _, m := range h.moves(releaseRuns) {
			to := historyOf(m.To)
			if key := (arrival{to.stack, m.To.ID}); !isListed[key] {
				isListed[key] = true
				steps = append(steps, moveStep(m, historyOf(m.From), to))
			}
		}
	}
	return steps
}

// moves returns the moves that the stack's plan, tombstones and records show. A move may be listed more than once.
func (h *stackHistory) moves(releaseRuns map[string]bool) (moves []record.Move) {
	if h.plan != nil {
		moves = slices.Clone(h.plan.Moves)
	}
	moves = append(moves, h.openMoves...)
	for i := range h.records {
		r := &h.records[i]
		if len(r.MovedFrom) == 0 {
			continue
		}
		if last := r.MovedFrom[len(r.MovedFrom)-1]; last.Gen == r.Gen && releaseRuns[last.RunID] {
			moves = append(moves, record.Move{From: last.From, To: r.Address(), Gen: r.Gen, Physical: r.Physical})
		}
	}
	return moves
}

// moveStep returns the step of a move. The commit in the source stack decides a move. That stack may be outside the
// release, so the record in the destination is accepted as evidence too.
func moveStep(m record.Move, from, to *stackHistory) *trackedStep {
	source := record.Ref{ID: m.From.ID, Gen: m.Gen}
	s := to.newStep(record.Ref{ID: m.To.ID, Gen: m.Gen}, StepMove)
	s.From = m.From
	s.Physical = m.Physical
	s.Type = cmp.Or(s.Type, from.newStep(source, StepMove).Type)
	arrived := to.objects[s.Ref()].record
	hasArrived := arrived != nil && arrived.Physical == m.Physical && arrived.LastAddress() == m.From
	stayed := from.objects[source].record
	hasLeft := from.moveEntries[source] && (stayed == nil || stayed.Physical != m.Physical)
	isThisMove := func(open record.Move) bool { return open.From == m.From && open.To == m.To }
	switch {
	case slices.ContainsFunc(slices.Concat(from.openMoves, to.openMoves), isThisMove):
		s.set(StepUnknown, words.MoveOpen.With(m).String())
	case hasArrived, hasLeft:
		s.State = StepDone
	}
	return s
}
