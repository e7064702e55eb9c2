package store

import (
	"errors"
	"fmt"
	"strings"

	"reclaim/engine/record"
)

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
	value, bad := written(bucketRecords, key, stored)
	if bad == nil {
		_, bad = decodeRecord(key, string(value))
	}
	if bad == nil {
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

// claimsOf returns the claims that the index has for the record at key.
func (v *view) claimsOf(key string) (claims []string, err error) {
	err = v.scan(bucketClaims, "", "", func(claim string, _ []byte) error {
		if by, err := v.claimed(claim); err == nil && by == key {
			claims = append(claims, claim)
		}
		return nil
	})
	return claims, err
}

// DropTombstone removes one tombstone.
func (t *tx) DropTombstone(tb record.Tombstone, step record.Step) error {
	if err := t.own("note "+tb.ID, tb.Stack); err != nil {
		return err
	}
	if tb.ID == "" {
		return errors.New("drop note: it has no ID")
	}
	key := tombstoneKey(tb)
	value, err := t.get(bucketTombstones, key)
	if err != nil {
		return err
	}
	if value == nil {
		return fmt.Errorf("drop note of %s version %d: it is gone: %w", tb.ID, tb.Gen, record.ErrConflict)
	}
	if err := t.remove(bucketTombstones, key); err != nil {
		return err
	}
	step.ID, step.Gen = tb.ID, tb.Gen
	_, err = t.PutStep(step)
	return err
}
