package deploy

import (
	"context"

	"reclaim/engine/event"
	"reclaim/engine/plan"
	"reclaim/engine/record"
)

// Rebuild records all objects of a survey in one transaction. It sends nothing to the cloud (S59).
func Rebuild(ctx context.Context, env Env, sv *plan.Survey) (Outcome, error) {
	item := event.Item{ID: sv.Stack.Name, Action: record.VerbRebuild}
	return runStoreChange(ctx, env, sv.Stack, record.VerbRebuild, item, func(ctx context.Context, s *shared) (ending, event.Item) {
		err := s.env.Store.Write(ctx, s.journal.fence, func(tx record.Tx) error {
			for _, r := range sv.Records {
				r.CreatedBy = s.hold.Execution
				if err := tx.PutRecord(&r, s.step(record.StepPersist(r.ID), record.VerbRebuild)); err != nil {
					return err
				}
			}
			return nil
		})
		if err != nil {
			return s.writeFailed(err), item
		}
		return done(""), item
	})
}
