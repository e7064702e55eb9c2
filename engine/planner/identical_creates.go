package planner

import (
	"slices"

	"reclaim/engine/decide"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/words"
)

// This file orders the creates of objects that only their params identify: AWS assigns the ID, and the type has no
// tags. For example, a run was killed during the create of A, so nobody knows yet whether A exists. The template also
// has B, with the same type and params. If B were created now, recovery could mistake B's object for A's. So B waits
// until A is resolved. A is B's "sibling".

// siblings returns the resources with an unresolved create that may be identical to the create of id, and that must
// therefore be planned first. It excludes dependents of id.
func (m *maker) siblings(id string) []string {
	own := m.Graph.Resource(id)
	if !own.Schema.IdentifiedOnlyByParams() || m.State.Current(id) != nil {
		return nil
	}
	var out []string
	for i := range m.State.Records() {
		r := &m.State.Records()[i]
		unresolved := r.ID != id && r.Type == own.Type && r.Status == record.Creating
		if unresolved && m.InTemplate(r.ID) && !m.waitsFor(r.ID, id, map[string]bool{}) {
			out = append(out, r.ID)
		}
	}
	return out
}

// waitsFor reports whether one resource of the template depends on another, directly or not.
func (m *maker) waitsFor(id, on string, seen map[string]bool) bool {
	if seen[id] {
		return false
	}
	seen[id] = true
	r := m.Graph.Resource(id)
	return r != nil && slices.ContainsFunc(r.DependsOn, func(d string) bool { return d == on || m.waitsFor(d, on, seen) })
}

// orderAfterSiblings makes a create wait for unresolved creates with the same type and params, because recovery could
// not tell their objects apart. It blocks the create if that order is impossible.
func (m *maker) orderAfterSiblings(it *plan.Item, s *resource.Schema) {
	if it.Action != action.Create || !s.IdentifiedOnlyByParams() || m.State.Current(it.ID) != nil {
		return
	}
	before := m.siblings(it.ID)
	for i := range m.State.Records() {
		switch r := &m.State.Records()[i]; {
		case r.ID == it.ID || !decide.EqualCreate(r, s, it.Desired):
			continue
		case slices.Contains(before, r.ID):
			it.DependsOn = append(slices.Clone(it.DependsOn), r.ID)
		default:
			it.Block(verdict.Uncertain, words.WaitsForIdenticalCreate.With(r.ID))
			return
		}
	}
}
