package planner

import (
	"slices"
	"strings"

	"reclaim/engine/diff"
	"reclaim/engine/model/exposure"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
)

// openedByOthers returns the access that somebody has opened since the last deploy. It goes by the fields that drifted and not by the
// whole read, which also has what other resources of the stack have added.
func openedByOthers(r *record.Record, schema *resource.Schema, fields []diff.Field) []exposure.Change {
	drifted := lists.Where(fields, func(f *diff.Field) bool { return f.Outside || f.Verdict == diff.Differs })
	if len(drifted) == 0 {
		return nil
	}
	now := value.OfMap(r.Params)
	for _, f := range drifted {
		now = withObserved(now, "", f)
	}
	changes := exposure.Compare(schema.Exposure, exposure.Resource{ID: r.ID, Old: r.Params, New: now.Fields()})
	return lists.Filter(changes, exposure.Change.Opens)
}

// withObserved returns the value at a path with a field inside it as it was read. A field inside a list's item is left as recorded.
func withObserved(v value.Value, at value.Path, f *diff.Field) value.Value {
	rest := strings.TrimPrefix(string(f.Path), string(at))
	switch {
	case rest == "":
		return f.Observed
	case !strings.HasPrefix(rest, "[") && v.Kind() != value.List:
		name := value.Path(strings.TrimPrefix(rest, ".")).Top()
		return value.OfMap(v.Fields().With(name, withObserved(v.Get(name), at.Child(name), f)))
	case strings.Index(rest, "]") == len(rest)-1 && v.Kind() != value.Object:
		others := slices.DeleteFunc(slices.Clone(v.Items()), f.Recorded.Equal)
		return value.ListOf(append(others, f.Observed)...)
	}
	return v
}
