package deploy

import (
	"slices"

	"reclaim/engine/record"
	"reclaim/engine/value"
)

// leaving ends the record of another checkout's file. Its tombstone lets that checkout recognize the file later (S58).
func (t *task) leaving(rec *record.Record) change {
	c := t.dropChange(rec, record.WhyElsewhere)
	noted := slices.ContainsFunc(t.atStart.Tombs, func(tomb record.Tombstone) bool {
		return tomb.ID == rec.ID && tomb.Key.Equal(rec.Key) && value.Equal(value.OfMap(tomb.Output), value.OfMap(rec.Output))
	})
	if !noted {
		c.tomb = t.tombstone(rec, record.WhyElsewhere, "")
		c.tomb.Output = rec.Output
	}
	return c
}
