package planner

import (
	"context"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// An experiment in the console must not go live with an unrelated edit (S66). For example, somebody switches off the
// sign-in of /admin, and does not deploy the API, so callers notice nothing. The next release adds another route. It keeps
// the drift, so its new deployment would open /admin to everybody.

// blockUnpublishedDrift blocks each new snapshot of a deploy that would give its callers kept code or opened access.
func (m *maker) blockUnpublishedDrift(ctx context.Context, items []plan.Item) {
	if m.back != nil || m.opts.importing { // A rollback undoes such drift instead; see driftToOverwrite.
		return
	}
	for _, snapshot := range lists.Where(items, createsObject) {
		for _, id := range m.decisions.PartsOf(snapshot.ID) {
			if m.driftFlags.modes[id] == command.DriftKeep {
				continue
			}
			if paths := m.unpublishedDrift(ctx, snapshot, id); len(paths) > 0 {
				undo, keep := command.Shell(command.DriftUndo.Flag(), id), command.Shell(command.DriftKeep.Flag(), id)
				snapshot.Block(verdict.StillUsed, words.WouldPublishDrift.With(id, plan.JoinPaths(paths), undo, keep))
				break
			}
		}
	}
}

// unpublishedDrift returns the paths of a part's kept code and opened access that callers would first get from a new snapshot.
func (m *maker) unpublishedDrift(ctx context.Context, snapshot *plan.Item, part string) []value.Path {
	if len(m.items[part].KeptDrift()) == 0 || !m.decisions.MayHaveCallers(snapshot.ID) {
		return nil
	}
	var served []*resource.Observation
	for _, s := range m.subjects {
		if s.Record.Type == snapshot.Type {
			served = append(served, s.Look.Obs)
		}
	}
	paths := m.decisions.UnpublishedDrift(snapshot.ID, m.items[part], served)
	if len(paths) == 0 || m.decisions.WasRepointed(ctx, snapshot.ID, m.planned) {
		return nil
	}
	return paths
}
