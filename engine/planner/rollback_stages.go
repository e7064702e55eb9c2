package planner

import (
	"context"
	"sync"

	"reclaim/engine/decide"
	"reclaim/engine/input/template"
	"reclaim/engine/model/verdict"
	"reclaim/engine/support/optional"
	"reclaim/engine/words"
)

// keepStages protects the live stages in a rollback without a template, which cannot point a stage back (S24). It blocks
// a delete that would take a stage offline. It leaves out a retain, with a note, because a later run needs the revision's
// record to point the stage back.
func (m *maker) keepStages(ctx context.Context) {
	mustStay := m.stageMustStay(ctx, m.undo.RollbackTarget)
	var notes words.Messages
	rest := m.plan.Items[:0]
	for _, it := range m.plan.Items {
		switch s := m.subjects[it.Ref()]; {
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
	m.plan.Items = rest
	m.opts.Notes = append(notes, m.opts.Notes...)
}

// stageMustStay returns a function that reports whether a revision's stage may be older than the undone run. The stage
// is new if that run created its API, or if no earlier deploy named the stage.
func (m *maker) stageMustStay(ctx context.Context, target RollbackTarget) func(*decide.Subject) bool {
	earlier := sync.OnceValue(func() *template.Graph {
		if target.BindEarlier == nil {
			return nil
		}
		return optional.Value(target.BindEarlier(ctx))
	})
	return func(s *decide.Subject) bool {
		api := s.OwnParent()
		removesAPI := api != nil && m.undo.made[api.Ref()]
		isFirstDeploy := len(target.Undone) == 0
		if removesAPI || isFirstDeploy {
			return false
		}
		return earlier() == nil || s.MayNameStage(earlier())
	}
}
