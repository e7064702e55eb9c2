package planner

import (
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
)

// keptVersions returns the moves that give a function's old version the logical ID of its new one, where Lambda would
// refuse the new one; see decide.Shared.CannotCopyHotfix. An output that refers to the version thus keeps a value.
func (m *maker) keptVersions(items []plan.Item) (moves []record.Move) {
	if m.opts.importing {
		return nil
	}
	isRefused := func(it *plan.Item) bool {
		isNew := !it.Removal && it.Status == ""
		return isNew && m.decisions.CannotCopyHotfix(it.ID, m.planned)
	}
	for _, version := range lists.Where(items, isRefused) {
		if old := m.newestDroppedVersion(version); old != nil {
			moves = append(moves, record.Move{From: old.Address(), To: m.address(version.ID), Gen: old.Gen, Physical: old.Physical, Implied: true})
		}
	}
	return moves
}

// newestDroppedVersion returns the newest version of the same function that the template no longer has, or nil.
func (m *maker) newestDroppedVersion(version *plan.Item) *record.Record {
	parts := m.decisions.PartsOf(version.ID)
	isPart := func(ref record.Ref) bool { return slices.Contains(parts, ref.ID) }
	dropped := lists.Where(m.state.Records(), func(r *record.Record) bool {
		isDropped := r.Status == record.Created && !m.inTemplate(r.ID)
		return r.Type == version.Type && isDropped && slices.ContainsFunc(r.DependsOn, isPart)
	})
	if len(dropped) == 0 {
		return nil
	}
	return slices.MaxFunc(dropped, func(x, y *record.Record) int { return x.AckedAt.Compare(y.AckedAt) })
}
