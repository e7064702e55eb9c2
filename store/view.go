package store

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"sync/atomic"

	bolt "go.etcd.io/bbolt"

	"reclaim/engine/model/record"
	"reclaim/engine/support/lists"
)

// view is a record.View on one bbolt transaction. bucket, get and scan turn bbolt's panics into record.ErrDamaged.
type view struct {
	tx     *bolt.Tx
	path   string
	ahead  *ahead       // set only on a snapshot
	caches decodeCaches // set for Store.Read; a commit has only the lists
	scans  *scans       // nil for a view that can write
}

// scans are the results of looking through a whole state of the store. All reads of one snapshot share them.
type scans struct {
	stacks   atomic.Pointer[[]record.StackID]
	suspects atomic.Pointer[map[string][]byte]
	lists    sync.Map // from listKey to *decodedList[T]
	derived  sync.Map // see record.Derive
}

// scanOnce returns the result that is kept, or else scans and keeps that.
func scanOnce[T any](kept *atomic.Pointer[T], scan func() (T, error)) (T, error) {
	if result := kept.Load(); result != nil {
		return *result, nil
	}
	result, err := scan()
	if err == nil {
		kept.Store(&result)
	}
	return result, err
}

var _ record.View = (*view)(nil)

// Derived makes the view a record.Rememberer.
func (v *view) Derived() *sync.Map {
	if v.scans == nil {
		return nil
	}
	return &v.scans.derived
}

func (v *view) bucket(name string) (b *bolt.Bucket, err error) {
	defer guard(v.path, &err)
	b = v.tx.Bucket([]byte(name))
	if b == nil {
		return nil, damaged(v.path, fmt.Errorf("it has no bucket %q", name))
	}
	return b, nil
}

// get returns the bytes at key with their checksum, or nil. They are valid until the transaction ends.
func (v *view) get(bucket, key string) (value []byte, err error) {
	defer guard(v.path, &err)
	if v.predates(bucket) {
		return nil, nil
	}
	b, err := v.bucket(bucket)
	if err != nil {
		return nil, err
	}
	return b.Get([]byte(key)), nil
}

// read decodes the value at key, and reports whether there is one.
func (v *view) read(bucket, key string, into any) (bool, error) {
	stored, err := v.get(bucket, key)
	if err != nil || stored == nil {
		return false, err
	}
	if err := unmarshal(bucket, key, stored, into); err != nil {
		return false, v.undecodable(bucket, key, err)
	}
	return true, nil
}

// unmarshal verifies and decodes a stored value.
func unmarshal(bucket, key string, stored []byte, into any) error {
	value, err := stripSum(bucket, key, stored)
	if err != nil {
		return err
	}
	return json.Unmarshal(value, into)
}

// value returns the value at key, nil when there is none.
func (v *view) value(bucket, key string) ([]byte, error) {
	stored, err := v.get(bucket, key)
	if err != nil || stored == nil {
		return nil, err
	}
	value, err := stripSum(bucket, key, stored)
	if err != nil {
		return nil, v.undecodable(bucket, key, err)
	}
	return value, nil
}

func (v *view) undecodable(bucket, key string, err error) error {
	return damaged(v.path, fmt.Errorf("%q in bucket %q cannot be read: %w", key, bucket, err))
}

// errStop ends a scan early.
var errStop = errors.New("stop")

// scan visits the keys with a prefix in order, starting at from.
func (v *view) scan(bucket, prefix, from string, visit func(key string, stored []byte) error) (err error) {
	defer guard(v.path, &err)
	if v.predates(bucket) {
		return nil
	}
	b, err := v.bucket(bucket)
	if err != nil {
		return err
	}
	c := b.Cursor()
	start := []byte(prefix)
	for k, value := c.Seek([]byte(max(prefix, from))); k != nil && bytes.HasPrefix(k, start); k, value = c.Next() {
		if err := visit(string(k), value); err != nil {
			if errors.Is(err, errStop) {
				return nil
			}
			return err
		}
	}
	return nil
}

// A table describes the rows of one bucket.
type table[T any] struct {
	bucket  string
	stackOf func(*T) record.StackID
	order   func([]T) []int // returns the indexes of the rows in a shared list's order; nil for the order of their keys
}

// decode decodes a row that was found among the keys of a stack, and refuses a row of another stack.
func (t table[T]) decode(v *view, s record.StackID, key string, stored []byte, row *T) error {
	if err := unmarshal(t.bucket, key, stored, row); err != nil {
		return v.undecodable(t.bucket, key, err)
	}
	if in := t.stackOf(row); in != s {
		return v.undecodable(t.bucket, key, fmt.Errorf("it belongs to stack %s", in))
	}
	return nil
}

// list decodes a stack's values in key order. One unreadable or misplaced value fails it; only records are usable one by one.
func list[T any](v *view, bucket string, s record.StackID, from string, limit int, stack func(*T) record.StackID) ([]T, error) {
	t := table[T]{bucket: bucket, stackOf: stack}
	var out []T
	prefix := stackKey(s)
	err := v.scan(bucket, prefix, prefix+from, func(key string, stored []byte) error {
		var one T
		if err := t.decode(v, s, key, stored, &one); err != nil {
			return err
		}
		out = append(out, one)
		if len(out) == limit {
			return errStop
		}
		return nil
	})
	return out, err
}

func (v *view) storeID() (id string, err error) {
	ok, err := v.read(bucketMeta, metaID, &id)
	if err == nil && (!ok || id == "") {
		err = damaged(v.path, errors.New("it has no store ID"))
	}
	return id, err
}

func (v *view) schema() (n int, err error) {
	ok, err := v.read(bucketMeta, metaSchema, &n)
	if err == nil && !ok {
		err = damaged(v.path, errors.New("it has no schema version"))
	}
	return n, err
}

// StoreID returns the store's ID; empty only if it cannot be read, which Open and Read have ruled out.
func (v *view) StoreID() string { id, _ := v.storeID(); return id }

// Ancestors returns the IDs of the stores this one came from.
func (v *view) Ancestors() []string {
	var ids []string
	if _, err := v.read(bucketMeta, metaAncestors, &ids); err != nil {
		return nil // the safe answer: no ancestor's resource counts as ours
	}
	return ids
}

// A stack is listed if it has a key in one of these buckets.
var stackBuckets = []string{bucketRecords, bucketLocks, bucketRuns, bucketTombstones, bucketEvidence, bucketPlans}

// A stack is in use if it has a key in one of these buckets. An epoch alone counts, because it must never be reused.
var usedBuckets = []string{bucketRecords, bucketLocks, bucketRuns, bucketTombstones, bucketEvidence, bucketJournal,
	bucketDecisions, bucketEpochs}

// Stacks returns all stacks, ordered by name and scope.
func (v *view) Stacks() ([]record.StackID, error) {
	scan := func() ([]record.StackID, error) { return v.stacksIn(stackBuckets...) }
	if v.scans == nil {
		return scan()
	}
	all, err := scanOnce(&v.scans.stacks, scan)
	return slices.Clone(all), err
}

// stacksIn returns the stacks that have a key in any of the buckets, in order.
func (v *view) stacksIn(buckets ...string) (all []record.StackID, err error) {
	for _, bucket := range buckets {
		all, err = v.appendStacks(all, bucket)
		if err != nil {
			return nil, err
		}
	}
	all = lists.Unique(all)
	slices.SortFunc(all, byStackKey)
	return all, nil
}

// appendStacks appends the stacks of one bucket. It reads only the first key of each, and then seeks past the others.
func (v *view) appendStacks(out []record.StackID, bucket string) ([]record.StackID, error) {
	from := ""
	for more := true; more; {
		more = false
		err := v.scan(bucket, "", from, func(key string, _ []byte) error {
			more = true
			from = key + "\x00" // skip a key that names no stack; Check reports it
			if s, rest, err := splitKey(key); err == nil {
				out = append(out, s)
				from = max(from, strings.TrimSuffix(key, rest)+"\xff") // past all keys of the stack
			}
			return errStop
		})
		if err != nil {
			return nil, err
		}
	}
	return out, nil
}
