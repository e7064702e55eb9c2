package deploy

import (
	"context"

	"reclaim/engine/decide"
	"reclaim/engine/model/record"
	"reclaim/engine/words"
)

// reclaimRetained turns the tombstone of a retained object into a record, in one transaction with the other changes and
// without a call (S73). After a kill at any point, the store has either the tombstone or the record. The next round
// sends the template's changes.
func (t *task) reclaimRetained(ctx context.Context, s *decide.Subject, with ...change) ending {
	rec, obs := s.Retaken()
	rec.Identity = obs.Identity
	rec.Output = t.env.Sealer.SealMap(t.provider.Schema().Conceal(obs.Output, rec.Params))
	revived := change{rec: rec, revives: s.RetainedToReclaim, step: record.StepRestore(rec.ID, rec.Gen), why: words.RunReclaimedRetained.With().String()}
	if err := t.journal.commit(ctx, append(with, revived)...); err != nil {
		return t.commitFailed(err)
	}
	t.acted = true
	return proceed
}
