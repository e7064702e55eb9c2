package store

import (
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	bolt "go.etcd.io/bbolt"

	"reclaim/engine/model/record"
	"reclaim/store/teamlog"
)

// batch is one bbolt transaction that several jobs share.
type batch struct {
	btx   *bolt.Tx
	dirty bool     // the current job has written something
	undos []func() // restore what PutRecord changed in its callers' records

	// checked caches checked fences until a job writes a lock or meta. nil means that the store's ID is unchecked too.
	checked map[record.Fence]bool

	capture *capture // set for a trial on the copy of a team store
}

func (b *batch) undo() {
	for _, undo := range slices.Backward(b.undos) {
		undo()
	}
	b.undos = nil
}

// tx is a record.Tx: one job's part of a batch.
type tx struct {
	view
	batch *batch
	fence *record.Fence // nil for writes that need no lock
}

var _ record.Tx = (*tx)(nil)

// newTx returns a transaction that no other job shares.
func newTx(btx *bolt.Tx, path string) *tx {
	return &tx{view: view{tx: btx, path: path}, batch: &batch{btx: btx}}
}

// Runs returns clones, because a job may edit a run in order to store it, and may run more than once.
func (t *tx) Runs(s record.StackID) ([]record.Run, error) {
	runs, err := t.view.Runs(s)
	return cloneEach(runs, (*record.Run).Clone), err
}

// Tombstones returns clones; see Runs.
func (t *tx) Tombstones(s record.StackID) ([]record.Tombstone, error) {
	tombstones, err := t.view.Tombstones(s)
	return cloneEach(tombstones, (*record.Tombstone).Clone), err
}

// Steps decodes the steps again, so that they belong to the caller; see Runs.
func (t *tx) Steps(s record.StackID, from uint64, limit int) ([]record.Step, error) {
	return list(&t.view, bucketJournal, s, number(from), limit, stepTable.stackOf)
}

func cloneEach[T any](rows []T, clone func(*T) T) []T {
	clones := slices.Grow([]T(nil), len(rows))
	for i := range rows {
		clones = append(clones, clone(&rows[i]))
	}
	return clones
}

// put writes a value as JSON.
func (t *tx) put(bucket, key string, value any) error {
	b, err := json.Marshal(value)
	if err != nil {
		return fmt.Errorf("encode %q in bucket %q: %w", key, bucket, err)
	}
	if len(b) > maxRecord {
		return fmt.Errorf("write %q in bucket %q: it is %d bytes, the limit is %d", key, bucket, len(b), maxRecord)
	}
	return t.putRaw(bucket, key, b)
}

// sequential buckets get their keys nearly in order. Filling their pages makes the file and its copies a third smaller.
var sequential = map[string]bool{bucketJournal: true, bucketRecords: true, bucketClaims: true}

// touch notes a write to bucket.
func (t *tx) touch(bucket string) {
	t.batch.dirty = true
	if bucket == bucketLocks || bucket == bucketMeta {
		t.batch.checked = nil
	}
}

// putRaw writes bytes with their checksum.
func (t *tx) putRaw(bucket, key string, value []byte) error {
	stored := append(make([]byte, 0, len(value)+sumSize), value...)
	return t.putStored(bucket, key, appendSum(stored, bucket, key))
}

func (t *tx) putStored(bucket, key string, value []byte) (err error) {
	defer guard(t.path, &err)
	b, err := t.bucket(bucket)
	if err != nil {
		return err
	}
	t.touch(bucket)
	if sequential[bucket] {
		b.FillPercent = 0.9
	}
	if err := b.Put([]byte(key), value); err != nil {
		return fmt.Errorf("write %q in bucket %q: %w", key, bucket, err)
	}
	if c := t.batch.capture; c != nil {
		return c.add(teamlog.Change{Table: bucket, Key: key, Value: value[:len(value)-sumSize]})
	}
	return nil
}

func (t *tx) remove(bucket, key string) (err error) {
	defer guard(t.path, &err)
	b, err := t.bucket(bucket)
	if err != nil {
		return err
	}
	t.touch(bucket)
	if err := b.Delete([]byte(key)); err != nil || t.batch.capture == nil {
		return err
	}
	return t.batch.capture.add(teamlog.Change{Table: bucket, Key: key, Delete: true})
}

// next returns a bucket's next number. A rollback gives it back, so committed numbers have no gaps.
func (t *tx) next(bucket string) (n uint64, err error) {
	defer guard(t.path, &err)
	b, err := t.bucket(bucket)
	if err != nil {
		return 0, err
	}
	t.batch.dirty = true
	if c := t.batch.capture; c != nil {
		return c.next(b)
	}
	return b.NextSequence()
}

// checkUnused checks that a newly numbered key is unused. If it is not, the bucket's counter is damaged.
func (t *tx) checkUnused(bucket, key string) error {
	was, err := t.get(bucket, key)
	if err == nil && was != nil {
		err = t.undecodable(bucket, key, errors.New("its number is already in use"))
	}
	return err
}

// raiseSequence makes a bucket's counter at least n.
func (t *tx) raiseSequence(bucket string, n uint64) (err error) {
	defer guard(t.path, &err)
	b, err := t.bucket(bucket)
	if err != nil {
		return err
	}
	t.batch.dirty = true
	return b.SetSequence(max(n, b.Sequence()))
}
