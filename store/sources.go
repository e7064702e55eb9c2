package store

import (
	"bytes"
	"context"
	"slices"
	"strings"

	bolt "go.etcd.io/bbolt"

	"reclaim/engine/model/record"
)

// schemaWithoutSources is the last schema that has no table of sources. The next one only adds it, so readers need no migration.
const schemaWithoutSources = 2

// addSources is the migration from schemaWithoutSources.
func addSources(btx *bolt.Tx) error {
	_, err := btx.CreateBucketIfNotExists([]byte(bucketSources))
	return err
}

// predates reports whether the file is from before a bucket was added. That bucket reads as empty.
func (v *view) predates(bucket string) bool {
	return bucket == bucketSources && v.tx.Bucket([]byte(bucket)) == nil
}

// SaveSource stores the source of a stack that a command has yet to start.
func (s *Store) SaveSource(ctx context.Context, stack record.StackID, source record.Source) error {
	return s.writeUnlocked(&job{ctx: ctx, stack: stack, f: func(t *tx) error { return t.putSource(stack, source) }})
}

// putSource stores the source of a run that has begun or is to follow, and removes those that are no longer needed.
func (t *tx) putSource(stack record.StackID, s record.Source) error {
	if len(s.Packed) == 0 {
		return nil
	}
	if stored, _ := t.value(bucketSources, sourceKey(stack, s.Digest)); stored != nil { // a damaged one is written again
		return nil
	}
	runs, err := t.view.Runs(stack)
	if err != nil {
		return err
	}
	keep := record.KeptSources(runs)
	var old []string
	err = t.scan(bucketSources, stackKey(stack), "", func(key string, _ []byte) error {
		if !slices.Contains(keep, strings.TrimPrefix(key, stackKey(stack))) {
			old = append(old, key)
		}
		return nil
	})
	if err != nil {
		return err
	}
	for _, key := range old {
		if err := t.remove(bucketSources, key); err != nil {
			return err
		}
	}
	return t.putRaw(bucketSources, sourceKey(stack, s.Digest), s.Packed)
}

// Source returns a source as it was stored, or nil.
func (v *view) Source(stack record.StackID, digest string) ([]byte, error) {
	packed, err := v.value(bucketSources, sourceKey(stack, digest))
	return bytes.Clone(packed), err
}

// readableSources returns a stack's sources. A damaged one is left out, because an export must not fail for it.
func (v *view) readableSources(stack record.StackID) (sources []record.Source, err error) {
	err = v.scan(bucketSources, stackKey(stack), "", func(key string, stored []byte) error {
		if packed, err := stripSum(bucketSources, key, stored); err == nil {
			sources = append(sources, record.Source{Digest: strings.TrimPrefix(key, stackKey(stack)), Packed: bytes.Clone(packed)})
		}
		return nil
	})
	return sources, err
}

func sourceKey(s record.StackID, digest string) string { return stackKey(s) + digest }
