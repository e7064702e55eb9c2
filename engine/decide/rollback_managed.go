package decide

import (
	"slices"

	"reclaim/engine/diff"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
)

// A release gives an auto-scaled service a slow image, and raises its DesiredCount from 2 to 4. Under load, auto scaling
// goes on to 40 tasks. A deploy sends an edit of a managed value, but a rollback that sent 2 would cause the next outage.
//
// So a managed value goes back only while AWS still shows the release's own, as it would after a release that has set 0.
// Otherwise only the record gets the earlier value, and that needs no approval (S66).

// yieldToManagers returns managed, with RecordOnly for each edit that a rollback must not send.
func (s *Subject) yieldToManagers(managed []resource.Managed) []resource.Managed {
	wasRead := s.Record != nil && s.Look.Obs != nil && s.oldProvider == nil
	isProperty := func(m resource.Managed) bool { return m.Path != resource.AnyDrift }
	if !slices.ContainsFunc(managed, isProperty) || !s.shared.isRollback() || !wasRead {
		return managed
	}
	withManaged := *s
	withManaged.managed = managed
	var yielded []resource.Managed
	for _, f := range lists.Filter(withManaged.compare(s.Look.Obs).Fields, diff.Field.Changes) {
		for _, m := range lists.Filter(managed, func(m resource.Managed) bool { return m.Path.Overlaps(f.Path) }) {
			if f.Path.Within(m.Path) { // Under "ignore: Environment", each variable counts alone.
				m.Path = f.Path
			}
			if s.isMovedByManager(m.Path) {
				m.RecordOnly = true
				yielded = append(yielded, m)
			}
		}
	}
	return append(yielded, managed...) // The first entry for a path counts.
}

// isMovedByManager reports whether AWS shows a value at a managed path that the release has not sent. A function's code and
// a stage's deployment never stay so quietly, and one-way values have their own rule.
func (s *Subject) isMovedByManager(path value.Path) bool {
	schema := s.Provider.Schema()
	isOneWay := slices.ContainsFunc(schema.OneWay, func(p resource.OneWay) bool { return p.Path.Overlaps(path) })
	isServed := schema.Witness.Covers(path) || resource.Manages(s.pointedByRevision(), path)
	if isOneWay || isServed || s.liveAt(path).IsNil() {
		return false
	}
	isShown := func(params value.Map) bool {
		isDeclared := !value.OfMap(params).At(path).IsNil() // A release that drops the value leaves it to its manager.
		return isDeclared && !overlaps(path, s.notShowing(params))
	}
	return !isShown(s.Record.Params) && !isShown(s.Record.Pending)
}

// isLeftToManager reports whether a path lies in a value whose edit is only recorded.
func (s *Subject) isLeftToManager(path value.Path) bool {
	return slices.ContainsFunc(s.managed, func(m resource.Managed) bool { return m.RecordOnly && path.Within(m.Path) })
}

// ManagedSizes returns the managed paths that have a single value, such as a count. Its manager may pass through the release's
// number again, which is then no longer a value of the release.
func (s *Subject) ManagedSizes() (paths []value.Path) {
	for _, m := range s.managed {
		if len(state.Scalars(s.liveAt(m.Path))) == 1 {
			paths = append(paths, m.Path)
		}
	}
	return paths
}
