package deploy

import (
	"slices"

	"reclaim/engine/decide"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
)

// tombstone returns what must remain of a record so that its object can still be found (S18).
func (s *activeRun) tombstone(rec *record.Record, why record.DropReason, note string) *record.Tombstone {
	tomb := &record.Tombstone{Stack: s.stack, ID: rec.ID, Type: rec.Type, Gen: rec.Gen, Key: rec.Key, Identity: rec.Identity, Nonce: rec.Nonce,
		Nonces: rec.Nonces(), Why: why, Note: note, Who: s.env.Owner.User, At: s.now().UTC(), Construct: rec.Construct,
		DeletionPolicy: rec.DeletionPolicy, UpdateReplacePolicy: rec.UpdateReplacePolicy}
	if s.env.Cloud == nil { // A rebuild has no cloud.
		return tomb
	}
	if p, ok := s.env.Cloud.Provider(rec.Type); ok {
		tomb.Place = rec.PlaceOf(rec.Intent, p.Schema())
	}
	return tomb
}

// stayingTombstone builds the tombstone for an object that remains in AWS after its record is dropped. If the create
// got no response, the record may have no key. The key is then copied from the object that recovery found, provided
// that the object's nonce tag matches the record.
func (t *task) stayingTombstone(s *decide.Subject, why record.DropReason, note string) *record.Tombstone {
	rec := s.Record
	tomb := t.tombstone(rec, why, note)
	tomb.Inherit(rec, t.lock.RunID)
	if !rec.Status.Unfinished() && rec.Custom == nil {
		tomb.Params = rec.Params
		tomb.DependsOn = rec.DependsOn
	}
	if f := s.Finding; f != nil && len(tomb.Key) == 0 {
		if c := chosen(f); c != nil && slices.Contains(tomb.Nonces, c.Owner[resource.TagNonce]) {
			tomb.Key = c.Observation.Key
		}
	}
	return tomb
}

// lateCreateTombstone returns a tombstone if an unanswered create may still produce an object, else nil (S18, S21).
func (s *activeRun) lateCreateTombstone(rec *record.Record) *record.Tombstone {
	if !slices.ContainsFunc(rec.Intents(), record.Intent.Unanswered) {
		return nil
	}
	return s.tombstone(rec, record.WhyDeleted, record.NoteUnanswered)
}

// handoverTombstone builds the tombstone for an object that is left to CloudFormation. It keeps the record's history
// for the next import (S72).
func (s *activeRun) handoverTombstone(rec *record.Record, text string) *record.Tombstone {
	tombstone := s.tombstone(rec, record.WhyHandedOver, text)
	tombstone.Inherit(rec, s.lock.RunID)
	return tombstone
}
