package state

import (
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
)

// RetainedDependents returns the tombstones of the stack's retained objects that refer to r's object, and that the stack
// does not manage again. It ignores generations, because r's object gets a new one whenever it returns to the stack.
func (s *Stack) RetainedDependents(r *record.Record) []record.Tombstone {
	return lists.Filter(s.Tombstones(), func(t record.Tombstone) bool {
		dependsOnIt := slices.ContainsFunc(t.DependsOn, func(ref record.Ref) bool { return ref.ID == r.ID })
		isManagedAgain := func(other *record.Record) bool { return other.Type == t.Type && other.Key.Equal(t.Key) }
		return isRetained(&t) && dependsOnIt && Mentions(value.OfMap(t.Params), r) && !s.Any(isManagedAgain)
	})
}
