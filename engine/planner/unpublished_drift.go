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

// blockUnpublishedDrift blocks each new publication of a deploy that would give its callers kept code or opened access.
func (m *maker) blockUnpublishedDrift(ctx context.Context) {
	if m.back != nil || m.opts.importing { // A rollback undoes such drift instead; see driftToOverwrite.
		return
	}
	for _, publication := range lists.Where(m.plan.Items, createsObject) {
		m.blockIfPublishesDrift(ctx, publication)
	}
}

func (m *maker) blockIfPublishesDrift(ctx context.Context, publication *plan.Item) {
	for _, part := range m.decisions.PartsOf(publication.ID) {
		isMeantToGoLive := m.driftFlags.modes[part] == command.DriftKeep
		if isMeantToGoLive {
			continue
		}
		paths := m.unpublishedDrift(ctx, publication, part)
		if len(paths) == 0 {
			continue
		}
		undo := command.Shell(command.DriftUndo.Flag(), part)
		keep := command.Shell(command.DriftKeep.Flag(), part)
		publication.Block(verdict.StillUsed, words.WouldPublishDrift.With(part, plan.JoinPaths(paths), undo, keep))
		return
	}
}

// unpublishedDrift returns the paths of a part's kept code and opened access that callers would first get from a new publication.
func (m *maker) unpublishedDrift(ctx context.Context, publication *plan.Item, part string) []value.Path {
	if len(m.items[part].KeptDrift()) == 0 || !m.decisions.MayHaveCallers(publication.ID) {
		return nil
	}
	var published []*resource.Observation
	for _, s := range m.subjects {
		if s.Record.Type == publication.Type {
			published = append(published, s.Look.Obs)
		}
	}
	paths := m.decisions.UnpublishedDrift(publication.ID, m.items[part], published)
	if len(paths) == 0 || m.decisions.WasRepointed(ctx, publication.ID, m.planned) {
		return nil
	}
	return paths
}
