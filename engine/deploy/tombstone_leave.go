package deploy

import (
	"context"

	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/words"
)

// LeaveRequest lets go of the object that a check has found for a tombstone, such as the second of two APIs with one
// deploy's tag. The object stays an orphan, but needs no further decision.
type LeaveRequest struct {
	Tombstone record.Tombstone
	Physical  string // of the object that the user saw
	Who       string // kept in the journal
}

// Leave runs a LeaveRequest under the lock, and makes no cloud call. It returns an error only if the run did not start.
func Leave(ctx context.Context, env Env, r LeaveRequest) (Outcome, error) {
	old := r.Tombstone
	item := event.Item{ID: old.ID, Gen: old.Gen, Type: old.Type, Physical: r.Physical, Action: action.Abandon}
	return runStoreChange(ctx, env, old.Stack, record.VerbLeave, item, func(ctx context.Context, s *activeRun) (ending, event.Item) {
		next := old.Clone()
		next.LetGo = r.Physical
		step := s.step(record.StepLeave(old.ID, old.Gen), words.RunLetGoBy.With(r.Physical, r.Who).String())
		err := s.env.Store.Write(ctx, s.journal.fence, func(tx record.Tx) error {
			if err := tx.DropTombstone(old, step); err != nil {
				return err
			}
			return tx.PutTombstone(next, step)
		})
		if err != nil {
			return s.writeFailed(err), item
		}
		return ends(event.Done, words.RunLetGo.With()), item
	})
}
