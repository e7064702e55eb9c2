package deploy

import (
	"context"
	"errors"

	"reclaim/engine/decide"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/support/crash"
	"reclaim/engine/words"
)

// save writes a record and the other changes in one transaction.
func (t *task) save(ctx context.Context, rec *record.Record, why string, with ...change) ending {
	if err := t.journal.commit(ctx, append(with, change{rec: rec, step: record.StepPersist(rec.ID), why: why})...); err != nil {
		return t.commitFailed(err)
	}
	t.acted = true
	return proceed
}

// dropRecord drops a record and commits the other changes in one transaction.
func (t *task) dropRecord(ctx context.Context, rec *record.Record, tomb *record.Tombstone, why string, r event.Result, with ...change) ending {
	if tomb != nil && tomb.Why == record.WhyRetained && t.atStart.CloudFormationHas(rec) {
		tomb = nil // The object has its old owner back, so it is no orphan.
	}
	if err := t.journal.drop(uncancelled(ctx, rec.ID), rec, tomb, why, with...); err != nil {
		return t.commitFailed(err)
	}
	t.acted = true
	return ends(r, errors.New(why))
}

// dropChange returns a change that drops a record, for the transaction that writes the record's successor.
func (t *task) dropChange(rec *record.Record, why string) change {
	return change{rec: rec, drop: true, tomb: t.lateCreateTombstone(rec), step: record.StepDropped(rec.ID), why: why}
}

// dropGone returns the change that drops the record which a new record supersedes, because its object is gone or is in
// another checkout. It returns nil if there is no such record.
func (t *task) dropGone(s *decide.Subject) []change {
	if s.InOtherCheckout != nil {
		return []change{t.dropFromOtherCheckout(s.InOtherCheckout)}
	}
	if s.Gone == nil {
		return nil
	}
	return []change{t.dropChange(s.Gone, words.RunGoneSince.With().String())}
}

// commitFailed converts a task's failed commit into its ending. The journal has already halted the run if necessary.
func (t *task) commitFailed(err error) ending {
	if c, ok := errors.AsType[*record.ClaimedError](err); ok {
		return ends(event.Blocked, words.RunNameShared.With(c))
	}
	if errors.Is(err, record.ErrConflict) {
		return ends(event.Stale, words.RunRecordChanged.With())
	}
	return ends(event.Skipped, err)
}

// writeFailed converts a failed transaction that did not go through the journal into an ending. Unlike commitFailed, it
// halts the run itself if necessary.
func (s *activeRun) writeFailed(err error) ending {
	s.halt.onWrite(err)
	if errors.Is(err, record.ErrConflict) {
		return ends(event.Stale, words.RunChangedMeanwhile.With(err))
	}
	if c, ok := errors.AsType[*record.ClaimedError](err); ok {
		return ends(event.Blocked, c)
	}
	return failed(err)
}

// step returns a journal step of this run.
func (s *activeRun) step(name, detail string) record.Step {
	return record.Step{At: s.now().UTC(), Stack: s.stack, Name: name, Detail: detail}
}

// uncancelled returns a context that is never cancelled, so that a response is always recorded.
func uncancelled(ctx context.Context, id string) context.Context {
	return crash.With(context.WithoutCancel(ctx), id)
}
