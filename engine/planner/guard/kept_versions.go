package guard

import (
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/planner/pass"
	"reclaim/engine/support/lists"
)

// keptVersions returns the moves that give a function's old version the logical ID of its new one, where Lambda would
// refuse the new one; see decide.Shared.CannotCopyHotfix. An output that refers to the version thus keeps a value.
func keptVersions(d *pass.Draft, items []plan.Item) (moves []record.Move) {
	if d.Request.Importing {
		return nil
	}
	isRefused := func(it *plan.Item) bool {
		isNew := !it.Removal && it.Status == ""
		return isNew && d.Decisions.CannotCopyHotfix(it.ID, d.Planned)
	}
	for _, version := range lists.Where(items, isRefused) {
		if old := newestDroppedVersion(d, version); old != nil {
			moves = append(moves, record.Move{From: old.Address(), To: d.Address(version.ID), Gen: old.Gen, Physical: old.Physical, Implied: true})
		}
	}
	return moves
}

// newestDroppedVersion returns the newest version of the same function that the template no longer has, or nil.
func newestDroppedVersion(d *pass.Draft, version *plan.Item) *record.Record {
	parts := d.Decisions.PartsOf(version.ID)
	isPart := func(ref record.Ref) bool { return slices.Contains(parts, ref.ID) }
	dropped := lists.Where(d.State.Records(), func(r *record.Record) bool {
		isDropped := r.Status == record.Created && !d.InTemplate(r.ID)
		return r.Type == version.Type && isDropped && slices.ContainsFunc(r.DependsOn, isPart)
	})
	if len(dropped) == 0 {
		return nil
	}
	return slices.MaxFunc(dropped, func(x, y *record.Record) int { return x.AckedAt.Compare(y.AckedAt) })
}
