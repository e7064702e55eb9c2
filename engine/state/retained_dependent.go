package state

import (
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
)

// RetainedDependent returns the logical ID of a retained resource of this stack that refers to r's object, or "".
func (s *Stack) RetainedDependent(r *record.Record) string {
	for _, tombstone := range s.Tombstones() {
		if tombstone.Why == record.WhyRetained && slices.Contains(tombstone.DependsOn, r.Ref()) && Mentions(value.OfMap(tombstone.Params), r) {
			return tombstone.ID
		}
	}
	return ""
}
