package guard

import (
	"context"
	"sync"

	"reclaim/engine/decide"
	"reclaim/engine/input/template"
	"reclaim/engine/model/verdict"
	"reclaim/engine/planner/pass"
	"reclaim/engine/support/optional"
	"reclaim/engine/words"
)

// KeepStages protects the live stages in a rollback without a template, which cannot point a stage back (S24). It blocks
// a delete that would take a stage offline. It leaves out a retain, with a note, because a later run needs the revision's
// record to point the stage back.
func KeepStages(ctx context.Context, d *pass.Draft) {
	mustStay := stageMustStay(ctx, d, d.Rollback.RollbackTarget)
	var notes words.Messages
	rest := d.Plan.Items[:0]
	for _, it := range d.Plan.Items {
		switch s := d.Subjects[it.Ref()]; {
		case s == nil:
		case s.EndsStage(&it) && mustStay(s):
			it.Lose()
			it.Block(verdict.StillUsed, words.RollbackKeepsStage.With(s.StageName()))
		case s.RetainsServed(&it) && mustStay(s):
			notes = append(notes, words.RollbackLeavesStage.With(it.ID, s.StageName()))
			continue
		}
		rest = append(rest, it)
	}
	d.Plan.Items = rest
	d.Request.Notes = append(notes, d.Request.Notes...)
}

// stageMustStay returns a function that reports whether a revision's stage may be older than the undone run. The stage
// is new if that run created its API, or if no earlier deploy named the stage.
func stageMustStay(ctx context.Context, d *pass.Draft, target pass.RollbackTarget) func(*decide.Subject) bool {
	earlier := sync.OnceValue(func() *template.Graph {
		if target.BindEarlier == nil {
			return nil
		}
		return optional.Value(target.BindEarlier(ctx))
	})
	return func(s *decide.Subject) bool {
		api := s.OwnParent()
		removesAPI := api != nil && d.Rollback.Made[api.Ref()]
		isFirstDeploy := len(target.Undone) == 0
		if removesAPI || isFirstDeploy {
			return false
		}
		return earlier() == nil || s.MayNameStage(earlier())
	}
}
