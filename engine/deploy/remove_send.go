package deploy

import (
	"context"
	"errors"
	"slices"
	"time"

	"reclaim/engine/decide"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/words"
)

// This file sends a delete (S20). For example, the delete of an empty table is refused while the table is busy, and is tried
// again for minutes. Somebody may write to the table meanwhile, so each further try first counts its items. Start at sendDelete.

// sentDelete is a delete that the service has answered.
type sentDelete struct {
	call resource.Call
	// notFound is the last answer, if that was no acknowledgement. It may be about another object than ours: EC2 says it of the
	// network interface that an address has just left.
	notFound error

	wasTried   bool
	wasRefused bool // the last try has certainly done nothing
}

// sendDelete deletes exactly the object that was read.
func (t *task) sendDelete(ctx context.Context, s *decide.Subject) (*sentDelete, ending) {
	rec := s.Record
	if t.sharesObject(rec) {
		return nil, ends(event.Blocked, words.RunSameObject.With())
	}
	expectsSnapshot := slices.Contains(t.planned.Needs, plan.ApprovalDataLoss) && !t.planned.Marks.SkipsSnapshot
	if expectsSnapshot && s.SkipsSnapshot() {
		return nil, ends(event.Stale, words.SnapshotNowImpossible.With())
	}
	d := s.DeleteOf(s.Look.Obs, t.consented())
	d.ParentGoes = t.parentGoesWithMembers(s)
	d.Left = func(note string) {
		t.leftBehind = append(t.leftBehind, note)
		t.journal.putOrHalt(uncancelled(ctx, rec.ID), rec, record.StepPersist(rec.ID), note)
	}
	if end := t.guardData(s); end.ended() {
		return nil, end
	}
	if end := t.beginDelete(ctx, s, d); end.ended() {
		return nil, end
	}
	sent := &sentDelete{}
	sent.call = resource.Call{
		Name: t.provider.Schema().DeleteCall(d.Recorded),
		Run:  func(ctx context.Context) error { return t.tryDelete(ctx, s, d, sent) },
	}
	end := t.runCall(ctx, rec, sent.call)
	return sent, t.withDependents(ctx, rec, end)
}

// beginDelete marks the record as deleting, and sends the calls that must precede the delete.
func (t *task) beginDelete(ctx context.Context, s *decide.Subject, d resource.Delete) ending {
	rec := s.Record
	t.intact = rec.Status != record.Deleting || rec.DeleteRefused
	rec.Status = record.Deleting
	s.NoteRestoring(rec)
	if rec.Identity.IsZero() { // Its params have identified it so far, and the calls before the delete change those.
		rec.Identity = d.Expect
	}
	before, err := s.CallsBeforeDelete(ctx, d, s.Look.Obs)
	if err != nil {
		return failed(err)
	}
	return t.runCalls(ctx, rec, before)
}

// tryDelete sends the delete once, and notes the response in sent. "Not found" is no error, but a read must confirm it.
func (t *task) tryDelete(ctx context.Context, s *decide.Subject, d resource.Delete, sent *sentDelete) error {
	if d.OnlyEmpty && sent.wasRefused {
		if holds := resource.Count(ctx, t.env.Cloud, s.Record.Type, d.Key); !holds.IsEmpty() {
			return &resource.Error{Kind: resource.Rejected, Op: sent.call.Name, Executed: resource.No, Final: true, Err: plan.WhyNotEmpty(holds)}
		}
	}
	if !sent.wasTried && t.isReadCurrent(s) {
		d.JustRead = s.Look.Obs
	}
	sent.wasTried = true
	err := t.provider.Delete(t.recordingDelete(ctx, s.Record), d)
	refusal, hasFailed := errors.AsType[*resource.Error](err)
	sent.wasRefused = hasFailed && refusal.Executed == resource.No
	t.expiring = resource.Is(err, resource.Expiring)
	sent.notFound = nil
	if resource.Is(err, resource.NotFound) {
		sent.notFound = err
		return nil
	}
	return err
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
