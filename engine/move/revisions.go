package move

import (
	"slices"

	"reclaim/engine/model/names"
	"reclaim/engine/model/record"
	"reclaim/engine/words"
)

// This file handles moves of revisions, such as Lambda versions. The CDK puts a hash in a revision's logical ID. A name
// without that hash matches the revision of every release, so a pair left in a CI job or in reclaim.yaml matches on
// every deploy. Moving the old revision would prevent the new one from being published. Such a move is therefore
// tentative until a plan shows that AWS would refuse the new revision (S67).

// accept adds a pair's move, or sets it aside as tentative if it could prevent a new revision from being published.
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

// isForEveryRelease reports whether a pair has the same revision name, without a hash, on both sides. Such a pair
// applies to every release, and often has nothing to move.
func (c *chooser) isForEveryRelease(p Pair, to record.Address) bool {
	return p.Old == p.New && c.isPublished(to) && !names.Pins(p.New.Resource, to.ID)
}

// noteTentative adds the planned stack's tentative moves to choice, except those whose source or target a chosen move
// uses.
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

// noteImplied adds a plan note for each implied move, because the user did not request it.
func (c *Choice) noteImplied(moves []record.Move) {
	for _, m := range moves {
		if m.Implied {
			c.Notes = append(c.Notes, words.VersionKept.With(m.To.ID))
		}
	}
}
