package store_test

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/record"
	"reclaim/store"
	"reclaim/store/bucket"
	"reclaim/store/storetest"
	"reclaim/store/teamlog"
)

func TestTeamConformance(t *testing.T) { // S54
	t.Parallel()
	storetest.Run(t, func(t *testing.T) func() record.Store {
		team := newShared(t)
		return func() record.Store { return team.machine(t) }
	})
}

func TestTeamDoesNotRefuseFromAnOldCopy(t *testing.T) { // S54
	t.Parallel()
	team := newShared(t)
	first := lock(t, team.machine(t), "a")
	must(t, first.put("Role"))
	second, third := lock(t, team.machine(t), "b"), team.machine(t)
	wantClaimed(t, second.put("Role"), "a")
	must(t, first.drop("Role"), first.release(), second.put("Role"))
	wantClaimed(t, lock(t, third, "a").put("Role"), "b")
}

func TestTeamLockCheckSeesATakeover(t *testing.T) { // S33
	t.Parallel()
	team := newShared(t)
	old := lock(t, team.machine(t), "a")
	must(t, team.machine(t).ClearLock(ctx, old.Stack, old.RunID))
	must(t, old.Read(record.Latest(ctx), func(v record.View) error {
		_, found, err := v.Lock(old.Stack)
		if found {
			t.Error("the run still sees its lock")
		}
		return err
	}))
}

func TestTeamClaimsSurviveAnyOrderOfLogs(t *testing.T) { // S55
	t.Parallel()
	team := newShared(t)
	late, s := team.machine(t), team.machine(t)
	a, b := lock(t, s, "a"), lock(t, s, "b")
	must(t, a.put("Role"))
	between := team.machine(t)
	must(t, a.drop("Role"), b.put("Role"))
	for _, machine := range []*store.Store{late, between} {
		must(t, machine.SavePlan(ctx, b.Stack, "p", []byte("{}"))) // reads the new owner's log first
		wantStacks(t, machine, stacksOf(t, s))
	}
}

func TestTeamStaleRunLeavesANewerClaimAlone(t *testing.T) { // S55
	t.Parallel()
	team := newShared(t)
	old, other := lock(t, team.machine(t), "a"), team.machine(t)
	must(t, other.ClearLock(ctx, old.Stack, old.RunID), lock(t, other, "a").put("Role"))
	before, err := os.ReadFile(team.files(t, "claims/*")[0])
	must(t, err)
	wantError(t, old.put("Role"), record.ErrStale)
	if after, _ := os.ReadFile(team.files(t, "claims/*")[0]); !bytes.Equal(before, after) {
		t.Errorf("%s became %s", before, after)
	}
}

func TestTeamRoleLimitedToItsStackCannotCancelAClaim(t *testing.T) { // S55
	t.Parallel()
	team := newShared(t)
	var deny atomic.Bool
	limited := shared{team.Folder, func(write bool, key string) error {
		if write && deny.Load() && strings.HasPrefix(key, "log/a!") {
			return bucket.ErrDenied
		}
		return nil
	}}
	a := lock(t, limited.machine(t), "a")
	deny.Store(true)
	wantError(t, a.put("Role"), record.ErrWrite)
	wantClaimed(t, lock(t, limited.machine(t), "b").put("Role"), "a")
	must(t, lock(t, team.machine(t), "c").put("Role"))
}

func TestTeamSnapshotsSaveRequests(t *testing.T) {
	testtool.Long(t)
	t.Parallel()
	team := newShared(t)
	run := lock(t, team.machine(t), "a")
	must(t, run.put("Gone"))
	behind := team.machine(t)
	for i := range 40 {
		must(t, run.put(fmt.Sprint("R", i)), run.SavePlan(ctx, run.Stack, fmt.Sprint("p", i), []byte("{}")))
	}
	must(t, run.drop("Gone"), run.release())
	want := stacksOf(t, run.Store)
	must(t, run.Close())
	var requests atomic.Int32
	fresh := shared{team.Folder, func(bool, string) error { requests.Add(1); return nil }}.machine(t)
	if n := requests.Load(); n > 15 {
		t.Errorf("a new machine sent %d requests", n)
	}
	wantStacks(t, fresh, want)
	wantStacks(t, behind, want)
	must(t, os.Truncate(team.files(t, "snapshots/*")[0], 400))
	wantStacks(t, team.machine(t), want)
}

func TestTeamRefusesAnotherHistory(t *testing.T) { // S56
	t.Parallel()
	team := newShared(t)
	laptop := team.place(t)
	run := lock(t, openPlace(t, laptop), "a")
	must(t, run.put("A"), run.put("B"))
	entries := team.files(t, "log/*/*")

	team.setManifest(t, "another", schema)
	wantError(t, openError(laptop), teamlog.ErrDiverged)
	team.setManifest(t, "team", schema)
	must(t, openError(laptop), os.Remove(entries[2]), team.machine(t).SavePlan(ctx, run.Stack, "p", []byte("{}")))
	wantError(t, openError(laptop), teamlog.ErrDiverged)
	must(t, os.Truncate(entries[1], 250))
	wantError(t, openError(team.place(t)), teamlog.ErrCorrupt)
	must(t, os.Remove(entries[1]))
	wantError(t, openError(team.place(t)), teamlog.ErrDiverged)

	laptop.Team.Offline = true
	if saved := decoded(t, exported(t, openPlace(t, laptop))); len(saved.Stacks[0].Records) != 2 {
		t.Errorf("the copy lost records: %+v", saved)
	}
}

func TestTeamCopyIsOnlyACopy(t *testing.T) {
	t.Parallel()
	laptop := newShared(t).place(t)
	run := lock(t, openPlace(t, laptop), "a")
	must(t, run.put("A"))
	want := stacksOf(t, run.Store)
	wantError(t, locked{openStore(t, laptop.Dir, store.Options{}), run.Fence}.put("B"), record.ErrWrite)
	must(t, run.Close(), os.Truncate(dbFile(laptop.Dir), 100))
	wantStacks(t, openPlace(t, laptop), want)
}

func TestTeamLockShowsJobAndLastWrite(t *testing.T) {
	t.Setenv("RECLAIM_JOB_URL", "https://token@ci.example.com/jobs/7")
	team, long := newShared(t), time.Now().Add(-time.Hour)
	waiting := team.place(t)
	waiting.Team.Heartbeat = 20 * time.Millisecond
	dead, alive := lock(t, team.machine(t), "dead"), lock(t, openPlace(t, waiting), "alive")
	for _, entry := range team.files(t, "log/*/*") {
		must(t, os.Chtimes(entry, long, long))
	}
	must(t, team.machine(t).SavePlan(ctx, dead.Stack, "p", []byte("{}"))) // somebody else's write is no sign of life
	for len(team.files(t, "alive/*!")) == 0 {
		time.Sleep(time.Millisecond)
	}
	s := team.machine(t)
	d, a := time.Since(s.LastWrite(dead.Stack)), time.Since(s.LastWrite(alive.Stack))
	if d.Round(time.Hour) != time.Hour || a.Round(time.Hour) != 0 {
		t.Errorf("the dead run wrote %s ago, the waiting one %s ago", d, a)
	}
	if job := stacksOf(t, s)[0].Lock.Owner.Job; job != "https://ci.example.com/jobs/7" {
		t.Errorf("job %q", job)
	}
}

// A UI opens the store for writing, and stays open during the upgrade.
func TestTeamIsOnlyReadUntilItsUpgrade(t *testing.T) {
	t.Parallel()
	team := newShared(t)
	want := stacksOf(t, destroyed(t, team)) // A dormant stack without a snapshot, which a writer would save.
	team.setManifest(t, "team", schema-1)
	laptop := team.place(t)
	laptop.Team.Background = true
	before := team.files(t, "*/*/*")

	ui := openPlace(t, laptop)
	must(t, ui.Refresh(ctx))
	wantStacks(t, ui, want)
	wantError(t, ui.SavePlan(ctx, stack, "p", nil), record.ErrReadOnly)
	wantError(t, tryLock(ui, "a"), record.ErrOlder)
	wantError(t, ui.CheckUpgraded(ctx), record.ErrOlder)
	must(t, ui.Close())
	if entries, snapshots := team.files(t, "*/*/*"), team.files(t, "snapshots/*"); len(entries) != len(before) || len(snapshots) > 0 {
		t.Errorf("the bucket had %q, and now has %q and %q", before, entries, snapshots)
	}

	ui = openPlace(t, laptop)
	wantError(t, tryLock(ui, "a"), record.ErrOlder)
	_, err := store.Upgrade(ctx, team.place(t), false, t.Logf)
	must(t, err, ui.CheckUpgraded(ctx), tryLock(ui, "a"))
}

func TestTeamIsUpgradedOnlyOnRequest(t *testing.T) {
	t.Parallel()
	team := newShared(t)
	laptop := team.place(t)
	run := lock(t, openPlace(t, laptop), "a")
	team.setManifest(t, "team", 1)
	wantError(t, openError(laptop), record.ErrOlder)
	if _, err := store.Upgrade(ctx, laptop, false, t.Logf); !errors.As(err, new(*record.LockedError)) {
		t.Errorf("with a locked stack: %v", err)
	}
	must(t, run.release())
	for _, want := range []bool{true, false} {
		if upgraded, err := store.Upgrade(ctx, laptop, false, t.Logf); err != nil || upgraded != want {
			t.Errorf("upgraded %v, want %v: %v", upgraded, want, err)
		}
	}
	team.setManifest(t, "team", 99)
	wantError(t, openError(laptop), record.ErrNewer)
	if openStore(t, laptop.Dir, store.Options{Team: laptop.Team, ReadOnly: true}).Copy().Problem == "" {
		t.Error("a reader is not told that its copy is old")
	}
}
