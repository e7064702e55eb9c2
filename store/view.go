package store

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"runtime"
	"slices"
	"strings"
	"sync"
	"unicode/utf8"

	bolt "go.etcd.io/bbolt"

	"reclaim/engine/record"
)

// view is a record.View on one bbolt transaction. bucket, get and scan turn bbolt's panics into record.ErrDamaged.
type view struct {
	tx    *bolt.Tx
	path  string
	ahead *ahead // set only on a snapshot
}

var _ record.View = (*view)(nil)

func (v *view) bucket(name string) (b *bolt.Bucket, err error) {
	defer guard(v.path, &err)
	if b = v.tx.Bucket([]byte(name)); b == nil {
		return nil, damaged(v.path, fmt.Errorf("it has no bucket %q", name))
	}
	return b, nil
}

// get returns the bytes at key with their checksum, or nil. They are valid until the transaction ends.
func (v *view) get(bucket, key string) (value []byte, err error) {
	defer guard(v.path, &err)
	b, err := v.bucket(bucket)
	if err != nil {
		return nil, err
	}
	return b.Get([]byte(key)), nil
}

// read decodes the value at key, and reports whether there is one.
func (v *view) read(bucket, key string, into any) (bool, error) {
	value, err := v.value(bucket, key)
	if err != nil || value == nil {
		return false, err
	}
	if err := json.Unmarshal(value, into); err != nil {
		return false, v.undecodable(bucket, key, err)
	}
	return true, nil
}

// value returns the value at key, nil when there is none.
func (v *view) value(bucket, key string) ([]byte, error) {
	stored, err := v.get(bucket, key)
	if err != nil || stored == nil {
		return nil, err
	}
	value, err := written(bucket, key, stored)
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
	b, err := v.bucket(bucket)
	if err != nil {
		return err
	}
	c, begins := b.Cursor(), []byte(prefix)
	for k, value := c.Seek([]byte(max(prefix, from))); k != nil && bytes.HasPrefix(k, begins); k, value = c.Next() {
		if err := visit(string(k), value); err != nil {
			if errors.Is(err, errStop) {
				return nil
			}
			return err
		}
	}
	return nil
}

// list decodes a stack's values in key order. One unreadable or misplaced value fails it; only records are usable one by one.
func list[T any](v *view, bucket string, s record.StackID, from string, limit int, stack func(*T) record.StackID) ([]T, error) {
	var out []T
	prefix := stackKey(s)
	err := v.scan(bucket, prefix, prefix+from, func(key string, stored []byte) error {
		var one T
		value, err := written(bucket, key, stored)
		if err == nil {
			err = json.Unmarshal(value, &one)
		}
		if err != nil {
			return v.undecodable(bucket, key, err)
		}
		if in := stack(&one); in != s {
			return v.undecodable(bucket, key, fmt.Errorf("it belongs to stack %s", in))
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
var stackBuckets = []string{bucketRecords, bucketHolds, bucketExecutions, bucketTombstones, bucketEvidence, bucketPlans}

// Stacks returns all stacks, ordered by name and scope.
func (v *view) Stacks() ([]record.StackID, error) {
	var out []record.StackID
	for _, bucket := range stackBuckets {
		some, err := v.stacksIn(bucket)
		if err != nil {
			return nil, err
		}
		out = append(out, some...)
	}
	slices.SortFunc(out, byStackKey)
	return slices.Compact(out), nil
}

func byStackKey(a, b record.StackID) int { return strings.Compare(stackKey(a), stackKey(b)) }

// stacksIn returns the stacks that keys of a bucket name, in order.
func (v *view) stacksIn(bucket string) (out []record.StackID, err error) {
	for from, more := "", true; more; {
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

// agrees compares a record with its key (S1).
func agrees(h record.Head, key string) error {
	if h.Gen > 0 && h.Type != "" && h.Status != "" && key == recordKey(h.Stack, h.ID, h.Gen) { // nearly always
		return nil
	}
	s, id, gen, err := splitRecordKey(key)
	switch {
	case err != nil:
		return err
	case h.Stack != s:
		return fmt.Errorf("its key says stack %s, its content %s", s, h.Stack)
	case h.ID != id || h.Gen != gen:
		return fmt.Errorf("its key says %s version %d, its content %s version %d", id, gen, h.ID, h.Gen)
	case h.Type == "" || h.Status == "":
		return errors.New("it has no type or no status")
	}
	return nil
}

// decodeRecord decodes a record and compares it with its key.
func decodeRecord(key, value string) (record.Record, error) {
	r, err := record.Decode(value)
	if err != nil {
		return r, fmt.Errorf("it cannot be decoded: %w", err)
	}
	return r, agrees(r.Head(), key)
}

// Records returns the stack's readable and unreadable records.
func (v *view) Records(s record.StackID) (list []record.Record, bad []record.BadRecord, err error) {
	if d, ok := v.ahead.take(s); ok {
		return d.list, d.bad, nil
	}
	return v.decode(s, runtime.GOMAXPROCS(0))
}

// decode is Records with a given number of workers.
func (v *view) decode(s record.StackID, workers int) (list []record.Record, bad []record.BadRecord, err error) {
	var found []encoded
	err = v.scan(bucketRecords, stackKey(s), "", func(key string, stored []byte) error {
		value, err := written(bucketRecords, key, stored)
		found = append(found, encoded{key, string(value), err})
		return nil
	})
	if err == nil {
		bad, err = v.strays(s)
	}
	if err != nil || len(found) == 0 {
		return nil, bad, err
	}
	all, errs := decodeAll(found, workers)
	list = all[:0]
	for i, err := range errs {
		if err != nil {
			_, id, gen, _ := splitRecordKey(found[i].key)
			bad = append(bad, record.BadRecord{Key: found[i].key, Reason: err.Error(), ID: id, Gen: gen})
		} else {
			list = append(list, all[i])
		}
	}
	slices.SortFunc(list, func(a, b record.Record) int {
		return cmp.Or(strings.Compare(a.ID, b.ID), cmp.Compare(a.Gen, b.Gen))
	})
	return list, bad, nil
}

// encoded is a record's key and value, or why there is no value.
type encoded struct {
	key, value string
	err        error
}

// decodeAll works in parallel, because decoding is nearly all the time of a large read. The results line up with all.
func decodeAll(all []encoded, workers int) ([]record.Record, []error) {
	records, errs := make([]record.Record, len(all)), make([]error, len(all))
	share := max(len(all)/workers+1, 128)
	var wg sync.WaitGroup
	for from := 0; from < len(all); from += share {
		wg.Go(func() {
			for i := from; i < min(from+share, len(all)); i++ {
				if errs[i] = all[i].err; errs[i] == nil {
					records[i], errs[i] = decodeRecord(all[i].key, all[i].value)
				}
			}
		})
	}
	wg.Wait()
	return records, errs
}

// strays returns a stack's records whose key is damaged. They would otherwise seem to be missing.
func (v *view) strays(s record.StackID) (bad []record.BadRecord, err error) {
	own := stackKey(s)
	err = v.scan(bucketRecords, "", "", func(key string, stored []byte) error {
		if strings.HasPrefix(key, own) {
			return nil
		}
		if in, stray := strayed(bucketRecords, key, stored); stray && in == s {
			_, id, gen, _ := splitRecordKey(key)
			bad = append(bad, record.BadRecord{Key: key, Reason: fmt.Sprintf("it is a record of %s under a damaged key", s), ID: id, Gen: gen})
		}
		return nil
	})
	return bad, err
}

// strayed reports whether a value fails its checksum, and which stack its content names.
func strayed(bucket, key string, stored []byte) (record.StackID, bool) {
	if _, err := written(bucket, key, stored); err == nil {
		return record.StackID{}, false
	}
	var body struct {
		Stack record.StackID `json:"stack"`
	}
	err := json.Unmarshal(stored[:len(stored)-sumSize], &body)
	return body.Stack, err == nil
}

// Record returns one generation of one resource; false when there is none.
func (v *view) Record(s record.StackID, id string, gen int) (record.Record, bool, error) {
	return v.recordAt(recordKey(s, id, gen))
}

func (v *view) recordAt(key string) (r record.Record, found bool, err error) {
	value, err := v.value(bucketRecords, key)
	if err != nil || value == nil {
		return r, false, err
	}
	if r, err = decodeRecord(key, string(value)); err != nil {
		return record.Record{}, false, v.undecodable(bucketRecords, key, err)
	}
	return r, true, nil
}

// headAt is a cheaper recordAt that decodes only what identifies the record.
func (v *view) headAt(key string) (h record.Head, found bool, err error) {
	value, err := v.value(bucketRecords, key)
	if err != nil || value == nil {
		return h, false, err
	}
	h, err = record.DecodeHead(string(value))
	if err == nil {
		err = agrees(h, key)
	}
	if err != nil {
		return record.Head{}, false, v.undecodable(bucketRecords, key, err)
	}
	return h, true, nil
}

// Claimant returns the record that claims a physical object.
func (v *view) Claimant(claim string) (record.Record, bool, error) {
	key, err := v.claimed(claim)
	if err != nil || key == "" {
		return record.Record{}, false, err
	}
	return v.recordAt(key)
}

// claimed returns the key of the record that has a claim, or "".
func (v *view) claimed(claim string) (key string, err error) {
	value, err := v.value(bucketClaims, claim)
	if n := len(value); n > 2 && value[0] == '"' && bytes.IndexByte(value, '\\') < 0 && utf8.Valid(value) && bytes.IndexByte(value[1:], '"') == n-2 {
		return string(value[1 : n-1]), nil // a string without escapes, as nearly all are
	}
	if err != nil || value == nil {
		return "", err
	}
	if err := json.Unmarshal(value, &key); err != nil {
		return "", v.undecodable(bucketClaims, claim, err)
	}
	return key, nil
}

// Tombstones returns what is left of a stack's dropped records.
func (v *view) Tombstones(s record.StackID) ([]record.Tombstone, error) {
	return list(v, bucketTombstones, s, "", 0, func(t *record.Tombstone) record.StackID { return t.Stack })
}

// Steps returns the stack's journal.
func (v *view) Steps(s record.StackID, from uint64, limit int) ([]record.Step, error) {
	return list(v, bucketJournal, s, number(from), limit, func(t *record.Step) record.StackID { return t.Stack })
}

// Hold returns the stack's lock, if it has one.
func (v *view) Hold(s record.StackID) (h record.Hold, found bool, err error) {
	key := stackKey(s)
	found, err = v.read(bucketHolds, key, &h)
	if !found && err == nil {
		err = v.scan(bucketHolds, "", "", func(other string, stored []byte) error {
			if in, stray := strayed(bucketHolds, other, stored); stray && in == s {
				return v.undecodable(bucketHolds, other, fmt.Errorf("it is the lock of %s under a damaged key", s))
			}
			return nil
		})
	}
	switch {
	case found && h.Stack != s:
		return record.Hold{}, false, v.undecodable(bucketHolds, key, fmt.Errorf("it belongs to stack %s", h.Stack))
	case found && h.Execution == "":
		return record.Hold{}, false, v.undecodable(bucketHolds, key, errors.New("it names no run"))
	}
	return h, found, err
}

// Executions returns the stack's executions, oldest first.
func (v *view) Executions(s record.StackID) ([]record.Execution, error) {
	out, err := list(v, bucketExecutions, s, "", 0, func(e *record.Execution) record.StackID { return e.Stack })
	slices.SortStableFunc(out, func(a, b record.Execution) int { return a.Began.Compare(b.Began) })
	return out, err
}

// Decisions returns the stack's decisions, oldest first.
func (v *view) Decisions(s record.StackID) ([]record.Decision, error) {
	out, err := list(v, bucketDecisions, s, "", 0, func(d *record.Decision) record.StackID { return d.Stack })
	slices.SortStableFunc(out, func(a, b record.Decision) int { return a.At.Compare(b.At) })
	return out, err
}

// Evidence returns the stack's evidence, in the order it arrived.
func (v *view) Evidence(s record.StackID) ([]record.Evidence, error) {
	return list(v, bucketEvidence, s, "", 0, func(e *record.Evidence) record.StackID { return e.Stack })
}

// Plan returns a plan as it was saved.
func (v *view) Plan(fingerprint string) (plan []byte, found bool, err error) {
	var key string
	if found, err = v.read(bucketPlanIndex, fingerprint, &key); err != nil || !found {
		return nil, false, err
	}
	if plan, err = v.value(bucketPlans, key); err != nil || plan == nil {
		return nil, false, err
	}
	return bytes.Clone(plan), true, nil
}

// LastPlan returns the fingerprint of the stack's newest plan.
func (v *view) LastPlan(s record.StackID) (fingerprint string, err error) {
	err = v.scan(bucketPlans, stackKey(s), "", func(key string, _ []byte) (err error) {
		_, fingerprint, err = splitPlanKey(key)
		return err
	})
	return fingerprint, err
}
