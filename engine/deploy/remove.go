package deploy

import (
	"context"
	"slices"
	"time"

	"reclaim/engine/decide"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/words"
)

// This file removes a resource: delete deletes its object, retain keeps the object, and abandon lets go of an uncertain
// create. All drop the record, and leave a tombstone if an object may remain, so that "reclaim orphans" can list it.
//
// For example, a template drops the role Worker. sendDelete (remove_send.go) marks the record as deleting, removes the
// role's policies, and sends DeleteRole. dropOnceGone then chooses how to confirm the delete, and confirmGone
// (remove_wait.go) reads until the role is gone. The window is the visibility delay, during which a read that finds
// nothing proves nothing.

// delete removes a record and, where it still has one, its object.
func (t *task) delete(ctx context.Context, s *decide.Subject, it *plan.Item) ending {
	with := t.restoreChange(s)
	switch {
	case s.Finding != nil:
		return t.deleteUncertain(ctx, s, it, with)
	case len(it.Calls) == 0:
		return t.dropWithoutDelete(ctx, s, it, with)
	}
	if end := t.restore(ctx, s.Record, with); end.ended() {
		return end
	}
	return t.deleteAndDrop(ctx, s, t.lateCreateTombstone(s.Record), record.WhyDeleted)
}

// deleteUncertain removes the record of a create that got no response. An object that the create has made is recorded
// first, and deleted in the next round.
func (t *task) deleteUncertain(ctx context.Context, s *decide.Subject, it *plan.Item, with []change) ending {
	rec := s.Record
	if s.Finding.Verdict == verdict.Ours || s.Finding.Verdict == verdict.Presumed {
		return t.reclaim(ctx, s, it)
	}
	if rec.Refused() { // No request can arrive late, so no tombstone is needed.
		return t.dropRecord(ctx, rec, nil, words.RunNothingCreated.With().String(), event.Done, with...)
	}
	//seed:give-up
	tomb := t.tombstone(rec, record.WhyNotFound, s.Finding.Summary)
	return t.dropRecord(ctx, rec, tomb, words.RunNothingFound.With().String(), event.Done, with...)
}

// dropWithoutDelete removes a record whose object is gone already, or is of a type that has no delete.
func (t *task) dropWithoutDelete(ctx context.Context, s *decide.Subject, it *plan.Item, with []change) ending {
	rec := s.Record
	anotherHasItsName := s.Look.Obs != nil && !t.provider.Schema().Undeletable
	if anotherHasItsName {
		return t.dropRecord(ctx, rec, t.tombstone(rec, record.WhyNoLongerOurs, it.Detail), it.Detail, event.Done, with...)
	}
	if end := t.awaitRelease(ctx, rec); end.ended() {
		return end
	}
	if s.Look.Obs == nil { // The object is gone, so the drop must also remove the tombstones of its retained versions.
		rec.Status = record.Deleting
	}
	return t.dropRecord(ctx, rec, t.lateCreateTombstone(rec), it.Detail, event.Done, with...)
}

// deleteAndDrop deletes the object and drops its record. It writes tomb as the tombstone, unless tomb is nil.
func (t *task) deleteAndDrop(ctx context.Context, s *decide.Subject, tomb *record.Tombstone, why record.DropReason) ending {
	if end := t.leaveToSharers(ctx, s); end.ended() {
		return end
	}
	rec := s.Record
	if end := t.awaitLogs(ctx, rec); end.ended() {
		return end
	}
	visible := windowEnd(rec, t.provider.Schema())
	sent, end := t.sendDelete(ctx, s)
	if !end.ended() {
		end = t.awaitRelease(ctx, rec)
		t.noteDeletedUser(rec)
	}
	if t.expiring { // Somebody may still confirm it, so a tombstone keeps it in sight (S18).
		return t.dropRecord(ctx, rec, t.tombstone(rec, record.WhyLeftToExpire, ""), words.LeftToExpire.With().String(), event.Kept)
	}
	if end.ended() {
		return t.endFailedDelete(s, end)
	}
	return t.dropOnceGone(ctx, s, sent, visible, tomb, why)
}

// endFailedDelete returns the failure, unless it is that of a revision which may stay until nothing uses it.
func (t *task) endFailedDelete(s *decide.Subject, failure ending) ending {
	switch {
	case resource.Is(failure.why, resource.Replicated) && t.mayLeaveRevision(s):
		return t.leaveRevision(words.ReplicasRemain.With())
	case resource.Is(failure.why, resource.Aliased) && t.mayLeaveRevision(s):
		return t.leaveRevision(words.AliasRemains.With(withoutPeriod{failure.why}))
	}
	return failure
}

// dropOnceGone drops the record of a sent delete, after as much proof as the case needs. visible is the window's end.
func (t *task) dropOnceGone(ctx context.Context, s *decide.Subject, sent *sentDelete, visible time.Time,
	tomb *record.Tombstone, why record.DropReason) ending {
	schema := t.provider.Schema()
	var end ending
	switch {
	//seed:confirm-delete
	case sent.notFound != nil || schema.Window == 0 || t.deletesFirst:
		// The delete was not acknowledged, reads are never stale, or a new object needs the name: wait for the proof.
		end = t.confirmGone(ctx, s, sent, visible)
	case tomb == nil && !schema.Settles:
		// The usual case. A later run confirms the delete; see confirm.go.
		return t.endAtAcknowledgement(ctx, s.Record, visible)
	default: // Wait while the service works on it, but not for the window: a tombstone keeps it in sight.
		isInWindow := t.now().Before(visible)
		end = t.confirmGone(ctx, s, sent, time.Time{})
		if tomb == nil && isInWindow {
			tomb = t.tombstone(s.Record, record.WhyUnconfirmed, "")
		}
	}
	if end.ended() {
		return end
	}
	return t.dropDeleted(ctx, s.Record, tomb, why)
}

// dropDeleted drops a deleted object's record. If another object has taken its name, that object becomes an
// orphan (S21).
func (t *task) dropDeleted(ctx context.Context, rec *record.Record, tomb *record.Tombstone, why record.DropReason) ending {
	detail := string(why)
	if t.keyReused {
		tomb = t.tombstone(rec, why, words.NameTakenAgain.With().String())
		detail = words.DeletedNameReused.With().String()
		t.out.emit(event.Warning{ID: rec.ID, Text: detail})
	}
	return t.dropRecord(ctx, rec, tomb, detail, event.Done)
}

// dropUnwanted drops an unwanted generation that created nothing.
func (t *task) dropUnwanted(ctx context.Context, s *decide.Subject) ending {
	why := words.RunNothingCreated.With().String()
	if s.Record != nil {
		why = words.RunBackTo.With(s.Record.Gen).String()
	}
	return t.dropRecord(ctx, s.RefusedCreate, nil, why, "")
}

// retain keeps the object and replaces its record by a tombstone.
func (t *task) retain(ctx context.Context, s *decide.Subject, it *plan.Item) ending {
	for _, c := range s.CallsBeforeRetain(it) {
		if end := t.runCall(ctx, s.Record, c); end.ended() {
			return end
		}
	}
	tombstone := t.stayingTombstone(s, record.WhyRetained, it.Detail)
	tombstone.Disowned = slices.Contains(t.atStart.Disowned, it.Ref())
	if s.NoLongerOurs {
		tombstone = t.tombstone(s.Record, record.WhyNoLongerOurs, it.Detail)
	}
	if s.NoLongerOurs && t.provider.Schema().Stage != nil { // Only the params name the stage, which a check of the orphan reads.
		tombstone.Params = s.Record.Params
	}
	if t.atStart.CloudFormationHas(s.Record) {
		tombstone = t.tombstoneAfterTrial(ctx, s.Record)
		t.untag(ctx, s.Record)
	}
	t.mayGoWithParent = tombstone != nil && tombstone.Why == record.WhyRetained && t.hasRecordedParent(s.Record)
	return t.dropRecord(ctx, s.Record, tombstone, it.Detail, event.Kept, t.restoreChange(s)...)
}

// abandon replaces a record by a tombstone (S18). If several candidates have our tags, the record's tombstone stands
// for the first and each other candidate gets its own, so that the user can reclaim or delete them one by one.
func (t *task) abandon(ctx context.Context, s *decide.Subject, d *record.Decision) ending {
	tomb := t.stayingTombstone(s, record.WhyLetGo, d.Note)
	tomb.Who = d.Who
	tomb.Judged = s.Finding.JudgementOfNamesake()
	if marked := t.markedCandidates(s); len(tomb.Key) == 0 && len(marked) > 1 {
		tomb.Key = marked[0].Observation.Key
		tomb.Identity = marked[0].Identity
		tomb.Nonce = marked[0].Owner[resource.TagNonce]
		end := t.addTombstones(ctx, s.Finding, marked[1:], record.WhyLetGo, d.Who)
		if end.ended() {
			return end
		}
	}
	//seed:abandon
	return t.dropRecord(ctx, s.Record, tomb, words.RunLetGo.With().String(), event.Done)
}

// deleteFound deletes the candidate that the user chose.
func (t *task) deleteFound(ctx context.Context, s *decide.Subject) ending {
	if end := t.recordFound(ctx, s); end.ended() {
		return end
	}
	return t.deleteAndDrop(ctx, s, t.tombstone(s.Record, record.WhyDeletedAsDecided, ""), record.WhyDeletedAsDecided)
}

// recordFound records the chosen candidate before it is deleted, so that a crash does not lose it.
func (t *task) recordFound(ctx context.Context, s *decide.Subject) ending {
	c := chosen(s.Finding)
	if c == nil {
		return ends(event.Blocked, words.RunNothingToDelete.With())
	}
	if end := t.guardData(s); end.ended() {
		return end // nothing is written yet, so the decision stays valid
	}
	rec := s.Record
	t.attach(rec, c.Observation)
	rec.Pending = sentParams(rec)
	if end := t.save(ctx, rec, words.RunReclaimedToDelete.With().String()); end.ended() {
		return end
	}
	s.Look.Obs = c.Observation
	return proceed
}
