package move

import (
	"slices"

	"reclaim/engine/model/names"
	"reclaim/engine/model/record"
	"reclaim/engine/words"
)

// A name without its hash fits the revision of every release, so a pair that stays in a job or in reclaim.yaml matches again and again.
// Moving the old revision would stand in for publishing the new one. Such a move is tentative until a plan shows that the service
// would refuse the new one (S67).

// accept adds the move that a pair stands for, unless it is tentative.
func (c *chooser) accept(p Pair, m record.Move) {
	namesBoth := names.Pins(p.Old.Resource, m.From.ID) && names.Pins(p.New.Resource, m.To.ID)
	replacesPublishing := !m.BetweenStacks() && c.isPublished(m.To) && c.records[m.To] == nil
	if replacesPublishing && !namesBoth && !slices.Contains(c.confirmed, m) {
		c.tentative = append(c.tentative, m)
		return
	}
	c.moves = append(c.moves, m)
}

// isPublished reports whether a template's resource is a revision that takes its content from other resources.
func (c *chooser) isPublished(at record.Address) bool {
	return c.stack(at.Stack).Graph.Resource(at.ID).Schema.Captures
}

// isForEveryRelease reports whether a pair leads from a revision to its successor of the same name. Often it has nothing to move.
func (c *chooser) isForEveryRelease(p Pair, to record.Address) bool {
	return p.Old == p.New && c.isPublished(to) && !names.Pins(p.New.Resource, to.ID)
}

// noteTentative passes on the planned stack's tentative moves that no other move has overtaken.
func (c *chooser) noteTentative(choice *Choice) {
	for _, m := range c.tentative {
		isOvertaken := slices.ContainsFunc(c.moves, func(other record.Move) bool { return other.From == m.From || other.To == m.To })
		if isOvertaken || !m.Involves(c.own().ID.Name) || slices.Contains(choice.Tentative, m) {
			continue
		}
		choice.Tentative = append(choice.Tentative, m)
		choice.Notes = append(choice.Notes, words.PublishedInstead.With(c.typed(m).To.ID))
	}
}

// noteImplied explains the moves that nobody has asked for.
func (c *chooser) noteImplied(choice *Choice) {
	for _, m := range c.moves {
		if m.Implied {
			choice.Notes = append(choice.Notes, words.VersionKept.With(m.To.ID))
		}
	}
}
