package plan

import (
	"slices"

	"reclaim/engine/diff"
	"reclaim/engine/input/template"
	"reclaim/engine/model/action"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// referenced returns the IDs that a resource or output depends on. Keeping the values of the others would only cost memory.
func referenced(g *template.Graph) map[string]bool {
	ids := map[string]bool{}
	for _, r := range g.Resources {
		for _, id := range r.DependsOn {
			ids[id] = true
		}
	}
	_, _ = g.ResolveOutputs(func(id, _ string) (value.Value, bool) { // assemble reports an error
		ids[id] = true
		return value.Value{}, false
	})
	return ids
}

// publish makes the item's values available to its dependents.
func (m *maker) publish(it *Item, s Subject) {
	desired := s.Desired
	if it.Name != s.Name && it.Name != "" {
		desired = desired.With(s.Provider.Schema().Name.Param, value.Of(it.Name))
	}
	if m.referenced[it.ID] {
		m.known.Set(it.ID, s.Provider.Schema(), desired, PlannedOutput(it, s))
	}
	if m.holder[it.Type] {
		m.mu.Lock()
		m.desired[it.ID] = desired
		m.mu.Unlock()
	}
	trim(it)
}

// PlannedOutput is the output that stays valid while the item is carried out; nil where a new object is made.
func PlannedOutput(it *Item, s Subject) value.Map {
	var out value.Map
	switch {
	case s.isCustom():
		return s.customOutput()
	case it.Action == action.Create || it.Action == action.Replace:
		return nil
	case it.Action == action.Update && slices.ContainsFunc(it.Fields, func(f diff.Field) bool { return f.Immutable && f.Verdict == diff.Unknown }):
		return nil // it may be replaced once that field is known
	case len(s.Look.Ours) == 1 && (it.Action == action.Adopt || s.ownTags(s.Look.Ours[0].Owner)):
		out = s.Look.Ours[0].Output // so that this plan searches for its children
	case s.Look.Obs != nil:
		out = s.Look.Obs.Output
	case s.Finding != nil:
		if c := s.Finding.Target(); c != nil && c.Observation != nil {
			out = c.Observation.Output
		}
	case s.Record != nil:
		out = Readable(s.Record.Output)
	}
	for _, o := range s.Provider.Schema().Outputs {
		if slices.ContainsFunc(it.Fields, func(f diff.Field) bool { return Moves(o, f) }) {
			out = out.Without(o.Name)
		}
	}
	return out
}

// Moves reports whether a changed or unknown field may change an output.
func Moves(o resource.Output, f diff.Field) bool { return f.Changes() && overlaps(f.Path, o.Follows) }

// overlaps reports whether a path contains one of the others, or lies within it.
func overlaps(path value.Path, others []value.Path) bool {
	return slices.ContainsFunc(others, func(p value.Path) bool { return path.Within(p) || p.Within(path) })
}

// Readable returns the recorded outputs without those that are stored only as hashes.
func Readable(recorded value.Map) value.Map {
	out := recorded
	for k, v := range recorded {
		if v.HasHash() {
			out = out.Without(k)
		}
	}
	return out
}

// AppendOutputs appends a template's outputs, sealed.
func AppendOutputs(out []Output, outputs []template.ResolvedOutput, sealer value.Sealer) []Output {
	for _, o := range outputs {
		out = append(out, Output{Name: o.Name, Value: sealer.Seal(o.Value), Description: o.Description, Export: o.Export})
	}
	return out
}
