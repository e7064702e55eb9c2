package store

import (
	"errors"
	"fmt"
	"strings"

	"reclaim/engine/model/record"
)

// PutRecord writes r, its claim and its step. It updates r.Rev and r.Seq, and restores them if the commit fails.
func (t *tx) PutRecord(r *record.Record, step record.Step) error {
	if err := t.checkStack("record "+r.ID, r.Stack); err != nil {
		return err
	}
	identified := r.ID != "" && r.Gen >= 1
	if !identified || r.Type == "" || r.Status == "" {
		return fmt.Errorf("write record %q: it needs an ID, a generation of at least 1, a type and a status", r.ID)
	}
	key := recordKey(r.Stack, r.ID, r.Gen)
	old, found, err := t.headAt(key)
	if err != nil {
		return err
	}
	if err := checkRevision(r, old, found); err != nil {
		return err
	}
	if err := t.claim(r, key, old.Claim); err != nil {
		return err
	}
	step.ID = r.ID
	step.Gen = r.Gen
	seq, err := t.PutStep(step)
	if err != nil {
		return err
	}
	oldRev := r.Rev
	oldSeq := r.Seq
	t.batch.undos = append(t.batch.undos, func() {
		r.Rev = oldRev
		r.Seq = oldSeq
	})
	r.Rev++
	r.Seq = seq
	return t.put(bucketRecords, key, r)
}

// checkRevision refuses a record that changed after its caller read it.
func checkRevision(r *record.Record, old record.Head, found bool) error {
	switch {
	case !found && r.Rev != 0:
		return fmt.Errorf("write record %s generation %d at revision %d: it is gone: %w", r.ID, r.Gen, r.Rev, record.ErrConflict)
	case found && old.Rev != r.Rev:
		return fmt.Errorf("write record %s generation %d at revision %d: it is at %d: %w", r.ID, r.Gen, r.Rev, old.Rev,
			record.ErrConflict)
	}
	return nil
}

// DropRecord removes r and its claim and leaves tb, unless it is nil.
func (t *tx) DropRecord(r *record.Record, tb *record.Tombstone, step record.Step) error {
	if err := t.checkStack("record "+r.ID, r.Stack); err != nil {
		return err
	}
	key := recordKey(r.Stack, r.ID, r.Gen)
	old, found, err := t.headAt(key)
	if err != nil {
		return err
	}
	if !found {
		return fmt.Errorf("drop record %s generation %d: it is gone: %w", r.ID, r.Gen, record.ErrConflict)
	}
	if err := checkRevision(r, old, true); err != nil {
		return err
	}
	if err := t.unclaim(old.Claim, key); err != nil {
		return err
	}
	if err := t.remove(bucketRecords, key); err != nil {
		return err
	}
	step.ID = r.ID
	step.Gen = r.Gen
	if tb != nil {
		return t.putTombstone(tb, step)
	}
	_, err = t.PutStep(step)
	return err
}

// DropUnusable removes an unreadable record and its claims. It searches all claims, because the record cannot name them.
func (t *tx) DropUnusable(key string, step record.Step) error {
	if t.fence == nil || !strings.HasPrefix(key, stackKey(t.fence.Stack)) {
		return fmt.Errorf("drop %q: this run has locked another stack", key)
	}
	stored, err := t.get(bucketRecords, key)
	if err != nil {
		return err
	}
	if stored == nil {
		return fmt.Errorf("drop %q: it is gone: %w", key, record.ErrConflict)
	}
	if _, err := decodeStored(key, stored); err == nil {
		return fmt.Errorf("drop %q as unreadable: it is readable: %w", key, record.ErrConflict)
	}
	claims, err := t.claimsOf(key)
	if err != nil {
		return err
	}
	for _, claim := range claims {
		if err := t.remove(bucketClaims, claim); err != nil {
			return err
		}
	}
	if err := t.remove(bucketRecords, key); err != nil {
		return err
	}
	_, err = t.PutStep(step)
	return err
}

// PutTombstone writes a tombstone under the sequence number of its step.
func (t *tx) PutTombstone(tb record.Tombstone, step record.Step) error {
	return t.putTombstone(&tb, step)
}

func (t *tx) putTombstone(tb *record.Tombstone, step record.Step) (err error) {
	if err := t.checkStack("note "+tb.ID, tb.Stack); err != nil {
		return err
	}
	step.ID = tb.ID
	step.Gen = tb.Gen
	tb.Seq, err = t.PutStep(step)
	if err != nil {
		return err
	}
	return t.put(bucketTombstones, tombstoneKey(*tb), tb)
}

// DropTombstone removes one tombstone.
func (t *tx) DropTombstone(tb record.Tombstone, step record.Step) error {
	if err := t.checkStack("note "+tb.ID, tb.Stack); err != nil {
		return err
	}
	if tb.ID == "" {
		return errors.New("drop tombstone: it has no ID")
	}
	key := tombstoneKey(tb)
	value, err := t.get(bucketTombstones, key)
	if err != nil {
		return err
	}
	if value == nil {
		return fmt.Errorf("drop tombstone of %s generation %d: it is gone: %w", tb.ID, tb.Gen, record.ErrConflict)
	}
	if err := t.remove(bucketTombstones, key); err != nil {
		return err
	}
	step.ID = tb.ID
	step.Gen = tb.Gen
	_, err = t.PutStep(step)
	return err
}
