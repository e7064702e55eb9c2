package planner

import (
	"slices"

	"reclaim/engine/input/template"
	"reclaim/engine/model/value"
)

// factsFor returns the facts for a resource's params or, if user is nil, for the stack's outputs.
// An attribute is unknown if a resource that fills it in changes first, as an address block does a network's list of blocks.
func (m *maker) factsFor(user *template.Resource) template.Facts {
	changesFirst := func(filler string) bool {
		first := user == nil || m.graph.Precedes(filler, user.ID)
		return first && m.items[filler].CanRun()
	}
	return func(id, attr string) (value.Value, bool) {
		if slices.ContainsFunc(m.graph.Fillers(id, attr), changesFirst) {
			return value.Value{}, false
		}
		return m.known.Facts(id, attr)
	}
}
