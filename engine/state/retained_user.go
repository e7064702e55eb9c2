package state

import (
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
)

// RetainedUser returns the logical ID of a retained resource of this stack that refers to r's object, or "".
func (s *Stack) RetainedUser(r *record.Record) string {
	for _, note := range s.Tombstones() {
		if note.Why == record.WhyRetained && slices.Contains(note.DependsOn, r.Ref()) && Mentions(value.OfMap(note.Params), r) {
			return note.ID
		}
	}
	return ""
}
