package decide

import (
	"slices"
	"strings"

	"reclaim/engine/model/names"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/words"
)

// A move gives a resource another address (stack and logical ID), and keeps its object. For example, after --move
// Audit=Trail, the record belongs to Trail, but the log group's ownership tags still say Audit. This file notices such
// tags, so that an update corrects them, and a new resource named Audit does not claim the group.

// justMoved reports whether the record has moved, and no update has finished since. Its object then has the former address in its tags.
func (s *Subject) justMoved() bool { return s.Record != nil && s.Record.TagsBehind }

// tagsOutdated reports whether a moved object needs its new tags: for the first time, or because that write was lost.
func (s *Subject) tagsOutdated(obs *resource.Observation) bool {
	if s.Record == nil || len(s.Record.MovesSinceImport()) == 0 || obs == nil {
		return false
	}
	stack, _, _ := strings.Cut(obs.Owner[resource.TagStack], "@")
	isTagged := func(a record.Address) bool {
		return a.Stack == stack && resource.TagValueOf(a.ID) == obs.Owner[resource.TagResource]
	}
	hasFormerTags := slices.ContainsFunc(s.Record.MovedFrom, func(d record.Departure) bool { return isTagged(d.From) })
	lost := hasFormerTags && !isTagged(s.Record.Address()) && !s.inWindow()
	return s.justMoved() || lost
}

// whereFrom returns the message that says where the resource has moved from.
func (s *Subject) whereFrom() words.Message {
	from := s.Record.LastAddress()
	from.ID = names.Former(from.ID, s.ID)
	return words.MovedHere.With(from.In(s.Stack.Name))
}

// hideMoved removes from a search the objects that still have this resource's tags, although they have moved to another address.
func (s *Subject) hideMoved(l *Look) {
	here := record.Address{Stack: s.Stack.Name, ID: s.ID}
	l.Ours = slices.DeleteFunc(l.Ours, func(c resource.Candidate) bool {
		for r := range s.shared.atStart.All {
			if r.WasAt(here) && r.Address() != here && r.Key.Equal(c.Key) {
				return true
			}
		}
		return false
	})
}
