package move

import (
	"slices"

	"reclaim/engine/model/record"
)

// A resource added during a trial is retained when the trial ends. After the next import it looks new, but its object
// still exists and holds data. Move detection must not suggest another object for it (S67).

// HasTrialOrphan reports whether an ended trial retained an object at the address, and the object is still unrecorded.
func (c Choice) HasTrialOrphan(at record.Address) bool {
	return c.chooser != nil && c.chooser.hasTrialOrphan(at)
}

func (c *chooser) hasTrialOrphan(at record.Address) bool {
	s := c.stack(at.Stack)
	return slices.ContainsFunc(s.Tombstones, func(tombstone record.Tombstone) bool {
		isOfTrial := tombstone.ID == at.ID && tombstone.Why == record.WhyRetained && record.EndsTrial(s.Runs, tombstone.DroppedBy())
		hasIt := func(r record.Record) bool { return r.Type == tombstone.Type && r.Key.Equal(tombstone.Key) }
		return isOfTrial && !slices.ContainsFunc(s.Records, hasIt)
	})
}

// withoutTrialOrphans filters the matches that are based only on similarity. It drops each target at which an ended
// trial retained an object, and then each match that has no target left.
func (c *chooser) withoutTrialOrphans(matches []Match) (kept []Match) {
	for _, m := range matches {
		if slices.Contains([]Evidence{SameSettings, SameID, OtherTags, SameParts, OtherRevision}, m.Evidence) {
			m.New = slices.DeleteFunc(slices.Clone(m.New), c.hasTrialOrphan)
		}
		if len(m.New) > 0 {
			kept = append(kept, m)
		}
	}
	return kept
}

// hasReusedID reports whether a trial renamed an imported resource, and then created the tombstone's object under the
// old ID. The next import restores that ID to the imported resource, but the tombstone belongs to the other object, and
// must not move with that resource.
func hasReusedID(tombstone record.Tombstone, all []record.Tombstone) bool {
	hasLeftID := func(d record.Departure) bool { return d.From == tombstone.Address() }
	return tombstone.Why == record.WhyRetained && slices.ContainsFunc(all, func(other record.Tombstone) bool {
		wentBackThen := other.Why == record.WhyHandedOver && other.DroppedBy() == tombstone.DroppedBy()
		return wentBackThen && slices.ContainsFunc(other.MovedFrom, hasLeftID)
	})
}
