package plan

import (
	"slices"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/words"
)

// Alike reports whether only params tell objects of a type apart: the service assigns the ID, and there are no tags.
func Alike(s *resource.Schema) bool { return s.Identity == resource.Assigned && !s.Taggable() }

// EqualCreate reports whether r is an unresolved create with the same sealed params. A second one must wait, or the two could not be told
// apart (S13).
func EqualCreate(r *record.Record, s *resource.Schema, params value.Map) bool {
	return r.Type == s.Type && r.Status == record.Creating && r.Intent != nil &&
		r.Intent.MaybeExecuted() && value.DigestMap(r.Intent.Params) == value.DigestMap(params)
}

// siblings returns the unresolved creates that may equal that of id and so must come first. It leaves out dependents of id.
func (m *maker) siblings(id string) []string {
	own := m.graph.Resource(id)
	if !Alike(own.Schema) || m.index.Current(id) != nil {
		return nil
	}
	var out []string
	for i := range m.state.Records {
		r := &m.state.Records[i]
		if r.ID != id && r.Type == own.Type && r.Status == record.Creating && m.graph.Resource(r.ID) != nil &&
			!m.waitsFor(r.ID, id, map[string]bool{}) {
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
	r := m.graph.Resource(id)
	return r != nil && slices.ContainsFunc(r.DependsOn, func(d string) bool { return d == on || m.waitsFor(d, on, seen) })
}

// orderAfterSiblings orders a create behind equal unresolved ones, or blocks it if that is impossible.
func (m *maker) orderAfterSiblings(it *Item, s *resource.Schema) {
	if it.Action != action.Create || !Alike(s) || m.index.Current(it.ID) != nil {
		return
	}
	before := m.siblings(it.ID)
	for i := range m.state.Records {
		switch r := &m.state.Records[i]; {
		case r.ID == it.ID || !EqualCreate(r, s, it.Desired):
		case slices.Contains(before, r.ID):
			it.DependsOn = append(slices.Clone(it.DependsOn), r.ID)
		default:
			it.block(verdict.Uncertain, words.WaitsForTwin.With(r.ID))
			return
		}
	}
}
