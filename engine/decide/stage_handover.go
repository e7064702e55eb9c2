package decide

import (
	"cmp"
	"context"
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/words"
)

// After a revert or a rollback, the template's revision already exists, so only the removal of the newer revision points
// their stage back (S25). This file checks whether that has happened.

// A StageHandover says why a stage does not serve the template's revision after a run. It is zero if nothing is wrong.
type StageHandover struct {
	// Outdated is the stage's name if the stage may still serve the revision that the run was to remove.
	Outdated string
	// Caveats is set if somebody else has repointed or deleted the stage, which a removal then leaves alone.
	Caveats []plan.Caveat
}

// CheckStageHandover reads the stage of a revision that the run has removed or failed to remove. It reads nothing
// unless the template has an older revision for that stage, because the create of a newer one takes the stage.
func (sh *Shared) CheckStageHandover(ctx context.Context, removal record.Ref) StageHandover {
	removed := sh.atStart.Generation(removal)
	if removed == nil {
		return StageHandover{}
	}
	p, isKnown := sh.env.Cloud.Provider(removed.Type)
	if !isKnown {
		return StageHandover{}
	}
	s := Subject{ID: removed.ID, Provider: p, Stack: removed.Stack, Record: removed, shared: sh}
	heir := sh.records.Peek(s.stageHeir())
	if heir == nil || wasCreatedAfter(heir, removed) {
		return StageHandover{}
	}
	stage := s.readStage(ctx, s.recordedStage())
	isLeft := sh.records.Generation(removal) != nil
	mayServeRemoved := s.stage.serves || s.stage.err != nil
	switch {
	case mayServeRemoved && isLeft:
		return StageHandover{Outdated: s.StageName()}
	case mayServeRemoved: // The removal has switched the stage, and this read has failed or lags.
		return StageHandover{}
	case stage == nil || !s.followsTemplate(stage, heir):
		return StageHandover{Caveats: plan.CaveatsOf(heir.ID, words.StageChangedOutside.With(s.StageName()))}
	}
	return StageHandover{}
}

// wasCreatedAfter reports whether the create of x is known to have followed that of y. A record that was imported or
// taken back has no create.
func wasCreatedAfter(x, y *record.Record) bool {
	ackedOrSent := cmp.Or(y.AckedAt, y.TouchedAt)
	return x.Made() != nil && x.AckedAt.After(ackedOrSent)
}

// followsTemplate reports whether a stage serves one of the stack's revisions, or is a resource of its own.
func (s *Subject) followsTemplate(stage *resource.Observation, heir *record.Record) bool {
	id := s.recordedSchema().Stage.Serves
	isServed := func(r record.Record) bool { return r.Type == heir.Type && r.Key[id] == stage.Params.Text(id) }
	isDeclared := stage.Owner[resource.TagStore] != ""
	return isDeclared || isServed(*heir) || slices.ContainsFunc(s.shared.atStart.Records(), isServed)
}
