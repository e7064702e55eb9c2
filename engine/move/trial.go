package move

import (
	"slices"

	"reclaim/engine/model/record"
)

// A resource that an ended trial has added looks new after the next import, but has an object with its own data. No guess may put
// another in its place (S67).

// HasTrialOrphan reports whether an ended trial has left an object at an address, and no record has that again.
func (c Choice) HasTrialOrphan(at record.Address) bool {
	return c.chooser != nil && c.chooser.hasTrialOrphan(at)
}

func (c *chooser) hasTrialOrphan(at record.Address) bool {
	s := c.stack(at.Stack)
	return slices.ContainsFunc(s.Notes, func(note record.Tombstone) bool {
		isOfTrial := note.ID == at.ID && note.Why == record.WhyRetained && record.EndsTrial(s.Runs, note.DroppedBy())
		hasIt := func(r record.Record) bool { return r.Type == note.Type && r.Key.Equal(note.Key) }
		return isOfTrial && !slices.ContainsFunc(s.Records, hasIt)
	})
}

// withoutTrialOrphans takes those addresses out of the matches that only go by likeness.
func (c *chooser) withoutTrialOrphans(matches []Match) (kept []Match) {
	for _, m := range matches {
		if slices.Contains([]Evidence{SameSettings, SameID, OtherTags, SameParts}, m.Evidence) {
			m.New = slices.DeleteFunc(slices.Clone(m.New), c.hasTrialOrphan)
		}
		if len(m.New) > 0 {
			kept = append(kept, m)
		}
	}
	return kept
}

// hasReusedID reports whether a trial has added a noted object under the ID of an imported resource that it had renamed. The next import
// gives that resource its old ID again, but the noted object is no version of it.
func hasReusedID(note record.Tombstone, all []record.Tombstone) bool {
	hasLeftID := func(d record.Departure) bool { return d.From == note.Address() }
	return note.Why == record.WhyRetained && slices.ContainsFunc(all, func(other record.Tombstone) bool {
		wentBackThen := other.Why == record.WhyHandedOver && other.DroppedBy() == note.DroppedBy()
		return wentBackThen && slices.ContainsFunc(other.MovedFrom, hasLeftID)
	})
}
