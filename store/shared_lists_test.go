package store_test

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	bolt "go.etcd.io/bbolt"

	"reclaim/engine/model/record"
	"reclaim/store"
)

// A history has the lists of a stack that readers share.
type history struct {
	runs       []record.Run
	tombstones []record.Tombstone
	steps      []record.Step
}

func historyIn(v record.View) (history, error) {
	runs, runErr := v.Runs(stack)
	tombstones, tombstoneErr := v.Tombstones(stack)
	steps, stepErr := v.Steps(stack, 0, 0)
	return history{runs, tombstones, steps}, errors.Join(runErr, tombstoneErr, stepErr)
}

func readHistory(t *testing.T, s *store.Store) (h history) {
	t.Helper()
	must(t, s.Read(ctx, func(v record.View) (err error) {
		h, err = historyIn(v)
		return err
	}))
	return h
}

// beginRun locks the stack, and leaves a tombstone and a step.
func beginRun(t *testing.T, s *store.Store, id string) record.Lock {
	t.Helper()
	lock, err := s.Acquire(ctx, record.Lock{Stack: stack, RunID: id, Basis: record.Basis{Tags: map[string]string{"team": "shop"}}})
	must(t, err)
	must(t, s.Write(ctx, lock.Fence(), func(tx record.Tx) error {
		tombstone := record.Tombstone{Stack: stack, ID: id, Type: "Std::FS::File", Gen: 1, Nonces: []string{"first"}}
		return tx.PutTombstone(tombstone, record.Step{Name: record.StepDropped(id), ARNs: []string{"arn"}})
	}))
	return lock
}

// storeInSecondRun returns a store with the finished run x1, and the lock of the run x2.
func storeInSecondRun(t *testing.T) (*store.Store, record.Lock) {
	t.Helper()
	s := newStore(t)
	first := beginRun(t, s, "x1")
	must(t, s.Release(ctx, first.Fence(), first.Begun()))
	return s, beginRun(t, s, "x2")
}

var historyEdits = map[string]func(history){
	"order of runs":      func(h history) { slices.Reverse(h.runs) },
	"tag of a run":       func(h history) { h.runs[0].Basis.Tags["team"] = "other" },
	"nonce of tombstone": func(h history) { h.tombstones[1].Nonces[0] = "other" },
	"ARN of a step":      func(h history) { h.steps[0].ARNs[0] = "other" },
}

func TestClosingAStoreFindsAChangedList(t *testing.T) {
	t.Parallel()
	for name, edit := range historyEdits {
		t.Run(name, func(t *testing.T) {
			s, lock := storeInSecondRun(t)
			earlier := readHistory(t, s)
			must(t, s.Release(ctx, lock.Fence(), lock.Begun()))
			beginRun(t, s, "x3")
			readHistory(t, s) // The guard must also watch the lists that this read replaces.
			edit(earlier)
			defer func() {
				if p := recover(); !strings.Contains(fmt.Sprint(p), "changed the shared") {
					t.Errorf("Close ended with %v", p)
				}
			}()
			must(t, s.Close())
		})
	}
}

func TestATransactionMayChangeItsLists(t *testing.T) {
	t.Parallel()
	s, lock := storeInSecondRun(t)
	readHistory(t, s)
	must(t, s.Write(ctx, lock.Fence(), func(tx record.Tx) error {
		h, err := historyIn(tx)
		for _, edit := range historyEdits {
			edit(h)
		}
		return err
	}))
	must(t, s.Close())
}

func TestReadersShareAListUntilItsRowsChange(t *testing.T) {
	t.Parallel()
	s, lock := storeInSecondRun(t)
	before := readHistory(t, s)
	ended := lock.Begun()
	ended.Result = "done"
	must(t, s.Release(ctx, lock.Fence(), ended))
	after := readHistory(t, s)

	if before.runs[1].Result != "" || after.runs[1].Result != "done" {
		t.Errorf("the run's result is %q in the earlier list, and %q in the new one", before.runs[1].Result, after.runs[1].Result)
	}
	if &before.tombstones[0] != &after.tombstones[0] || &before.steps[0] != &after.steps[0] {
		t.Error("an unchanged list was made again")
	}
	if cap(after.runs) > len(after.runs) || cap(after.steps) > len(after.steps) {
		t.Error("two readers could append into the same memory")
	}
}

func TestASharedListHidesNoLaterDamage(t *testing.T) {
	t.Parallel()
	s, lock := storeInSecondRun(t)
	must(t, s.Release(ctx, lock.Fence(), lock.Begun()))
	readHistory(t, s)

	db, err := bolt.Open(dbFile(s.Dir()), 0o600, nil)
	must(t, err)
	must(t, db.Update(func(tx *bolt.Tx) error {
		runs := tx.Bucket([]byte("executions"))
		key, stored := runs.Cursor().Last()
		return runs.Put(key, []byte(strings.Replace(string(stored), "shop", "shoq", 1)))
	}), db.Close())

	for range 2 {
		must(t, s.Read(ctx, func(v record.View) error {
			runs, err := v.Runs(stack)
			if !errors.Is(err, record.ErrDamaged) || len(runs) != 1 {
				t.Errorf("got %d runs and %v, want the sound run and an error", len(runs), err)
			}
			return nil
		}))
	}
}
