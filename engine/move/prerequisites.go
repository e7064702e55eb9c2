package move

import (
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/support/lists"
)

// Needed returns the moves that must be applied for the changing resources to deploy as planned: moves from or to their
// logical IDs, moves of their dependencies, and any moves that those require. records must be from before the moves.
func Needed(moves []record.Move, stack string, records []record.Record, changing map[string]bool) []record.Move {
	used := map[string]bool{}
	for i := range records {
		after, _, _ := Record(&records[i], moves, "")
		if !changing[records[i].ID] && !changing[after.ID] {
			continue
		}
		for _, ref := range records[i].DependsOn {
			used[ref.ID] = true
		}
	}
	needed := lists.Filter(moves, func(m record.Move) bool {
		leaves := m.From.Stack == stack && (changing[m.From.ID] || used[m.From.ID])
		arrives := m.To.Stack == stack && changing[m.To.ID]
		return leaves || arrives
	})
	for i := 0; i < len(needed); i++ {
		for _, other := range moves {
			if bringsAlong(needed[i], other) && !slices.Contains(needed, other) {
				needed = append(needed, other)
			}
		}
	}
	return lists.Filter(moves, func(m record.Move) bool { return slices.Contains(needed, m) })
}

// bringsAlong reports whether m requires other, either because other frees m's target or because both go between the
// same two stacks. Resources that changed stacks one at a time would lose their dependencies on each other.
func bringsAlong(m, other record.Move) bool {
	sameRoute := m.BetweenStacks() && m.From.Stack == other.From.Stack && m.To.Stack == other.To.Stack
	return sameRoute || other.From == m.To
}
