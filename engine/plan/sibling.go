package plan

import (
	"slices"

	"reclaim/engine/record"
	"reclaim/engine/resource"
	"reclaim/engine/value"
	"reclaim/engine/words"
)

// Alike reports whether nothing but its params tells an object of the type from its siblings: the service assigns its ID, and
// it carries no tags.
func Alike(s *resource.Schema) bool { return s.Identity == resource.Assigned && !s.Taggable() }

// EqualCreate reports whether a record is of a create that may have made what another one with these params would make, so that
// nothing could tell the two objects apart. Until it is resolved, the other is not sent (S13). params are sealed.
func EqualCreate(r *record.Record, s *resource.Schema, params value.Map) bool {
	return r.Type == s.Type && r.Status == record.Creating && r.Intent != nil &&
		slices.ContainsFunc(r.Intent.Attempts, record.Attempt.MaybeExecuted) && value.DigestMap(r.Intent.Params) == value.DigestMap(params)
}

// siblings are the resources whose unresolved creates may equal that of id, and which therefore come first. What waits for id
// itself cannot.
func (m *maker) siblings(id string) []string {
	own := m.graph.Resource(id)
	if !Alike(own.Schema) || m.index.Current(id) != nil {
		return nil
	}
	var out []string
	for i := range m.state.Records {
		r := &m.state.Records[i]
		if r.ID != id && r.Type == own.Type && r.Status == record.Creating && m.graph.Resource(r.ID) != nil && !m.waitsFor(r.ID, id) {
			out = append(out, r.ID)
		}
	}
	return out
}

// waitsFor reports whether one resource of the template depends on another, directly or not.
func (m *maker) waitsFor(id, on string) bool {
	r := m.graph.Resource(id)
	return r != nil && slices.ContainsFunc(r.DependsOn, func(d string) bool { return d == on || m.waitsFor(d, on) })
}

// after lets a create wait for the unresolved ones that it equals, or blocks it where those cannot come first.
func (m *maker) after(it *Item, s *resource.Schema) {
	if it.Action != Create || !Alike(s) || m.index.Current(it.ID) != nil {
		return
	}
	before := m.siblings(it.ID)
	for i := range m.state.Records {
		switch r := &m.state.Records[i]; {
		case r.ID == it.ID || !EqualCreate(r, s, it.Desired):
		case slices.Contains(before, r.ID):
			it.DependsOn = append(slices.Clone(it.DependsOn), r.ID)
		default:
			it.block(Uncertain, words.WaitsForTwin.With(r.ID))
			return
		}
	}
}
