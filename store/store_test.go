package store_test

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"github.com/google/go-cmp/cmp"
	bolt "go.etcd.io/bbolt"

	"reclaim/engine/model/record"
	"reclaim/store"
	"reclaim/store/storetest"
)

func TestConformance(t *testing.T) {
	t.Parallel()
	storetest.Run(t, func(t *testing.T) func() record.Store {
		dir := t.TempDir()
		return func() record.Store { return openStore(t, dir, store.Options{Create: true}) }
	})
}

// Earlier versions take a number that two stacks share for damage.
func TestLocalStepsAreNumberedOverAllStacks(t *testing.T) {
	t.Parallel()
	for i, s := range stacksOf(t, deployed(t, newStore(t), "a", "b", "c")) {
		if got := s.Journal[0].Seq; got != uint64(i+1) {
			t.Errorf("step %d has number %d", i+1, got)
		}
	}
}

func TestOnlyCreateMakesAStore(t *testing.T) { // S35
	t.Parallel()
	dir := filepath.Join(t.TempDir(), ".reclaim")
	for _, o := range []store.Options{{}, {ReadOnly: true}, {ReadOnly: true, Create: true}} {
		if _, err := store.Open(dir, o); !errors.Is(err, record.ErrNoStore) {
			t.Errorf("%+v: got %v, want ErrNoStore", o, err)
		}
		if _, err := os.Stat(dir); err == nil {
			t.Fatalf("%+v made %s", o, dir)
		}
	}
	var notes []string
	o := store.Options{Create: true, Log: func(format string, _ ...any) { notes = append(notes, format) }}
	s := openStore(t, dir, o)
	if len(notes) != 1 || s.ID() == "" {
		t.Errorf("notes %q, ID %q", notes, s.ID())
	}
	for name, want := range map[string]os.FileMode{"": 0o700, "store.db": 0o600, "hash.key": 0o600} {
		info, err := os.Stat(filepath.Join(dir, name))
		must(t, err)
		if got := info.Mode().Perm(); got != want {
			t.Errorf("%q has mode %o, want %o", name, got, want)
		}
	}
	again := openStore(t, dir, o)
	if len(notes) != 1 || again.ID() != s.ID() {
		t.Errorf("the second Open: notes %q, ID %s", notes, again.ID())
	}
}

func TestAStoreThatVanishesIsNotMadeAgain(t *testing.T) { // S35
	t.Parallel()
	s := newStore(t)
	f := lockStack(t, s)
	path := filepath.Join(s.Dir(), "store.db")
	must(t, os.Remove(path))
	err := putFile(s, f, 1)
	if !errors.Is(err, record.ErrWrite) || !errors.Is(err, record.ErrNoStore) {
		t.Errorf("got %v, want ErrWrite and ErrNoStore", err)
	}
	if _, err := os.Stat(path); err == nil {
		t.Error("it is there again")
	}
}

func TestAnotherStoreInItsPlaceIsNotWritten(t *testing.T) { // S33: the store's ID is part of every check
	t.Parallel()
	s, other := newStore(t), newStore(t)
	f := lockStack(t, s)
	must(t, os.Rename(filepath.Join(other.Dir(), "store.db"), filepath.Join(s.Dir(), "store.db")))
	wantError(t, putFile(s, f, 1), record.ErrStale)
	wantError(t, s.SavePlan(ctx, stack, "p", nil), record.ErrStale)
	wantError(t, s.Read(ctx, readNothing), record.ErrStale)
}

// A backup restored under a running process may have the same ID and lock. Continuing would reuse numbers and revisions.
func TestAnOlderCopyInItsPlaceIsNotWritten(t *testing.T) { // S33
	t.Parallel()
	s := newStore(t)
	f := lockStack(t, s)
	copied, err := s.Backup(ctx, filepath.Join(t.TempDir(), "copy"), "")
	must(t, err, putFile(s, f, 1), os.Rename(copied, dbFile(s.Dir())))
	for range 2 {
		wantError(t, putFile(s, f, 2), record.ErrWrite)
	}
	if _, err := s.Emergency(evidence("A")); err != nil {
		t.Error(err)
	}
	again := openStore(t, s.Dir(), store.Options{})
	if n := len(recordsOf(t, again, stack)); n != 0 {
		t.Errorf("%d records are in the copy, want those of before: none", n)
	}
	if err := putFile(again, f, 3); err != nil {
		t.Errorf("a process that began with the copy: %v", err)
	}
}

func TestAReadOnlyStoreRefusesEveryWrite(t *testing.T) {
	t.Parallel()
	s := newStore(t)
	f := lockStack(t, s)
	r := openStore(t, s.Dir(), store.Options{ReadOnly: true})
	_, acquired := r.Acquire(ctx, record.Lock{Stack: stack, RunID: "x2"})
	for name, err := range map[string]error{"write": putFile(r, f, 1), "acquire": acquired,
		"plan": r.SavePlan(ctx, stack, "p", nil), "clear": r.ClearLock(ctx, stack, "x1"), "forget": r.ForgetPlans(ctx, stack)} {
		if !errors.Is(err, record.ErrWrite) {
			t.Errorf("%s: got %v, want ErrWrite", name, err)
		}
	}
}

func TestDiscoverFindsTheNearestUpwards(t *testing.T) {
	t.Parallel()
	root := t.TempDir()
	deep := filepath.Join(root, "a", "b")
	must(t, os.MkdirAll(deep, 0o755))
	want := filepath.Join(deep, ".reclaim")
	above, inAStore := store.Discover(root) // the temporary folder may be below one
	if inAStore {
		want = above
	}
	if dir, found := store.Discover(deep); found != inAStore || dir != want {
		t.Errorf("with none: got %s, %v", dir, found)
	}
	for _, at := range []string{root, filepath.Join(root, "a")} {
		must(t, os.Mkdir(filepath.Join(at, ".reclaim"), 0o700))
		if dir, found := store.Discover(deep); !found || dir != filepath.Join(at, ".reclaim") {
			t.Errorf("got %s, %v, want the one in %s", dir, found, at)
		}
	}
}

func TestClosedStoresRefuse(t *testing.T) {
	t.Parallel()
	s := newStore(t)
	f := lockStack(t, s)
	must(t, s.Close(), s.Close())
	wantError(t, putFile(s, f, 1), store.ErrClosed)
	wantError(t, s.Read(ctx, readNothing), store.ErrClosed)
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
	t.Parallel()
	const callers = 16
	s := newStore(t)
	f := lockStack(t, s)
	before := commits(t, s.Dir())
	var queued, answered sync.WaitGroup
	queued.Add(callers)
	err := s.Write(ctx, f, func(record.Tx) error { // the others queue up during this one
		for i := range callers {
			answered.Go(func() {
				r := fileRecord(f.Stack, i)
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
	if n := commits(t, s.Dir()) - before; n != 2 || len(recordsOf(t, s, stack)) != callers {
		t.Errorf("%d commits for one transaction and %d that waited for it, of which %d are there; want 2",
			n, callers, len(recordsOf(t, s, stack)))
	}
}

// commits returns the file's number of commits.
func commits(t *testing.T, dir string) (n int) {
	inspect(t, dir, func(tx *bolt.Tx) { n = tx.ID() })
	return n
}

// A lock that names no run blocks every run and cannot be taken. It can only be cleared by naming its stack.
func TestAnUnreadableLockCanOnlyBeCleared(t *testing.T) {
	t.Parallel()
	for name, spoil := range map[string]func(*bolt.Tx) error{
		"empty": put("holds", prefix, ""), "null": put("holds", prefix, "null"), "without a field": put("holds", prefix, "{}"),
		"cut off": put("holds", prefix, `{"execution":`), "of no execution": replaceInFirst("holds", `"execution":"x1"`, `"execution":""`),
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newStore(t)
			f := lockStack(t, s)
			tamper(t, s.Dir(), spoil)
			next := record.Lock{Stack: stack, RunID: "x2", Verb: "deploy", Owner: store.Owner()}
			_, acquired := s.Acquire(ctx, next)
			_, taken := s.Take(ctx, "x1", next)
			_, fromNobody := s.Take(ctx, "", next)
			for what, err := range map[string]error{"acquire": acquired, "take": taken, "take from nobody": fromNobody,
				"write": putFile(s, f, 1), "clear": s.ClearLock(ctx, stack, "x1")} {
				if !errors.Is(err, record.ErrDamaged) || !strings.Contains(err.Error(), `"holds"`) {
					t.Errorf("%s: got %v, want ErrDamaged that says what cannot be read", what, err)
				}
			}
			must(t, s.ClearLock(ctx, stack, ""))
			lockStack(t, s)
		})
	}
}

func TestAStackThatWasOnlyPlannedIsForgotten(t *testing.T) {
	t.Parallel()
	s := newStore(t)
	lockStack(t, s)
	typo := named("typo")
	must(t, s.SavePlan(ctx, stack, "p", nil), s.SavePlan(ctx, typo, "q", nil), s.SavePlan(ctx, typo, "r", nil), s.ForgetPlans(ctx, typo))
	wantError(t, s.ForgetPlans(ctx, stack), record.ErrConflict)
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

func TestANewerStoreIsRefused(t *testing.T) {
	t.Parallel()
	dir, f := sampleStore(t)
	running := openStore(t, dir, store.Options{})
	tamper(t, dir, put("meta", "schema", "99"))
	for _, o := range []store.Options{{}, {ReadOnly: true}, {Create: true}} {
		if _, err := store.Open(dir, o); !errors.Is(err, record.ErrNewer) {
			t.Errorf("%+v: got %v, want ErrNewer", o, err)
		}
	}
	wantError(t, putFile(running, f, 1000), record.ErrNewer)
}

func TestReadingLeavesTheFolderAsItIs(t *testing.T) { // S37
	t.Parallel()
	dir, _ := sampleStore(t)
	before := fingerprints(t, dir)
	for _, o := range []store.Options{{}, {ReadOnly: true}} {
		s := openStore(t, dir, o)
		err := s.Read(ctx, readRecords)
		_, checkErr := s.Check(ctx, nil)
		_, sealErr := s.SealerOf(ctx, stack)
		must(t, err, checkErr, sealErr, s.Close())
	}
	if after := fingerprints(t, dir); after != before {
		t.Errorf("before:\n%safter:\n%s", before, after)
	}
}

// fingerprints lists a folder's files with size, time of change and hash.
func fingerprints(t *testing.T, dir string) string {
	t.Helper()
	entries, err := os.ReadDir(dir)
	must(t, err)
	var out strings.Builder
	for _, e := range entries {
		b, err := os.ReadFile(filepath.Join(dir, e.Name()))
		info, infoErr := e.Info()
		must(t, err, infoErr)
		fmt.Fprintf(&out, "%s %d %s %x\n", e.Name(), len(b), info.ModTime(), sha256.Sum256(b))
	}
	return out.String()
}
