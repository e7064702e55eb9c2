package deploy

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"reclaim/engine/decide"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/support/crash"
	"reclaim/engine/words"
)

// This file removes a resource: delete deletes its object, retain keeps the object, and abandon lets go of an uncertain
// create. All drop the record, and leave a tombstone if an object may remain, so that "reclaim orphans" can list it.
//
// For a role, sendDelete marks the record as deleting, removes the role's policies, and sends DeleteRole. deleteAndDrop
// then chooses how to confirm the delete. The window is the visibility delay, during which a read that finds nothing
// proves nothing.

// delete removes a record and, where it still has one, its object.
func (t *task) delete(ctx context.Context, s *decide.Subject, it *plan.Item) ending {
	rec := s.Record
	with := t.restoreChange(s)
	if f := s.Finding; f != nil {
		// The create got no response. An object that it made is recorded first, and deleted in the next round.
		if f.Verdict == verdict.Ours || f.Verdict == verdict.Presumed {
			return t.reclaim(ctx, s, it)
		}
		if rec.Refused() { // No request can arrive late, so no tombstone is needed.
			return t.dropRecord(ctx, rec, nil, words.RunNothingCreated.With().String(), event.Done, with...)
		}
		//seed:give-up
		tomb := t.tombstone(rec, record.WhyNotFound, f.Summary)
		return t.dropRecord(ctx, rec, tomb, words.RunNothingFound.With().String(), event.Done, with...)
	}
	if len(it.Calls) == 0 && s.Look.Obs != nil && !t.provider.Schema().Undeletable {
		// Our object is gone, and another has its name.
		return t.dropRecord(ctx, rec, t.tombstone(rec, record.WhyNoLongerOurs, it.Detail), it.Detail, event.Done, with...)
	}
	if len(it.Calls) == 0 {
		if end := t.awaitRelease(ctx, rec); end.ended() {
			return end
		}
		if s.Look.Obs == nil { // The object is gone, so the drop must also remove the tombstones of its retained versions.
			rec.Status = record.Deleting
		}
		return t.dropRecord(ctx, rec, t.lateCreateTombstone(rec), it.Detail, event.Done, with...)
	}
	if end := t.restore(ctx, rec, with); end.ended() {
		return end
	}
	return t.deleteAndDrop(ctx, s, t.lateCreateTombstone(rec), record.WhyDeleted)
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
	schema := t.provider.Schema()
	visible := windowEnd(rec, schema)
	sent, end := t.sendDelete(ctx, s)
	if !end.ended() {
		end = t.awaitRelease(ctx, rec)
		t.noteDeletedUser(rec)
	}
	switch {
	case t.expiring: // Somebody may still confirm it, so a tombstone keeps it in sight (S18).
		return t.dropRecord(ctx, rec, t.tombstone(rec, record.WhyLeftToExpire, ""), words.LeftToExpire.With().String(), event.Kept)
	case resource.Is(end.why, resource.Replicated) && t.mayLeaveRevision(s):
		return t.leaveRevision(words.ReplicasRemain.With())
	case resource.Is(end.why, resource.Aliased) && t.mayLeaveRevision(s):
		return t.leaveRevision(words.AliasRemains.With(withoutPeriod{end.why}))
	case end.ended():
		return end
	//seed:confirm-delete
	case sent.notFound != nil || schema.Window == 0 || t.deletesFirst:
		// The delete was not acknowledged, reads are never stale, or a new object needs the name: wait for the proof.
		end = t.confirmGone(ctx, s, sent, visible)
	case tomb == nil && !schema.Settles:
		// The usual case. A later run confirms the delete; see confirm.go.
		return t.endAtAcknowledgement(ctx, rec, visible)
	default: // Wait while the service works on it, but not for the window: a tombstone keeps it in sight.
		conclusive := !t.now().Before(visible)
		end = t.confirmGone(ctx, s, sent, time.Time{})
		if tomb == nil && !conclusive {
			tomb = t.tombstone(rec, record.WhyUnconfirmed, "")
		}
	}
	if end.ended() {
		return end
	}
	return t.dropDeleted(ctx, rec, tomb, why)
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

// sentDelete is a delete that the service has answered.
type sentDelete struct {
	call resource.Call
	// notFound is the last answer, if that was no acknowledgement. It may be about another object than ours: EC2 says it of the
	// network interface that an address has just left.
	notFound error
}

// sendDelete deletes exactly the object that was read (S20).
func (t *task) sendDelete(ctx context.Context, s *decide.Subject) (*sentDelete, ending) {
	rec := s.Record
	obs := s.Look.Obs
	if t.sharesObject(rec) {
		return nil, ends(event.Blocked, words.RunSameObject.With())
	}
	expectsSnapshot := slices.Contains(t.planned.Needs, plan.GrantDataLoss) && !t.planned.Marks.SkipsSnapshot
	if expectsSnapshot && s.SkipsSnapshot() {
		return nil, ends(event.Stale, words.SnapshotNowImpossible.With())
	}
	d := s.DeleteOf(obs, t.consented())
	d.ParentGoes = t.parentGoesWithMembers(s)
	d.Left = func(note string) {
		t.leftBehind = append(t.leftBehind, note)
		t.journal.putOrHalt(uncancelled(ctx, rec.ID), rec, record.StepPersist(rec.ID), note)
	}
	if end := t.guardData(s); end.ended() {
		return nil, end
	}
	t.intact = rec.Status != record.Deleting || rec.DeleteRefused
	rec.Status = record.Deleting
	s.NoteRestoring(rec)
	if rec.Identity.IsZero() { // its params identified it so far, and the calls before the delete change those
		rec.Identity = d.Expect
	}
	before, err := s.CallsBeforeDelete(ctx, d, obs)
	if err != nil {
		return nil, failed(err)
	}
	if end := t.runCalls(ctx, rec, before); end.ended() {
		return nil, end
	}
	sent := &sentDelete{}
	wasRefused := false
	isFirstTry := true
	sent.call = resource.Call{Name: t.provider.Schema().DeleteCall(d.Recorded), Run: func(ctx context.Context) error {
		if d.OnlyEmpty && wasRefused { // A busy table is retried for minutes, and can be written meanwhile.
			if holds := resource.Count(ctx, t.env.Cloud, rec.Type, d.Key); !holds.IsEmpty() {
				return &resource.Error{Kind: resource.Rejected, Op: sent.call.Name, Executed: resource.No, Final: true, Err: plan.WhyNotEmpty(holds)}
			}
		}
		try := d
		if isFirstTry && t.isReadCurrent(s) {
			try.JustRead = obs
		}
		isFirstTry = false
		err := t.provider.Delete(t.recordingDelete(ctx, rec), try)
		refusal, hasFailed := errors.AsType[*resource.Error](err)
		wasRefused = hasFailed && refusal.Executed == resource.No
		t.expiring = resource.Is(err, resource.Expiring)
		sent.notFound = nil
		if resource.Is(err, resource.NotFound) {
			sent.notFound = err
			return nil // A read must confirm it.
		}
		return err
	}}
	end := t.runCall(ctx, rec, sent.call)
	return sent, t.withDependents(ctx, rec, end)
}

// maxReadAge is the age from which a read no longer shows whose object has a name.
const maxReadAge = time.Second

// isReadCurrent reports whether the subject's read may serve as the identity check of a delete that is sent now (S20).
// It never does for a type with data, or for a candidate of a recovery, which may come from a search.
func (t *task) isReadCurrent(s *decide.Subject) bool {
	obs := s.Look.Obs
	isReadAtKey := s.Finding == nil && obs != nil && obs.Key.Equal(s.Record.Key)
	if !isReadAtKey || t.provider.Schema().DataBearing {
		return false
	}
	if obs.Key.HasPart(obs.Identity.UniqueID) { // No other object can ever have this key, as with an API's ID.
		return true
	}
	// Round(0) selects the wall clock, because the monotonic clock may stop while the machine sleeps.
	age := t.now().Round(0).Sub(s.Now)
	return age >= 0 && age < maxReadAge
}

// withDependents adds to the ending of a delete that was refused as "in use" what still uses the object.
func (t *task) withDependents(ctx context.Context, rec *record.Record, end ending) ending {
	finder, finds := t.provider.(resource.DependentFinder)
	if !finds || !resource.Is(end.why, resource.InUse) {
		return end
	}
	var dependents []string
	t.withSlot(func() { dependents = finder.Dependents(ctx, rec.Key) })
	if len(dependents) > 0 {
		end.why = words.StillUsedBy.With(withoutPeriod{end.why}, words.Some(dependents, maxListed))
	}
	return end
}

// sharesObject reports whether another generation has the same object. A service may respond to a create by returning
// the old object (S22).
func (t *task) sharesObject(rec *record.Record) bool {
	return slices.ContainsFunc(t.records.Generations(rec.ID), func(r record.Record) bool { return r.Gen != rec.Gen && sameObject(&r, rec) })
}

// sameObject reports whether two records stand for one object.
func sameObject(a, b *record.Record) bool {
	otherKey := a.Claim != "" && b.Claim != "" && a.Claim != b.Claim
	if otherKey && a.Identity.UniqueID == "" {
		return false // Their creation times may be equal, since two objects can be created in one second.
	}
	if same, known := a.Identity.Same(b.Identity); known {
		return same
	}
	return a.Claim != "" && a.Claim == b.Claim
}

// confirmGone polls until the object is gone. A read that finds nothing is conclusive only once the time in visible has
// passed. If the delete was not acknowledged and a read still shows the object, the delete is sent again (S21).
func (t *task) confirmGone(ctx context.Context, s *decide.Subject, sent *sentDelete, visible time.Time) ending {
	rec := s.Record
	retries := &retrier{t: t, rec: rec, endsAtStop: t.provider.Schema().FreedLate && !t.closesGap()}
	deadline := later(visible, t.now()).Add(crash.Scale(t.provider.Schema().Deadlines.Delete))
	for n := 0; ; n++ {
		l := t.read(resource.Briefly(ctx), rec.Key)
		t.drainExpired(l.Err)
		now := t.now()
		switch {
		case l.Err != nil && !now.Before(deadline), resource.Is(l.Err, resource.Expired):
			return failed(words.RunDeleteUnconfirmed.With(l.Err))
		case l.Err == nil && l.Obs == nil && !now.Before(visible):
			return proceed
		case l.Obs != nil && rec.Identity.Differs(l.Obs.Identity):
			t.keyReused = true
			return proceed
		case l.Obs != nil && !now.Before(deadline):
			return failed(cmp.Or[error](sent.notFound, words.RunDeleteSlow.With()))
		case l.Obs != nil && sent.notFound != nil && s.IsRecorded(l.Obs):
			if end := t.deleteAgain(ctx, rec, sent, retries); end.ended() {
				return end
			}
			continue
		}
		t.phase("confirm", words.RunUntilGone.With().String(), deadline)
		if !t.poll(ctx, n) {
			return ends(event.Skipped, words.RunStoppedDeleting.With())
		}
	}
}

// notFoundBudget is how long a delete is repeated that responds "not found" for an object that reads still show.
const notFoundBudget = time.Minute

// deleteAgain repeats a delete, and pauses if that is not acknowledged either. The provider checks the identity each time (S20).
func (t *task) deleteAgain(ctx context.Context, rec *record.Record, sent *sentDelete, retries *retrier) ending {
	end := t.runCall(ctx, rec, sent.call)
	if end.ended() || sent.notFound == nil {
		return end
	}
	// Once reads have caught up, the delete itself is at fault, unless it misses something that AWS has yet to release.
	schema := t.provider.Schema()
	if !schema.FreedLate && retries.refusedFor() > crash.Scale(max(notFoundBudget, schema.Window)) {
		return failed(words.DeleteMissesResource.With(sent.notFound))
	}
	if !retries.awaitRetry(ctx, sent.notFound) {
		return ends(event.Skipped, words.RunStoppedDeleting.With())
	}
	return proceed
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
