package move

import (
	"slices"

	"reclaim/engine/model/names"
	"reclaim/engine/model/record"
	"reclaim/engine/support/lists"
)

// acceptParts adds moves for the children of each construct that a chosen move renames, and reports whether it added
// any.
//
// Renaming the function Report to Daily implies that Report/ServiceRole becomes Daily/ServiceRole. A child moves only
// if its properties match too, so the user is still asked about an edited child (S67).
func (c *chooser) acceptParts(matches []Match) (accepted bool) {
	alike := lists.Filter(matches, func(m Match) bool { return !m.Evidence.Guessed() })
	if len(alike) == 0 {
		return false
	}
	for _, whole := range slices.Clone(c.moves) {
		rename, isOfConstruct := c.renameOf(whole)
		if !isOfConstruct {
			continue
		}
		for _, m := range alike {
			for _, part := range c.partsOf(rename, c.stack(whole.From.Stack), m) {
				if c.isFree(part) {
					c.moves = append(c.moves, part)
					accepted = true
				}
			}
		}
	}
	return accepted
}

// renameOf returns the change of construct path that a move makes. ok is false for a reverse move, a move between
// stacks, and a resource without a construct path.
func (c *chooser) renameOf(m record.Move) (_ names.Rename, ok bool) {
	if m.Back || m.BetweenStacks() {
		return names.Rename{}, false
	}
	s := c.stack(m.From.Stack)
	ok = s.recorded().Construct(m.From.ID) != "" && s.declared().Construct(m.To.ID) != ""
	return names.NewRename(s.recorded().Path(m.From.ID), s.declared().Path(m.To.ID)), ok
}

// partsOf returns a move for each old and new resource of a match in stack s, if the rename turns the old resource's
// construct path into the new one's.
func (c *chooser) partsOf(rename names.Rename, s *namedStack, m Match) (parts []record.Move) {
	for _, from := range m.Old {
		if from.Stack != s.ID.Name || len(rename.Apply(s.recorded().Path(from.ID))) == 0 {
			continue
		}
		for _, to := range m.New {
			if to.Stack == s.ID.Name && rename.Maps(s.recorded().Path(from.ID), s.declared().Path(to.ID)) {
				parts = append(parts, c.records.pinned(from, to))
			}
		}
	}
	return withoutRivals(parts)
}

// withoutRivals drops the moves that share a source or a target with another move. Paths are compared without their
// hashes, so two parts can map to one path, as Data20240101 and Data20250101 do. The user must then choose.
func withoutRivals(moves []record.Move) []record.Move {
	return lists.Filter(moves, func(m record.Move) bool {
		return len(sharingAnEnd(moves, m)) == 1
	})
}

// sharingAnEnd returns the moves that have the same source or the same target as m.
func sharingAnEnd(moves []record.Move, m record.Move) []record.Move {
	return lists.Filter(moves, func(other record.Move) bool { return other.From == m.From || other.To == m.To })
}

// isFree reports whether a move can be added without a conflict with the records or with a chosen move.
func (c *chooser) isFree(m record.Move) bool {
	isSettled := !slices.ContainsFunc(c.records[m.From], Unfinished)
	return isSettled && c.records[m.To] == nil && len(sharingAnEnd(c.moves, m)) == 0
}
