package plan

import (
	"slices"

	"reclaim/engine/diff"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// Manages reports whether something else moves a path, or a part of it.
func (i *Item) Manages(path value.Path) bool { return resource.Manages(i.Managed, path) }

// SameFacts reports whether a later decision rests on the facts of a planned one (S17).
//
// A param is compared at other paths once its unknown parts are known: Policies[0] becomes Policies[PolicyName=jobs]. So there only the
// paths that both decisions have must agree.
func SameFacts(planned, now *Item, sealer value.Sealer) bool {
	if planned.Facts == now.Facts {
		return true
	}
	awaited := map[string]bool{}
	for _, f := range planned.Fields {
		if f.Desired.HasUnknown() {
			awaited[f.Path.Top()] = true
		}
	}
	if len(awaited) == 0 || planned.Finding != nil || now.Finding != nil {
		return false
	}
	moved := Moved(hiddenAs(now, planned, sealer), now)
	return len(moved) == 0 && slices.Equal(comparedPaths(planned, awaited), comparedPaths(now, awaited))
}

// hiddenAs returns the planned item with those of its reads sealed that are secret now. An unknown value may turn out to be a secret
// reference, which hides all that was read of its param.
func hiddenAs(now, planned *Item, sealer value.Sealer) *Item {
	secret := map[value.Path]bool{}
	for _, f := range now.Fields {
		secret[f.Path] = f.Observed.Sensitive()
	}
	hidden := *planned
	hidden.Fields = slices.Clone(planned.Fields)
	for i, f := range hidden.Fields {
		if secret[f.Path] && !f.Observed.HasSensitive() {
			hidden.Fields[i].Observed = sealer.Seal(f.Observed.AsSensitive())
		}
	}
	return &hidden
}

// comparedPaths returns the sorted paths that an item's facts cover, outside some params.
func comparedPaths(it *Item, except map[string]bool) []value.Path {
	var paths []value.Path
	for _, f := range it.Fields {
		if f.By == diff.ByConfig && !except[f.Path.Top()] && !it.Manages(f.Path) {
			paths = append(paths, f.Path)
		}
	}
	slices.Sort(paths)
	return paths
}
