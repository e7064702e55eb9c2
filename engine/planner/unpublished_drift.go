package planner

import (
	"context"
	"slices"

	"reclaim/engine/model/record"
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

// blockUnpublishedDrift blocks each new publication of a deploy that would give its callers kept code or opened access.
func (m *maker) blockUnpublishedDrift(ctx context.Context, items []plan.Item) {
	if m.back != nil || m.opts.importing { // A rollback undoes such drift instead; see driftToOverwrite.
		return
	}
	for _, publication := range lists.Where(items, createsObject) {
		for _, id := range m.decisions.PartsOf(publication.ID) {
			if m.driftFlags.modes[id] == command.DriftKeep {
				continue
			}
			if paths := m.unpublishedDrift(ctx, publication, id); len(paths) > 0 {
				undo, keep := command.Shell(command.DriftUndo.Flag(), id), command.Shell(command.DriftKeep.Flag(), id)
				publication.Block(verdict.StillUsed, words.WouldPublishDrift.With(id, plan.JoinPaths(paths), undo, keep))
				break
			}
		}
	}
}

// unpublishedDrift returns the paths of a part's kept code and opened access that callers would first get from a new publication.
func (m *maker) unpublishedDrift(ctx context.Context, publication *plan.Item, part string) []value.Path {
	if len(m.items[part].KeptDrift()) == 0 || !m.decisions.MayHaveCallers(publication.ID) {
		return nil
	}
	var served []*resource.Observation
	for _, s := range m.subjects {
		if s.Record.Type == publication.Type {
			served = append(served, s.Look.Obs)
		}
	}
	paths := m.decisions.UnpublishedDrift(publication.ID, m.items[part], served)
	if len(paths) == 0 || m.decisions.WasRepointed(ctx, publication.ID, m.planned) {
		return nil
	}
	return paths
}

// keptVersions returns the moves that give a function's old version the logical ID of its new one, where Lambda would
// refuse the new one; see decide.Shared.CannotCopyHotfix. An output that refers to the version thus keeps a value.
func (m *maker) keptVersions(items []plan.Item) (moves []record.Move) {
	if m.opts.importing {
		return nil
	}
	isRefused := func(it *plan.Item) bool {
		return !it.Removal && it.Status == "" && m.decisions.CannotCopyHotfix(it.ID, m.planned)
	}
	for _, version := range lists.Where(items, isRefused) {
		parts := m.decisions.PartsOf(version.ID)
		olds := lists.Where(m.state.Records(), func(r *record.Record) bool {
			isDropped := r.Type == version.Type && r.Status == record.Created && !m.inTemplate(r.ID)
			return isDropped && slices.ContainsFunc(r.DependsOn, func(ref record.Ref) bool { return slices.Contains(parts, ref.ID) })
		})
		if len(olds) == 0 {
			continue
		}
		old := slices.MaxFunc(olds, func(x, y *record.Record) int { return x.AckedAt.Compare(y.AckedAt) })
		moves = append(moves, record.Move{From: old.Address(), To: m.address(version.ID), Gen: old.Gen, Physical: old.Physical, Implied: true})
	}
	return moves
}
