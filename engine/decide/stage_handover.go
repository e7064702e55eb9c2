package decide

import (
	"cmp"
	"context"
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// A failed release has pointed the API stage prod from the deployment (or "revision") First to Second, and the user
// reverts the template. First still exists, so no create points the stage back. Only the removal of Second does (S92).
// If that removal fails or is not approved, prod still serves the failed release. This file reads the stage, so that
// such a run is not reported as deployed.

// A StageHandover says why a stage does not serve the template's revision after a run. It is zero if nothing is wrong.
type StageHandover struct {
	// Outdated is the stage's name if the stage may still serve a revision that the run has failed to remove.
	Outdated string
	// Caveats is set if the stage is gone, or serves a revision that the stack does not have. No run switches such a stage.
	Caveats []plan.Caveat
}

// CheckStageHandover reads the stage of a template's revision, if the run has returned to that revision: the run was to
// remove a newer one, or has changed what the revision copies. id may be any resource that the run has not created.
func (sh *Shared) CheckStageHandover(ctx context.Context, id string, hasChanged func(id string) bool) StageHandover {
	wanted := sh.records.Peek(id)
	if wanted == nil {
		return StageHandover{}
	}
	p, isKnown := sh.env.Cloud.Provider(wanted.Type)
	if !isKnown {
		return StageHandover{}
	}
	s := Subject{ID: id, Provider: p, Stack: wanted.Stack, Record: wanted, shared: sh}
	key := s.recordedStage()
	if key == nil {
		return StageHandover{}
	}
	beforeAndAfter := slices.Concat(sh.atStart.Records(), sh.records.Records())
	ofStage := lists.Where(beforeAndAfter, func(r *record.Record) bool {
		return r.Type == wanted.Type && key.Equal(StageKey(p.Schema(), state.SentParams(r)))
	})
	newer := lists.Filter(ofStage, func(r *record.Record) bool { return !sh.inTemplate(r.ID) && !wasCreatedAfter(wanted, r) })
	if len(newer) == 0 && !slices.ContainsFunc(sh.PartsBefore(id), hasChanged) {
		return StageHandover{}
	}
	left := lists.Filter(newer, func(r *record.Record) bool { return sh.records.Generation(r.Ref()) != nil })
	return s.judgeStage(s.readStage(ctx, key), ofStage, left)
}

// judgeStage compares a read of the record's stage, which may be nil, with the stack's revisions for that stage. own
// has all of them, and left has the newer ones that the run has not removed. A read that shows a revision which the run
// has removed is taken to lag, because that removal has switched the stage.
func (s *Subject) judgeStage(stage *resource.Observation, own, left []*record.Record) StageHandover {
	id := s.recordedSchema().Stage.Serves
	mayBeServed := func(r *record.Record) bool {
		isServed := stage != nil && r.Key[id] == stage.Params.Text(id)
		return isServed || s.stage.err != nil
	}
	mayHaveTakenStage := func(r *record.Record) bool { // An unanswered create has no ID, and may have switched the stage.
		return mayBeServed(r) || (r.Key[id] == "" && !r.Refused())
	}
	isOwnResource := stage != nil && stage.Owner[resource.TagStore] != ""
	switch {
	case isOwnResource:
		// A stage with our tags is a resource of its own, whose template says what it serves.
		return StageHandover{}
	case slices.ContainsFunc(left, mayHaveTakenStage):
		return StageHandover{Outdated: s.StageName()}
	case mayBeServed(s.Record), slices.ContainsFunc(own, mayBeServed):
		return StageHandover{}
	}
	return StageHandover{Caveats: plan.CaveatsOf(s.ID, words.StageChangedOutside.With(s.StageName()))}
}

// wasCreatedAfter reports whether the create of x is known to have followed that of y. A record that was imported or
// taken back has no create.
func wasCreatedAfter(x, y *record.Record) bool {
	ackedOrSent := cmp.Or(y.AckedAt, y.TouchedAt)
	return x.Made() != nil && x.AckedAt.After(ackedOrSent)
}
