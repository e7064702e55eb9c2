package move

import (
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/support/lists"
)

// Needed returns the moves without which some of a stack's resources cannot change as planned: those from and to their logical IDs,
// those that rewrite their records, and what must happen together with these. The records are from before the moves.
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

// bringsAlong reports whether a move cannot happen without another: that one frees its new address, or goes between the same two stacks.
// Resources that went there one by one would lose their dependencies on each other.
func bringsAlong(m, other record.Move) bool {
	sameRoute := m.BetweenStacks() && m.From.Stack == other.From.Stack && m.To.Stack == other.To.Stack
	return sameRoute || other.From == m.To
}
