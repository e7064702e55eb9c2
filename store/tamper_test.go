package store_test

import (
	"bytes"
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
	"sync"
	"testing"

	bolt "go.etcd.io/bbolt"

	"reclaim/engine/model/record"
)

// sample is built once, because dozens of tests damage a copy of it.
var sample struct {
	once    sync.Once
	db, key []byte
	fence   record.Fence
}

// sampleStore returns the folder and fence of a store with 100 records and some of everything else.
func sampleStore(t *testing.T) (string, record.Fence) {
	t.Helper()
	sample.once.Do(func() {
		s := newStore(t)
		sample.fence = lockStack(t, s)
		parallel(100, func(i int) { create(t, s, sample.fence, i) })
		must(t,
			s.SavePlan(ctx, stack, "plan", bytes.Repeat([]byte("p"), 20000)),
			s.AddEvidence(ctx, record.Evidence{Stack: stack, ID: "A", Gen: 1}),
			s.SaveDecision(ctx, record.Decision{Stack: stack, ID: "File00001", Gen: 1}))
		key, err := s.ExportKeys(ctx)
		must(t, err)
		sample.db, sample.key = usedPages(t, s.Dir()), key
	})
	dir := t.TempDir()
	must(t, os.WriteFile(dbFile(dir), sample.db, 0o600), os.WriteFile(filepath.Join(dir, "hash.key"), sample.key, 0o600))
	return dir, sample.fence
}

// usedPages returns a store's file without the megabytes that it has reserved.
func usedPages(t *testing.T, dir string) []byte {
	var size int64
	inspect(t, dir, func(tx *bolt.Tx) { size = tx.Size() })
	file, err := os.ReadFile(dbFile(dir))
	must(t, err)
	return file[:size]
}

// inspect reads the file behind the store's back.
func inspect(t *testing.T, dir string, read func(*bolt.Tx)) {
	t.Helper()
	db, err := bolt.Open(dbFile(dir), 0o600, &bolt.Options{ReadOnly: true})
	must(t, err)
	must(t, db.View(func(tx *bolt.Tx) error { read(tx); return nil }), db.Close())
}

// tamper changes the file behind the store's back.
func tamper(t *testing.T, dir string, change func(*bolt.Tx) error) {
	t.Helper()
	db, err := bolt.Open(dbFile(dir), 0o600, &bolt.Options{NoSync: true})
	must(t, err)
	must(t, db.Update(change), db.Close())
}

// prefix begins every key of the stack of these tests.
const prefix = "site/local/0123456789abcdef///"

// ofStack begins a value of that stack.
const ofStack = `{"stack":{"name":"site","scope":{"partition":"local","account":"0123456789abcdef"}},`

// put writes a value behind the store's back.
func put(bucket, key, value string) func(*bolt.Tx) error {
	return func(tx *bolt.Tx) error { return tx.Bucket([]byte(bucket)).Put([]byte(key), []byte(value)) }
}

// withoutSum strips the checksum. The store accepts a value without one.
func withoutSum(stored []byte) []byte { return stored[:len(stored)-5] }

// editFirst changes the first value of a bucket.
func editFirst(bucket string, change func([]byte) []byte) func(*bolt.Tx) error {
	return func(tx *bolt.Tx) error {
		key, stored := tx.Bucket([]byte(bucket)).Cursor().First()
		return tx.Bucket([]byte(bucket)).Put(bytes.Clone(key), change(bytes.Clone(stored)))
	}
}

func replaceInFirst(bucket, old, new string) func(*bolt.Tx) error {
	return editFirst(bucket, func(v []byte) []byte { return bytes.Replace(withoutSum(v), []byte(old), []byte(new), 1) })
}

func flip(bucket string, at int) func(*bolt.Tx) error {
	return editFirst(bucket, func(v []byte) []byte { v[at] ^= 1; return v })
}

// moveTo stores a value unchanged under another key.
func moveTo(bucket, from, to string) func(*bolt.Tx) error {
	return func(tx *bolt.Tx) error {
		b := tx.Bucket([]byte(bucket))
		v := bytes.Clone(b.Get([]byte(from)))
		if err := b.Delete([]byte(from)); err != nil {
			return err
		}
		return b.Put([]byte(to), v)
	}
}

func removeFirst(bucket string) func(*bolt.Tx) error {
	return func(tx *bolt.Tx) error {
		k, _ := tx.Bucket([]byte(bucket)).Cursor().First()
		return tx.Bucket([]byte(bucket)).Delete(k)
	}
}

// editRecord changes the record File00001 behind the store's back.
func editRecord(change func(*record.Record)) func(*bolt.Tx) error {
	return func(tx *bolt.Tx) error {
		key := []byte(prefix + "File00001/00000001")
		var r record.Record
		if err := json.Unmarshal(withoutSum(tx.Bucket([]byte("records")).Get(key)), &r); err != nil {
			return err
		}
		change(&r)
		b, err := json.Marshal(r)
		if err != nil {
			return err
		}
		return tx.Bucket([]byte("records")).Put(key, b)
	}
}

func setSequence(bucket string, n uint64) func(*bolt.Tx) error {
	return func(tx *bolt.Tx) error { return tx.Bucket([]byte(bucket)).SetSequence(n) }
}

func both(a, b func(*bolt.Tx) error) func(*bolt.Tx) error {
	return func(tx *bolt.Tx) error { return errors.Join(a(tx), b(tx)) }
}
