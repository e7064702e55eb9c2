package decide

import (
	"slices"

	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
)

// PlannedOutput is the output that stays valid while the item is carried out; nil where a new object is made.
func PlannedOutput(it *plan.Item, s Subject) value.Map {
	var out value.Map
	switch {
	case s.IsCustom():
		return s.customOutput()
	case it.Action == action.Create || it.Action == action.Replace:
		return nil
	case it.Action == action.Update && slices.ContainsFunc(it.Fields, func(f diff.Field) bool { return f.Immutable && f.Verdict == diff.Unknown }):
		return nil // it may be replaced once that field is known
	case len(s.Look.Ours) == 1 && (it.Action == action.Adopt || s.OwnTags(s.Look.Ours[0].Owner)):
		out = s.Look.Ours[0].Output // so that this plan searches for its children
	case s.Look.Obs != nil:
		out = s.Look.Obs.Output
	case s.Finding != nil:
		if c := s.Finding.Target(); c != nil && c.Observation != nil {
			out = c.Observation.Output
		}
	case s.Record != nil:
		out = plan.Readable(s.Record.Output)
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
