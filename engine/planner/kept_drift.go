package planner

import (
	"slices"

	"reclaim/engine/decide"
	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/exposure"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/planner/pass"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file adds to a plan the consequences of keeping outside changes (S66). For example,
// somebody has pointed a variable of the function Api at the queue Jobs, and the deploy keeps that value:
//   - If the template removes Jobs, its delete is blocked, because Api still uses it (guard.BlockDeletesOfKeptTargets).
//   - If the plan replaces Api, the value is lost, and the plan says so (explainKeptDrift).
//   - If the plan publishes a version of Api, the version copies the value, and the plan says so (notePublishedDrift).

// explainKeptDrift says which of an item's kept values a replacement loses, and which open access.
func explainKeptDrift(it *plan.Item, s *decide.Subject) {
	paths := it.KeptPaths()
	switch {
	case len(paths) == 0:
		return
	case it.Action == action.Replace:
		it.Also(words.KeptIsLost.With(plan.JoinPaths(paths)))
		it.Marks.LosesMembers = it.Marks.LosesMembers || !s.Provider.Schema().Revision
		for _, f := range lists.Where(it.Fields, (*diff.Field).MayBeKept) {
			f.LoseWithOld()
		}
		return
	case it.CanRun() && it.MayBeReplaced():
		it.Also(words.KeptMayBeLost.With(plan.JoinPaths(paths)))
	}
	var opening []value.Path
	for _, f := range lists.Where(it.Fields, (*diff.Field).MayBeKept) {
		f.OpensAccess = opensAccess(f, s)
		if f.OpensAccess {
			opening = append(opening, f.Path)
		}
	}
	if len(opening) > 0 {
		it.Also(words.KeptOpensAccess.With(plan.JoinPaths(opening)))
	}
}

// opensAccess reports whether a kept value opens access or drops a protection.
func opensAccess(kept *diff.Field, s *decide.Subject) bool {
	deployed := s.Record.Params
	live := diff.WithKeptDrift(deployed, []diff.Field{*kept})
	if kept.Kept == nil {
		live = withObserved(value.OfMap(deployed), "", kept).Fields()
	}
	changes := exposure.Compare(s.Provider.Schema().Exposure, exposure.Resource{ID: s.ID, Old: deployed, New: live})
	return slices.ContainsFunc(changes, exposure.Change.Opens)
}

// notePublishedDrift lists the outside changes that a new publication, such as a function's version, copies.
func (m *maker) notePublishedDrift(publication *plan.Item) {
	if !pass.CreatesObject(publication) {
		return
	}
	for _, id := range m.Decisions.PartsBefore(publication.ID) {
		if paths := m.PublishedDrift(publication, id); len(paths) > 0 {
			publication.Also(words.KeptIsPublished.With(id, plan.JoinPaths(paths)))
		}
	}
}
