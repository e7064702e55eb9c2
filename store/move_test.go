package store_test

import (
	"errors"
	"fmt"
	"math"
	"os"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/record"
	"reclaim/store"
	"reclaim/store/bucket"
)

func TestMoveThereAndBack(t *testing.T) { // S57
	t.Parallel()
	local, team := deployed(t, newStore(t), "a", "b"), emptyShared(t)
	want, hash := stacksOf(t, local), hashIn(t, local, "a")
	must(t, move(t, folder(local), team.place(t)))
	there := team.machine(t)
	wantStacks(t, there, want)
	wantError(t, openError(folder(local)), record.ErrMoved)
	wantError(t, local.SavePlan(ctx, stack, "p", nil), record.ErrMoved)

	want = stacksOf(t, deployed(t, there, "c"))
	must(t, move(t, team.place(t), folder(local)))
	back := openPlace(t, folder(local))
	wantStacks(t, back, want)
	wantError(t, openError(team.place(t)), record.ErrMoved)
	_, err := there.Acquire(ctx, record.Lock{Stack: named("new"), RunID: "x2"})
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
	t.Parallel()
	local, team := deployed(t, newStore(t), "a"), newShared(t)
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
	imported := newStore(t)
	keys, err := merged.ExportKeys(ctx)
	must(t, err, imported.Import(ctx, export, keys))
	for _, s := range []*store.Store{merged, imported} {
		if hashIn(t, s, "a") != hashA || hashIn(t, s, "b") != hashB || hashA == hashB {
			t.Errorf("a stack lost its key in %s", s.Name())
		}
	}
}

func TestMoveThatIsRefusedChangesNothing(t *testing.T) { // S57
	t.Parallel()
	dest := deployed(t, newStore(t), "taken")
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
		for _, source := range []store.Place{folder(newStore(t)), newShared(t).place(t)} {
			must(t, spoil(lock(t, openPlace(t, source), "a")))
			if move(t, source, folder(dest)) == nil {
				t.Fatalf("moved in spite of %s", name)
			}
			deployed(t, openPlace(t, source), "later")
		}
	}
	if move(t, folder(dest), folder(dest)) == nil {
		t.Error("moved a store onto itself")
	}
	wantStacks(t, openPlace(t, folder(dest)), before)
}

func TestMoveContinuesAfterAnyFailedWrite(t *testing.T) { // S57
	testtool.Long(t)
	t.Parallel()
	original := newShared(t)
	want := stacksOf(t, deployed(t, original.machine(t), "a", "b"))
	// moveUntil lets a number of writes through, and returns how many were tried.
	moveUntil := func(t *testing.T, allowed int32) (from, to shared, tried int32, err error) {
		from, to = emptyShared(t), emptyShared(t)
		must(t, os.CopyFS(string(from.Folder), os.DirFS(string(original.Folder))))
		var writes atomic.Int32
		fail := func(write bool, key string) error {
			if write && !strings.HasPrefix(key, "probes/") && writes.Add(1) > allowed {
				return bucket.ErrRejected
			}
			return nil
		}
		err = move(t, shared{from.Folder, fail}.place(t), shared{to.Folder, fail}.place(t))
		return from, to, writes.Load(), err
	}
	_, _, all, err := moveUntil(t, math.MaxInt32)
	must(t, err)
	testtool.WantPlayed(t, "writes", int(all), 4)
	for allowed := range all {
		t.Run(fmt.Sprint(allowed), func(t *testing.T) {
			t.Parallel()
			from, to, _, err := moveUntil(t, allowed)
			wantError(t, err, bucket.ErrRejected)
			if openError(to.place(t)) == nil { // then it must be complete, and the only one
				wantStacks(t, to.machine(t), want)
				wantError(t, openError(from.place(t)), record.ErrMoved)
			}
			must(t, move(t, from.place(t), to.place(t)))
			wantStacks(t, to.machine(t), want)
		})
	}
}

func TestMoveThatLosesARaceForAStackKeepsBoth(t *testing.T) { // S57
	t.Parallel()
	local, team := deployed(t, newStore(t), "a"), newShared(t)
	want, other := stacksOf(t, local), team.machine(t)
	var lockErr error
	wantError(t, move(t, folder(local), team.beforeAppend(1, func() { lockErr = tryLock(other, "a") }).place(t)), store.ErrStackExists)
	if must(t, lockErr); stacksOf(t, other)[0].Lock == nil {
		t.Error("the move replaced the other stack")
	}
	wantStacks(t, openStore(t, local.Dir(), store.Options{ReadOnly: true}), want)
}

func TestMoveTakesEmergencyFilesAlong(t *testing.T) { // S36
	t.Parallel()
	local, dest := newStore(t), store.Place{Dir: t.TempDir()}
	_, err := local.Emergency(evidence("A"))
	must(t, err, move(t, folder(local), dest))
	if got := importedEvidence(t, openPlace(t, dest)); len(got) != 1 {
		t.Errorf("the new store has the evidence %q", got)
	}
}

func TestMoveBesideDeploysOfOtherStacks(t *testing.T) { // S57
	t.Parallel()
	local, team := deployed(t, newStore(t), "a"), newShared(t)
	other, runs := team.machine(t), 0
	busy := shared{team.Folder, func(write bool, key string) error {
		if !write || strings.HasPrefix(key, "probes/") {
			return nil
		}
		runs++
		return tryLock(other, fmt.Sprint("other", runs))
	}}
	must(t, move(t, folder(local), busy.place(t)))
	if got := len(stacksOf(t, team.machine(t))); got != runs+1 {
		t.Errorf("%d stacks after %d runs", got, runs)
	}
}

func TestMoveThatLosesARaceFinishesElsewhere(t *testing.T) { // S57
	t.Parallel()
	for _, rival := range []string{"a", "other"} { // takes the stack's name, or its resource
		local, team := deployed(t, newStore(t), "a", "b"), newShared(t)
		want, other := stacksOf(t, local), team.machine(t)
		var deploy sync.Once
		racing := shared{team.Folder, func(write bool, key string) (err error) {
			if write && key == "hash.key" {
				deploy.Do(func() { err = lock(t, other, rival).put("a") })
			}
			return err
		}}
		if move(t, folder(local), racing.place(t)) == nil || move(t, folder(local), team.place(t)) == nil {
			t.Fatal("moved in spite of", rival)
		}
		if !slices.ContainsFunc(stacksOf(t, other), func(s record.StackExport) bool { return s.Stack.Name == "b" }) {
			t.Error("b did not arrive")
		}
		if move(t, folder(local), folder(deployed(t, newStore(t), "a"))) == nil {
			t.Fatal("merged two histories")
		}
		wantError(t, openError(folder(local)), record.ErrMoved)
		rest := store.Place{Dir: t.TempDir()}
		must(t, move(t, folder(local), rest))
		wantStacks(t, openPlace(t, rest), want[:1])
	}
}
