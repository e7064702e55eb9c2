package store_test

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"reclaim/engine/record"
	"reclaim/store"
	"reclaim/store/bucket"
)

// deployed gives each named stack a plan and a record of the same name.
func deployed(t *testing.T, s *store.Store, names ...string) *store.Store {
	t.Helper()
	for _, name := range names {
		run := lock(t, s, name)
		must(t, s.SavePlan(ctx, run.Stack, "plan-"+name, []byte("{}")), run.put(name), run.release())
	}
	return s
}

func folder(s *store.Store) store.Place { return store.Place{Dir: s.Dir()} }

func move(t *testing.T, from, to store.Place) error {
	_, err := store.Move(ctx, from, to, t.Logf)
	return err
}

// hashIn returns the hash of one secret under a stack's key, or "" without the key.
func hashIn(t *testing.T, s *store.Store, name string) string {
	t.Helper()
	sealer, err := s.SealerOf(ctx, named(name))
	must(t, err)
	return sealer.Sum([]byte("hunter2"))
}

func TestMoveThereAndBack(t *testing.T) { // S57
	local, team := deployed(t, made(t), "a", "b"), emptyShared(t)
	want, hash := stacksOf(t, local), hashIn(t, local, "a")
	must(t, move(t, folder(local), team.place(t)))
	there := team.machine(t)
	wantStacks(t, there, want)
	wantError(t, openError(folder(local)), record.ErrMoved)
	wantError(t, local.SavePlan(ctx, stack, "p", nil), record.ErrMoved)

	want = stacksOf(t, deployed(t, there, "c"))
	must(t, move(t, team.place(t), folder(local)))
	back := at(t, folder(local))
	wantStacks(t, back, want)
	wantError(t, openError(team.place(t)), record.ErrMoved)
	_, err := there.Acquire(ctx, record.Hold{Stack: named("new"), Execution: "x2"})
	wantError(t, err, record.ErrMoved)
	wantError(t, there.AddEvidence(ctx, record.Evidence{Stack: named("a")}), record.ErrMoved)
	for _, s := range []*store.Store{there, back} {
		if s.ID() != local.ID() || hashIn(t, s, "a") != hash {
			t.Errorf("%s has another ID or key", s.Name())
		}
	}
	run := lock(t, back, "a")
	wantClaimed(t, run.put("c"), "c")
	must(t, run.put("More"))
}

func TestMoveIntoAStoreInUse(t *testing.T) { // S4, S32
	local, team := deployed(t, made(t), "a"), newShared(t)
	running := lock(t, team.machine(t), "b")
	must(t, running.SavePlan(ctx, named("a"), "only-planned", []byte("{}")))
	want := append(stacksOf(t, local), stacksOf(t, running.Store)...)
	hashA, hashB := hashIn(t, local, "a"), hashIn(t, running.Store, "b")
	must(t, move(t, folder(local), team.place(t)))
	wantClaimed(t, running.put("a"), "a")
	merged := team.machine(t)
	wantStacks(t, merged, want)
	export := decoded(t, exported(t, merged))
	if export.Store != "team" || !slices.Equal(export.Ancestors, []string{local.ID()}) {
		t.Errorf("ID %s, ancestors %v", export.Store, export.Ancestors)
	}
	imported := made(t)
	keys, err := merged.ExportKeys(ctx)
	must(t, err, imported.Import(ctx, export, keys))
	for _, s := range []*store.Store{merged, imported} {
		if hashIn(t, s, "a") != hashA || hashIn(t, s, "b") != hashB || hashA == hashB {
			t.Errorf("a stack lost its key in %s", s.Name())
		}
	}
}

func TestMoveThatIsRefusedChangesNothing(t *testing.T) { // S57
	dest := deployed(t, made(t), "taken")
	before := stacksOf(t, dest)
	for name, spoil := range map[string]func(locked) error{
		"a lock":         func(locked) error { return nil },
		"the same stack": func(l locked) error { return errors.Join(lock(t, l.Store, "taken").release(), l.release()) },
		"the same claim": func(l locked) error { return errors.Join(l.put("taken"), l.release()) },
		"an uncertain create": func(l locked) error {
			r := record.Record{Stack: l.Stack, ID: "A", Gen: 1, Type: "T", Status: record.Creating}
			return errors.Join(l.Write(ctx, l.Fence, func(tx record.Tx) error { return tx.PutRecord(&r, record.Step{Name: "s"}) }), l.release())
		},
	} {
		for _, source := range []store.Place{folder(made(t)), newShared(t).place(t)} {
			must(t, spoil(lock(t, at(t, source), "a")))
			if move(t, source, folder(dest)) == nil {
				t.Fatalf("moved in spite of %s", name)
			}
			deployed(t, at(t, source), "later")
		}
	}
	if move(t, folder(dest), folder(dest)) == nil {
		t.Error("moved a store onto itself")
	}
	wantStacks(t, at(t, folder(dest)), before)
}

func TestMoveContinuesAfterAnyFailedWrite(t *testing.T) { // S57
	for failAt := int32(1); ; failAt++ {
		from, to := newShared(t), emptyShared(t)
		want := stacksOf(t, deployed(t, from.machine(t), "a", "b"))
		var writes atomic.Int32
		fail := func(write bool, key string) error {
			if write && !strings.HasPrefix(key, "probes/") && writes.Add(1) >= failAt {
				return bucket.ErrRejected
			}
			return nil
		}
		if move(t, shared{from.Folder, fail}.place(t), shared{to.Folder, fail}.place(t)) == nil {
			return
		}
		if openError(to.place(t)) == nil { // then it must be complete, and the only one
			wantStacks(t, to.machine(t), want)
			wantError(t, openError(from.place(t)), record.ErrMoved)
		}
		must(t, move(t, from.place(t), to.place(t)))
		wantStacks(t, to.machine(t), want)
	}
}

func TestRestoreReplaysUpToATime(t *testing.T) { // S4
	team, then := newShared(t), time.Now().Add(-time.Hour)
	s := deployed(t, team.machine(t), "a")
	want := stacksOf(t, s)
	for _, entry := range team.files(t, "log/*/*") {
		must(t, os.Chtimes(entry, then, then))
	}
	must(t, lock(t, deployed(t, s, "b"), "a").drop("a"))
	for _, to := range []store.Place{emptyShared(t).place(t), {Dir: t.TempDir()}} {
		restore := func(until time.Time) error {
			_, err := store.Restore(ctx, team.place(t), to, until, t.Logf)
			return err
		}
		if restore(then.Add(-time.Minute)) == nil {
			t.Fatal("restored an empty store")
		}
		must(t, restore(then.Add(time.Minute)))
		if restore(time.Now()) == nil {
			t.Error("restored over a store")
		}
		restored := at(t, to)
		wantStacks(t, restored, want)
		e := decoded(t, exported(t, restored))
		if e.Store == s.ID() || !slices.Equal(e.Ancestors, []string{s.ID()}) || hashIn(t, restored, "a") != hashIn(t, s, "a") {
			t.Errorf("ID %s, ancestors %v, or another key", e.Store, e.Ancestors)
		}
	}
}

func TestCopiedStoreNeverUsesAnotherKey(t *testing.T) { // S32
	original, other := deployed(t, made(t), "a"), made(t)
	must(t, other.Close(), os.Remove(dbFile(other.Dir())))
	_, err := original.Backup(ctx, dbFile(other.Dir()), "")
	must(t, err)
	copied := at(t, folder(other))
	if hashIn(t, copied, "a") != "" {
		t.Error("it compares secrets with the folder's key")
	}
	own, ownErr := copied.ExportKeys(ctx)
	right, rightErr := original.ExportKeys(ctx)
	must(t, ownErr, rightErr, os.WriteFile(filepath.Join(other.Dir(), "hash.key"), append(own, right...), 0o600))
	if hashIn(t, copied, "a") != hashIn(t, original, "a") {
		t.Error("it ignores the appended key")
	}
}

func TestMoveTakesEmergencyFilesAlong(t *testing.T) { // S36
	local, dest := made(t), store.Place{Dir: t.TempDir()}
	_, err := local.Emergency(evidence("A"))
	must(t, err, move(t, folder(local), dest))
	if got := kept(t, at(t, dest)); len(got) != 1 {
		t.Errorf("the new store has the evidence %q", got)
	}
}

// An entry that was put back from a backup has a new time.
func TestRestoreReadsPastARepairedEntry(t *testing.T) {
	team, then, to := newShared(t), time.Now().Add(-time.Hour), store.Place{Dir: t.TempDir()}
	want := stacksOf(t, deployed(t, team.machine(t), "a"))
	for _, entry := range slices.Delete(team.files(t, "log/*/*"), 1, 2) {
		must(t, os.Chtimes(entry, then, then))
	}
	_, err := store.Restore(ctx, team.place(t), to, then.Add(time.Minute), t.Logf)
	must(t, err)
	wantStacks(t, at(t, to), want)
}
