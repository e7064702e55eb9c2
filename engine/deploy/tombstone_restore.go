package deploy

import (
	"context"
	"errors"
	"slices"

	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/recovery"
	"reclaim/engine/words"
)

// A tombstone is what the store keeps of a dropped record whose object may still exist. "reclaim orphans resolve" uses
// this file to manage such an object again. For example, the user has let go of an HTTP API whose create got no
// response. Restore finds the API by that create's nonce (its random tag), and writes a record, so that an ordinary
// plan can delete the API.

// RestoreRequest turns a tombstone back into a record, so that its object can be updated or deleted.
type RestoreRequest struct {
	Tombstone record.Tombstone // as it was seen
	Who       string
	ToDelete  bool // plan.MakeRemoval may override its policies; no other plan may
}

// Restore turns a tombstone back into a record, if exactly one object is proven to be the tombstone's. It changes only
// the store. It returns an error only if the run did not start.
func Restore(ctx context.Context, env Env, r RestoreRequest) (Outcome, error) {
	tomb := r.Tombstone
	item := event.Item{ID: tomb.ID, Gen: tomb.Gen, Type: tomb.Type, Action: record.VerbRestore}
	return runStoreChange(ctx, env, tomb.Stack, record.VerbRestore, item, func(ctx context.Context, s *activeRun) (ending, event.Item) {
		rec, end := s.findTombstoned(ctx, &tomb)
		if end.ended() {
			return end, item
		}
		rec.DeletionPolicy, rec.UpdateReplacePolicy = policiesOf(&tomb)
		rec.ToDelete = r.ToDelete
		item.Gen = rec.Gen
		item.Physical = rec.Physical
		err := s.env.Store.Write(ctx, s.journal.fence, func(tx record.Tx) error {
			step := s.step(record.StepRestore(tomb.ID, rec.Gen), words.RunTombstoneRestored.With(r.Who).String())
			written := *rec
			if tomb.Why == record.WhyLate { // Its request stays in its record, and finds nothing once the object is deleted.
				return tx.PutRecord(&written, step)
			}
			return errors.Join(tx.DropTombstone(tomb, step), tx.PutRecord(&written, step))
		})
		if err != nil {
			return s.writeFailed(err), item
		}
		return ends(event.Done, words.RunRestored.With(tomb.ID)), item
	})
}

// policiesOf returns the policies of a dropped record. Tombstones from older Reclaim versions say only that the object
// was retained.
func policiesOf(tomb *record.Tombstone) (deletion, updateReplace string) {
	if tomb.Why == record.WhyRetained && tomb.DeletionPolicy == "" && tomb.UpdateReplacePolicy == "" {
		return record.PolicyRetain, ""
	}
	return tomb.DeletionPolicy, tomb.UpdateReplacePolicy
}

// findTombstoned finds the tombstone's object and returns a new record for it. The record is retired if the resource
// already has a current record.
func (s *activeRun) findTombstoned(ctx context.Context, tomb *record.Tombstone) (*record.Record, ending) {
	p, ok := s.env.Cloud.Provider(tomb.Type)
	if !ok {
		return nil, ends(event.Blocked, words.RunUnknownType.With(tomb.Type))
	}
	if tomb.Why == record.WhyOldDefaultID {
		return s.restoreDefaultID(tomb)
	}
	g := recovery.Gatherer{Store: s.env.Store, Cloud: s.env.Cloud, Sealer: s.env.Sealer, Now: s.env.Clock.Now}
	seen, err := g.CheckOrphan(ctx, &recovery.Orphan{Stack: s.stack, ID: tomb.ID, Gen: tomb.Gen, Type: tomb.Type, Tombstone: tomb})
	switch {
	case err != nil:
		return nil, failed(err)
	case seen.Object == nil:
		return nil, ends(event.Blocked, errors.New(seen.Summary))
	}
	gen := tomb.Gen
	if s.records.Has(record.Ref{ID: tomb.ID, Gen: gen}) {
		gen = s.records.LastGen(tomb.ID) + 1
	}
	rec := &record.Record{Stack: s.stack, ID: tomb.ID, Type: tomb.Type, Gen: gen, Status: record.Created, Origin: record.ByAdopt,
		Construct: tomb.Construct, TouchedAt: tomb.At, UpdatedAt: s.now().UTC()}
	rec.Inherit(tomb)
	s.attachProven(rec, p.Schema(), seen.Object, tomb)
	if now := s.records.Current(tomb.ID); now != nil && (now.Status != record.Retired || tomb.Why == record.WhyLate) {
		rec.Status = record.Retired
		rec.RolledBack = gen > now.Gen // Otherwise it would be the current one while it is being deleted.
	} else {
		rec.DependsOn = slices.Clone(tomb.DependsOn) // A retained dependency returns with the next deploy (S73).
	}
	return rec, proceed
}

// attachProven sets a record's key, identity and outputs from a proven object. The object is treated as created by us
// only if it has a nonce.
func (s *activeRun) attachProven(rec *record.Record, schema *resource.Schema, c *resource.Candidate, tomb *record.Tombstone) {
	rec.SetKey(schema, c.Key)
	rec.Identity = c.Identity
	rec.Nonce = c.Owner[resource.TagNonce]
	if rec.Key.Equal(tomb.Key) && rec.Nonce == tomb.Nonce { // An earlier request may have sent other params.
		rec.Params = tomb.Params
	}
	rec.Output = s.env.Sealer.SealMap(schema.Conceal(c.Output, tomb.Params))
	rec.CreatedBy = s.lock.RunID
	if rec.Nonce != "" {
		rec.Origin = record.ByCreate
	}
}
