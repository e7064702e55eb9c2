package diff

import (
	"cmp"
	"slices"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
)

// This file follows the values that AWS keeps although the template has dropped them (S31). For example, a rollback removes
// a REST API's Policy, the update succeeds, and the read still has the policy. The record drops the property, so only
// the echo remembers that the value is Reclaim's doing, and no default. It does so until the value changes.

// StillKept returns the paths at which AWS has kept a dropped value, and still shows that value.
func StillKept(in Input) []value.Path {
	echo := newEchoes(in)
	if echo.Echo == nil || in.Observed == nil {
		return nil
	}
	return lists.Filter(lists.SortedKeys(echo.Kept), func(path value.Path) bool { return echo.isStillKept(in.Observed, path) })
}

// isStillKept reports whether a read shows the value that AWS has kept at a path. That is no outside change.
func (e echoes) isStillKept(read *resource.Observation, path value.Path) bool {
	return e.Echo != nil && e.Kept[path] != "" && e.Kept[path] == e.hashAt(read, path)
}

// keptValues returns record.Echo.Kept for the echo after a write.
func (r echoBuilder) keptValues() map[value.Path]string {
	latest := r.Input
	latest.Observed = cmp.Or(r.After, r.Observed)
	irremovable := lists.Map(lists.Filter(r.Fields, Field.Stays), func(f Field) value.Path { return f.Path })
	paths := slices.Concat(StillKept(latest), r.kept, irremovable)
	if len(paths) == 0 {
		return nil
	}
	hashes := map[value.Path]string{}
	for _, path := range paths {
		hashes[path] = r.before.echo.hashAt(latest.Observed, path)
	}
	return hashes
}

func (e echoes) hashAt(read *resource.Observation, path value.Path) string {
	return e.hashes.short(canonical(value.OfMap(read.Params).At(path)))
}

// markReinstated treats a reinstated value that AWS ignores like an ignored removal. No template asks for that value, so
// the write is not lost, and no later deploy sends it again.
func (w *walker) markReinstated() {
	for _, f := range lists.Where(w.fields, (*Field).Changes) {
		if slices.ContainsFunc(w.in.Reinstated, f.Path.Within) && canonical(f.Desired) != canonical(f.Observed) {
			f.IfUnchanged = Kept
		}
	}
}
