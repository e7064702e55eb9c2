package store_test

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"sync"
	"testing"
	"time"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/store"
)

var (
	ctx   = context.Background()
	stack = record.StackID{Name: "site", Scope: resource.Scope{Partition: resource.LocalPartition, Account: "0123456789abcdef"}}
)

// patience replaces timeouts that a test is not about. A loaded machine can stall a process for seconds.
const patience = time.Minute

func must(t testing.TB, errs ...error) {
	t.Helper()
	if err := errors.Join(errs...); err != nil {
		t.Fatal(err)
	}
}

func wantError(t *testing.T, err, want error) {
	t.Helper()
	if !errors.Is(err, want) {
		t.Fatalf("got %v, want %v", err, want)
	}
}

func newStore(t testing.TB) *store.Store {
	t.Helper()
	return openStore(t, filepath.Join(t.TempDir(), ".reclaim"), store.Options{Create: true})
}

func openStore(t testing.TB, dir string, o store.Options) *store.Store {
	t.Helper()
	o.LockWait = cmp.Or(o.LockWait, patience)
	s, err := store.Open(dir, o)
	must(t, err)
	t.Cleanup(func() { s.Close() })
	return s
}

// lockStack locks stack.
func lockStack(t testing.TB, s record.Store) record.Fence {
	t.Helper()
	h, err := s.Acquire(ctx, record.Lock{Stack: stack, RunID: "x1", Verb: "deploy", Owner: store.Owner()})
	must(t, err)
	return record.Fence{Stack: stack, RunID: "x1", Epoch: h.Epoch}
}

// putFile writes one fileRecord.
func putFile(s record.Store, f record.Fence, i int) error {
	return s.Write(ctx, f, func(tx record.Tx) error {
		r := fileRecord(f.Stack, i)
		return tx.PutRecord(&r, record.Step{Name: record.StepCreating(r.ID, 1)})
	})
}

// fileRecord is a creating record of about 1 KB in JSON.
func fileRecord(s record.StackID, i int) record.Record {
	id := fmt.Sprintf("File%05d", i)
	path := fmt.Sprintf("/srv/site/content/section-%02d/page-%05d.html", i%40, i)
	params := value.Map{"Path": value.Of(path), "Mode": value.Of("0644"), "Content": value.Of(fmt.Sprintf("%0300d", i))}
	return record.Record{Stack: s, ID: id, Type: "Std::FS::File", Gen: 1, Status: record.Creating, Origin: record.ByCreate,
		Key: resource.Key{"Machine": "0123456789abcdef", "Path": path}, Physical: path, Claim: "local/0123456789abcdef/" + path,
		Pending: params, DeletionPolicy: record.PolicyDelete, UpdateReplacePolicy: record.PolicyDelete,
		Intent: &record.Intent{Nonce: "0011223344556677", RunID: "x1", At: time.Now(), Name: path,
			Params: params, Preflight: record.Preflight{Absent: true, Source: "lstat", At: time.Now()},
			Attempts: []record.Attempt{{N: 1, RunID: "x1", SentAt: time.Now(), Outcome: verdict.Sent}}},
		UpdatedAt: time.Now()}
}

// create is the store's part of one create: intent, then acknowledgement, each durable.
func create(tb testing.TB, s *store.Store, f record.Fence, i int) {
	r := fileRecord(f.Stack, i)
	step := record.Step{Name: record.StepCreating(r.ID, r.Gen), At: r.UpdatedAt}
	put := func(t record.Tx) error { return t.PutRecord(&r, step) }
	if err := s.Write(context.Background(), f, put); err != nil {
		tb.Error(err)
	}
	r.Status, r.Params, r.Pending = record.Acknowledged, r.Pending, nil
	r.Intent.Attempts[0].Outcome = verdict.Acknowledged
	step.Name = record.StepPersist(r.ID)
	if err := s.Write(context.Background(), f, put); err != nil {
		tb.Error(err)
	}
}

// parallel runs do(0) … do(n-1) on 16 workers, as a deploy does.
func parallel(n int, do func(i int)) {
	next := make(chan int)
	var wg sync.WaitGroup
	for range 16 {
		wg.Go(func() {
			for i := range next {
				do(i)
			}
		})
	}
	for i := range n {
		next <- i
	}
	close(next)
	wg.Wait()
}

// recordsOf returns a stack's records, and fails if one is unreadable.
func recordsOf(t *testing.T, s record.Store, id record.StackID) (list []record.Record) {
	t.Helper()
	var bad []record.BadRecord
	must(t, s.Read(ctx, func(v record.View) (err error) { list, bad, err = v.Records(id); return err }))
	if len(bad) > 0 {
		t.Errorf("unreadable: %v", bad)
	}
	return list
}

func readRecords(v record.View) error {
	_, _, err := v.Records(stack)
	return err
}

func hasFlaw(found []record.Flaw, kind record.FlawKind) bool {
	return slices.ContainsFunc(found, func(f record.Flaw) bool { return f.Kind == kind })
}

func readNothing(record.View) error { return nil }

// wantNoFlaws fails if Check finds anything except pending evidence.
func wantNoFlaws(t *testing.T, s *store.Store) {
	t.Helper()
	found, err := s.Check(ctx, nil)
	found = slices.DeleteFunc(found, func(f record.Flaw) bool { return f.Kind == record.FlawEmergency })
	if err != nil || len(found) > 0 {
		t.Errorf("check: %v, %+v", err, found)
	}
}

// flaws checks a store that is opened read-only.
func flaws(t *testing.T, dir string) []record.Flaw {
	t.Helper()
	found, err := openStore(t, dir, store.Options{ReadOnly: true}).Check(ctx, func(typ string) bool { return typ == "Std::FS::File" })
	must(t, err)
	return found
}

func exported(t *testing.T, s *store.Store) []byte {
	t.Helper()
	e, bad, err := s.Export(ctx)
	if err != nil || bad > 0 {
		t.Fatal(bad, err)
	}
	b, err := e.Encode()
	must(t, err)
	return b
}

func decoded(t *testing.T, b []byte) *record.Export {
	t.Helper()
	e, err := record.DecodeExport(b)
	must(t, err)
	return e
}

func dbFile(dir string) string { return filepath.Join(dir, "store.db") }

func named(name string) record.StackID { return record.StackID{Name: name, Scope: stack.Scope} }
