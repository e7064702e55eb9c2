package guard

import (
	"context"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/planner/pass"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// An experiment in the console must not go live with an unrelated edit (S66). For example, somebody switches off the
// sign-in of /admin, and does not deploy the API, so callers notice nothing. The next release adds another route. It keeps
// the drift, so its new deployment would open /admin to everybody.

// BlockUnpublishedDrift blocks each new publication of a deploy that would give its callers kept code or opened access.
func BlockUnpublishedDrift(ctx context.Context, d *pass.Draft) {
	if d.RestoresTemplate() || d.Request.Importing { // A rollback undoes such drift instead; see driftToOverwrite.
		return
	}
	for _, publication := range lists.Where(d.Plan.Items, pass.CreatesObject) {
		blockIfPublishesDrift(ctx, d, publication)
	}
}

func blockIfPublishesDrift(ctx context.Context, d *pass.Draft, publication *plan.Item) {
	for _, part := range d.Decisions.PartsOf(publication.ID) {
		isMeantToGoLive := d.DriftFlags.Modes[part] == command.DriftKeep
		if isMeantToGoLive {
			continue
		}
		paths := UnpublishedDrift(ctx, d, publication, part)
		if len(paths) == 0 {
			continue
		}
		undo := command.Shell(command.DriftUndo.Flag(), part)
		keep := command.Shell(command.DriftKeep.Flag(), part)
		publication.Block(verdict.StillUsed, words.WouldPublishDrift.With(part, plan.JoinPaths(paths), undo, keep))
		return
	}
}

// UnpublishedDrift returns the paths of a part's kept code and opened access that callers would first get from a new publication.
func UnpublishedDrift(ctx context.Context, d *pass.Draft, publication *plan.Item, part string) []value.Path {
	if len(d.Decided[part].KeptDrift()) == 0 || !d.Decisions.MayHaveCallers(publication.ID) {
		return nil
	}
	var published []*resource.Observation
	for _, s := range d.Subjects {
		if s.Record.Type == publication.Type {
			published = append(published, s.Look.Obs)
		}
	}
	paths := d.Decisions.UnpublishedDrift(publication.ID, d.Decided[part], published)
	if len(paths) == 0 || d.Decisions.WasRepointed(ctx, publication.ID, d.Planned) {
		return nil
	}
	return paths
}
