package store_test

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"github.com/google/go-cmp/cmp"
	bolt "go.etcd.io/bbolt"

	"reclaim/engine/record"
	"reclaim/engine/resource"
	"reclaim/engine/value"
	"reclaim/store"
	"reclaim/store/storetest"
)

var (
	ctx   = context.Background()
	stack = record.StackID{Name: "site", Scope: resource.Scope{Partition: resource.LocalPartition, Account: "0123456789abcdef"}}
)

func TestConformance(t *testing.T) {
	storetest.Run(t, func(t *testing.T) func() record.Store {
		dir := t.TempDir()
		return func() record.Store { return opened(t, dir, store.Options{Create: true}) }
	})
}

// Earlier versions take a number that two stacks share for damage.
func TestLocalStepsAreNumberedOverAllStacks(t *testing.T) {
	for i, s := range stacksOf(t, deployed(t, made(t), "a", "b", "c")) {
		if got := s.Journal[0].Seq; got != uint64(i+1) {
			t.Errorf("step %d has number %d", i+1, got)
		}
	}
}

func made(t *testing.T) *store.Store {
	t.Helper()
	return opened(t, filepath.Join(t.TempDir(), ".reclaim"), store.Options{Create: true})
}

func opened(t *testing.T, dir string, o store.Options) *store.Store {
	t.Helper()
	s, err := store.Open(dir, o)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { s.Close() })
	return s
}

// held locks stack.
func held(t *testing.T, s record.Store) record.Fence {
	t.Helper()
	h, err := s.Acquire(ctx, record.Hold{Stack: stack, Execution: "x1", Verb: "deploy", Owner: store.Owner()})
	if err != nil {
		t.Fatal(err)
	}
	return record.Fence{Stack: stack, Execution: "x1", Epoch: h.Epoch}
}

// putFile writes one record of the bench's kind.
func putFile(s record.Store, f record.Fence, i int) error {
	return s.Write(ctx, f, func(tx record.Tx) error {
		r := benchRecord(f.Stack, i)
		return tx.PutRecord(&r, record.Step{Name: record.StepCreating(r.ID, 1)})
	})
}

func TestOnlyCreateMakesAStore(t *testing.T) { // S35
	dir := filepath.Join(t.TempDir(), ".reclaim")
	for _, o := range []store.Options{{}, {ReadOnly: true}, {ReadOnly: true, Create: true}} {
		if _, err := store.Open(dir, o); !errors.Is(err, record.ErrNoStore) {
			t.Errorf("%+v: got %v, want ErrNoStore", o, err)
		}
		if _, err := os.Stat(dir); err == nil {
			t.Fatalf("%+v made %s", o, dir)
		}
	}
	var said []string
	o := store.Options{Create: true, Log: func(format string, _ ...any) { said = append(said, format) }}
	s := opened(t, dir, o)
	if len(said) != 1 || s.ID() == "" {
		t.Errorf("notes %q, ID %q", said, s.ID())
	}
	for name, want := range map[string]os.FileMode{"": 0o700, "store.db": 0o600, "hash.key": 0o600} {
		info, err := os.Stat(filepath.Join(dir, name))
		if err != nil {
			t.Fatal(err)
		}
		if got := info.Mode().Perm(); got != want {
			t.Errorf("%q has mode %o, want %o", name, got, want)
		}
	}
	again := opened(t, dir, o)
	if len(said) != 1 || again.ID() != s.ID() {
		t.Errorf("the second Open: notes %q, ID %s", said, again.ID())
	}
}

func TestAStoreThatVanishesIsNotMadeAgain(t *testing.T) { // S35
	s := made(t)
	f := held(t, s)
	path := filepath.Join(s.Dir(), "store.db")
	if err := os.Remove(path); err != nil {
		t.Fatal(err)
	}
	err := putFile(s, f, 1)
	if !errors.Is(err, record.ErrWrite) || !errors.Is(err, record.ErrNoStore) {
		t.Errorf("got %v, want ErrWrite and ErrNoStore", err)
	}
	if _, err := os.Stat(path); err == nil {
		t.Error("it is there again")
	}
}

func TestAnotherStoreInItsPlaceIsNotWritten(t *testing.T) { // S33: the store's ID is part of every check
	s, other := made(t), made(t)
	f := held(t, s)
	if err := os.Rename(filepath.Join(other.Dir(), "store.db"), filepath.Join(s.Dir(), "store.db")); err != nil {
		t.Fatal(err)
	}
	if err := putFile(s, f, 1); !errors.Is(err, record.ErrStale) {
		t.Errorf("write: got %v, want ErrStale", err)
	}
	if err := s.SavePlan(ctx, stack, "p", nil); !errors.Is(err, record.ErrStale) {
		t.Errorf("plan: got %v, want ErrStale", err)
	}
	if err := s.Read(ctx, func(record.View) error { return nil }); !errors.Is(err, record.ErrStale) {
		t.Errorf("read: got %v, want ErrStale", err)
	}
}

// A backup restored under a running process may have the same ID and lock. Continuing would reuse numbers and revisions.
func TestAnOlderCopyInItsPlaceIsNotWritten(t *testing.T) { // S33
	s := made(t)
	f := held(t, s)
	copied, err := s.Backup(ctx, filepath.Join(t.TempDir(), "copy"), "")
	must(t, err, putFile(s, f, 1), os.Rename(copied, dbFile(s.Dir())))
	for range 2 {
		if err := putFile(s, f, 2); !errors.Is(err, record.ErrWrite) || !strings.Contains(err.Error(), "older copy") {
			t.Errorf("got %v, want ErrWrite that says why", err)
		}
	}
	if _, err := s.Emergency(evidence("A")); err != nil {
		t.Error(err)
	}
	again := opened(t, s.Dir(), store.Options{})
	if n := countRecords(t, again, stack); n != 0 {
		t.Errorf("%d records are in the copy, want those of before: none", n)
	}
	if err := putFile(again, f, 3); err != nil {
		t.Errorf("a process that began with the copy: %v", err)
	}
}

func TestAReadOnlyStoreRefusesEveryWrite(t *testing.T) {
	s := made(t)
	f := held(t, s)
	r := opened(t, s.Dir(), store.Options{ReadOnly: true})
	_, acquired := r.Acquire(ctx, record.Hold{Stack: stack, Execution: "x2"})
	for name, err := range map[string]error{"write": putFile(r, f, 1), "acquire": acquired,
		"plan": r.SavePlan(ctx, stack, "p", nil), "clear": r.ClearHold(ctx, stack, "x1"), "forget": r.ForgetPlans(ctx, stack)} {
		if !errors.Is(err, record.ErrWrite) {
			t.Errorf("%s: got %v, want ErrWrite", name, err)
		}
	}
}

func TestDiscoverFindsTheNearestUpwards(t *testing.T) {
	root := t.TempDir()
	deep := filepath.Join(root, "a", "b")
	if err := os.MkdirAll(deep, 0o755); err != nil {
		t.Fatal(err)
	}
	want := filepath.Join(deep, ".reclaim")
	if dir, found := store.Discover(deep); found || dir != want {
		t.Errorf("with none: got %s, %v", dir, found)
	}
	for _, at := range []string{root, filepath.Join(root, "a")} {
		if err := os.Mkdir(filepath.Join(at, ".reclaim"), 0o700); err != nil {
			t.Fatal(err)
		}
		if dir, found := store.Discover(deep); !found || dir != filepath.Join(at, ".reclaim") {
			t.Errorf("got %s, %v, want the one in %s", dir, found, at)
		}
	}
}

func TestTheSealerOutlivesTheProcessAndIsMissedWhenGone(t *testing.T) { // S32
	s := made(t)
	one, err := s.SealerOf(ctx, stack)
	if err != nil || !one.HasKey() {
		t.Fatalf("key %v, error %v", one.HasKey(), err)
	}
	secret := value.Of("hunter2hunter2").AsSensitive()
	two, err := opened(t, s.Dir(), store.Options{}).SealerOf(ctx, stack)
	if err != nil {
		t.Fatal(err)
	}
	if equal, ok := two.Matches(one.Seal(secret), secret); !equal || !ok {
		t.Errorf("equal %v, comparable %v", equal, ok)
	}
	key := filepath.Join(s.Dir(), "hash.key")
	if err := os.WriteFile(key, []byte("short"), 0o600); err != nil {
		t.Fatal(err)
	}
	if _, err := s.SealerOf(ctx, stack); err == nil {
		t.Error("half a key was taken")
	}
	if err := os.Remove(key); err != nil {
		t.Fatal(err)
	}
	said := 0
	none, err := opened(t, s.Dir(), store.Options{Create: true, Log: func(string, ...any) { said++ }}).SealerOf(ctx, stack)
	if err != nil || none.HasKey() || said != 1 {
		t.Errorf("key %v, error %v, said %d", none.HasKey(), err, said)
	}
}

func TestClosedStoresRefuse(t *testing.T) {
	s := made(t)
	f := held(t, s)
	if err := errors.Join(s.Close(), s.Close()); err != nil {
		t.Fatal(err)
	}
	if err := putFile(s, f, 1); !errors.Is(err, store.ErrClosed) {
		t.Errorf("write: %v", err)
	}
	if err := s.Read(ctx, func(record.View) error { return nil }); !errors.Is(err, store.ErrClosed) {
		t.Errorf("read: %v", err)
	}
}

// waiting is a context that reports when its commit is queued: the store calls Done only then.
type waiting struct {
	context.Context
	say func()
}

func (w waiting) Done() <-chan struct{} {
	w.say()
	return w.Context.Done()
}

// Transactions that wait at the same time share one commit, which makes many small writes cheap.
func TestCommitsThatWaitTogetherAreOne(t *testing.T) {
	const callers = 16
	s := made(t)
	f := held(t, s)
	before := commits(t, s.Dir())
	var queued, answered sync.WaitGroup
	queued.Add(callers)
	err := s.Write(ctx, f, func(record.Tx) error { // the others queue up during this one
		for i := range callers {
			answered.Go(func() {
				r := benchRecord(f.Stack, i)
				at := waiting{ctx, sync.OnceFunc(queued.Done)}
				if err := s.Write(at, f, func(tx record.Tx) error { return tx.PutRecord(&r, record.Step{Name: "s"}) }); err != nil {
					t.Error(err)
				}
			})
		}
		queued.Wait()
		return nil
	})
	answered.Wait()
	must(t, err)
	if n := commits(t, s.Dir()) - before; n != 2 || countRecords(t, s, stack) != callers {
		t.Errorf("%d commits for one transaction and %d that waited for it, of which %d are there; want 2", n, callers, countRecords(t, s, stack))
	}
}

// commits returns the file's number of commits.
func commits(t *testing.T, dir string) (n int) {
	t.Helper()
	db, err := bolt.Open(dbFile(dir), 0o600, &bolt.Options{ReadOnly: true})
	must(t, err)
	must(t, db.View(func(tx *bolt.Tx) error { n = tx.ID(); return nil }), db.Close())
	return n
}

// A lock that names no run blocks every run and cannot be taken. It can only be cleared by naming its stack.
func TestAHoldOfNobodyIsNeverTaken(t *testing.T) {
	for name, spoil := range map[string]func(*bolt.Tx) error{
		"empty": put("holds", prefix, ""), "null": put("holds", prefix, "null"), "without a field": put("holds", prefix, "{}"),
		"cut off": put("holds", prefix, `{"execution":`), "of no execution": first("holds", `"execution":"x1"`, `"execution":""`),
	} {
		t.Run(name, func(t *testing.T) {
			s := made(t)
			f := held(t, s)
			tamper(t, s.Dir(), spoil)
			next := record.Hold{Stack: stack, Execution: "x2", Verb: "deploy", Owner: store.Owner()}
			_, acquired := s.Acquire(ctx, next)
			_, taken := s.Take(ctx, "x1", next)
			_, fromNobody := s.Take(ctx, "", next)
			for what, err := range map[string]error{"acquire": acquired, "take": taken, "take from nobody": fromNobody,
				"write": putFile(s, f, 1), "clear": s.ClearHold(ctx, stack, "x1")} {
				if !errors.Is(err, record.ErrDamaged) || !strings.Contains(err.Error(), `in bucket "holds" cannot be read: `) {
					t.Errorf("%s: got %v, want ErrDamaged that says what cannot be read", what, err)
				}
			}
			must(t, s.ClearHold(ctx, stack, ""))
			held(t, s)
		})
	}
}

func TestAStackThatWasOnlyPlannedIsForgotten(t *testing.T) {
	s := made(t)
	held(t, s)
	typo := record.StackID{Name: "typo", Scope: stack.Scope}
	if err := errors.Join(s.SavePlan(ctx, stack, "p", nil), s.SavePlan(ctx, typo, "q", nil), s.SavePlan(ctx, typo, "r", nil), s.ForgetPlans(ctx, typo)); err != nil {
		t.Fatal(err)
	}
	if err := s.ForgetPlans(ctx, stack); !errors.Is(err, record.ErrConflict) {
		t.Errorf("a stack that is held: got %v, want ErrConflict", err)
	}
	err := s.Read(ctx, func(v record.View) error {
		stacks, err := v.Stacks()
		if d := cmp.Diff([]record.StackID{stack}, stacks); d != "" {
			t.Errorf("stacks (-want +got): %s", d)
		}
		for name, want := range map[string]bool{"p": true, "q": false, "r": false} {
			if _, kept, perr := v.Plan(name); kept != want || perr != nil {
				t.Errorf("plan %s: kept %v, %v; want %v", name, kept, perr, want)
			}
		}
		return err
	})
	if err != nil {
		t.Error(err)
	}
}
