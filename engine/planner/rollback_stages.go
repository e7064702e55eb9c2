package planner

import (
	"context"
	"sync"

	"reclaim/engine/decide"
	"reclaim/engine/input/template"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/support/optional"
	"reclaim/engine/words"
)

// keepStages blocks the deletes with which a rollback without a template would take a live stage offline (S24). A stage
// may go if the undone run has created it: the run created its API, or no earlier deploy named the stage.
func (m *maker) keepStages(ctx context.Context, items []plan.Item, target RollbackTarget) {
	earlier := sync.OnceValue(func() *template.Graph {
		if target.BindEarlier == nil {
			return nil
		}
		return optional.Value(target.BindEarlier(ctx))
	})
	isNew := func(s *decide.Subject) bool {
		isFirstDeploy := len(target.Undone) == 0
		return isFirstDeploy || (earlier() != nil && !s.MayNameStage(earlier()))
	}
	for i := range items {
		it := &items[i]
		s := m.subjects[it.Ref()]
		if s == nil || !s.EndsStage(it) {
			continue
		}
		api := s.OwnParent()
		removesAPI := api != nil && m.undo.made[api.Ref()]
		if !removesAPI && !isNew(s) {
			it.Lose()
			it.Block(verdict.StillUsed, words.RollbackKeepsStage.With(s.StageName()))
		}
	}
}
