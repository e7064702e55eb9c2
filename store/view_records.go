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

	"reclaim/engine/model/record"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/schedule"
)

// Records returns the stack's readable and unreadable records.
func (v *view) Records(s record.StackID) (list []record.Record, bad []record.BadRecord, err error) {
	if d, ok := v.ahead.take(s); ok {
		return d.list, d.bad, nil
	}
	return v.decodeRecords(s, runtime.GOMAXPROCS(0))
}

// decodeRecords is Records with a given number of workers.
func (v *view) decodeRecords(s record.StackID, workers int) (list []record.Record, bad []record.BadRecord, err error) {
	var found []encoded
	err = v.scan(bucketRecords, stackKey(s), "", func(key string, stored []byte) error {
		value, err := stripSum(bucketRecords, key, stored)
		// The workers get copies, because only scan guards against a fault in the mapped file.
		found = append(found, encoded{key, bytes.Clone(value), err})
		return nil
	})
	if err == nil {
		bad, err = v.misplacedRecords(s)
	}
	if err != nil || len(found) == 0 {
		return nil, bad, err
	}
	cache := v.caches.records
	if s.Scope.IsLocal() { // No other stack's plan reads these, and there can be too many to keep twice.
		cache = nil
	}
	all, errs := decodeAll(found, cache, workers)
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
	key   string
	value []byte
	err   error
}

// decodeAll works in parallel, because decoding is nearly all the time of a large read. The results line up with all.
func decodeAll(all []encoded, cache *recordCache, workers int) ([]record.Record, []error) {
	records := schedule.Results[record.Record](len(all))
	errs := make([]error, len(all))
	share := max(len(all)/workers+1, 128)
	decodeShare := func(from int) {
		for i := from; i < min(from+share, len(all)); i++ {
			errs[i] = all[i].err
			if errs[i] == nil {
				records[i], errs[i] = cache.decode(all[i].key, all[i].value)
			}
		}
	}
	var wg sync.WaitGroup
	for from := share; from < len(all); from += share {
		wg.Go(func() { decodeShare(from) })
	}
	decodeShare(0)
	wg.Wait()
	return records, errs
}

// misplacedRecords returns a stack's records whose key is damaged. They would otherwise seem to be missing.
func (v *view) misplacedRecords(s record.StackID) (bad []record.BadRecord, err error) {
	own := stackKey(s)
	suspects, err := v.suspectRecords()
	for _, key := range lists.SortedKeys(suspects) {
		if !strings.HasPrefix(key, own) && misplaced(own, bucketRecords, key, suspects[key]) {
			_, id, gen, _ := splitRecordKey(key)
			bad = append(bad, record.BadRecord{Key: key, Reason: fmt.Sprintf("it is a record of %s under a damaged key", s), ID: id, Gen: gen})
		}
	}
	return bad, err
}

// suspectRecords returns, by key, the records of all stacks whose key or checksum is damaged.
func (v *view) suspectRecords() (map[string][]byte, error) {
	if v.scans == nil {
		return v.scanForSuspects()
	}
	return scanOnce(&v.scans.suspects, v.scanForSuspects)
}

func (v *view) scanForSuspects() (map[string][]byte, error) {
	suspects := map[string][]byte{}
	err := v.scan(bucketRecords, "", "", func(key string, stored []byte) error {
		_, sumErr := stripSum(bucketRecords, key, stored)
		_, _, _, keyErr := splitRecordKey(key)
		if keyErr != nil || sumErr != nil {
			suspects[key] = bytes.Clone(stored) // It may outlive the transaction.
		}
		return nil
	})
	return suspects, err
}

// misplaced reports whether a value belongs to the stack with this prefix, although a look-up does not find its key.
func misplaced(prefix, bucket, key string, stored []byte) bool {
	if strings.HasPrefix(prefix, key) || strings.HasPrefix(key, prefix) { // a damaged key length, which also hides the checksum
		return true
	}
	if _, err := stripSum(bucket, key, stored); err == nil {
		return false
	}
	var body struct {
		Stack record.StackID `json:"stack"`
	}
	return json.Unmarshal(stored[:len(stored)-sumSize], &body) == nil && stackKey(body.Stack) == prefix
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
	r, err = decodeRecord(key, value)
	if err != nil {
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
	err = json.Unmarshal(value, &h)
	if err == nil {
		err = checkHead(h, key)
	}
	if err != nil {
		return record.Head{}, false, v.undecodable(bucketRecords, key, err)
	}
	return h, true, nil
}

// decodeRecord decodes a record and compares it with its key.
func decodeRecord(key string, value []byte) (record.Record, error) {
	var r record.Record
	if err := json.Unmarshal(value, &r); err != nil {
		return r, fmt.Errorf("it cannot be decoded: %w", err)
	}
	return r, checkHead(r.Head(), key)
}

// checkHead compares a record with its key (S1).
func checkHead(h record.Head, key string) error {
	// Nearly every record is sound, and building its key is cheaper than splitting one.
	complete := h.Gen > 0 && h.Type != "" && h.Status != ""
	if complete && key == recordKey(h.Stack, h.ID, h.Gen) {
		return nil
	}
	s, id, gen, err := splitRecordKey(key)
	switch {
	case err != nil:
		return err
	case h.Stack != s:
		return fmt.Errorf("its key says stack %s, its content %s", s, h.Stack)
	case h.ID != id || h.Gen != gen:
		return fmt.Errorf("its key says %s generation %d, its content %s generation %d", id, gen, h.ID, h.Gen)
	case h.Type == "" || h.Status == "":
		return errors.New("it has no type or no status")
	}
	return nil
}

// decodeStored is decodeRecord for a value that still has its checksum.
func decodeStored(key string, stored []byte) (record.Record, error) {
	value, err := stripSum(bucketRecords, key, stored)
	if err != nil {
		return record.Record{}, err
	}
	return decodeRecord(key, value)
}

var tombstoneTable = table[record.Tombstone]{
	bucket:  bucketTombstones,
	stackOf: func(t *record.Tombstone) record.StackID { return t.Stack },
}

// Tombstones returns what is left of a stack's dropped records.
func (v *view) Tombstones(s record.StackID) ([]record.Tombstone, error) {
	return sharedRows(v, tombstoneTable, s)
}
