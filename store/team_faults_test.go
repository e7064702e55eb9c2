package store_test

import (
	"errors"
	"fmt"
	"os"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"reclaim/engine/model/record"
	"reclaim/store"
	"reclaim/store/bucket"
	"reclaim/store/teamlog"
)

// A lifecycle rule deletes the oldest entries first.
func TestTeamExpiredLogIsNotAnEmptyStack(t *testing.T) { // S56
	t.Parallel()
	team := newShared(t)
	run := lock(t, team.machine(t), "a")
	for i := range 10 {
		must(t, run.put(fmt.Sprint("R", i)))
	}
	for _, entry := range team.files(t, "log/*/*")[:10] {
		must(t, os.Remove(entry))
	}
	wantError(t, openError(team.place(t)), teamlog.ErrDiverged)

	last := team.files(t, "log/*/*")[0]
	must(t, os.Rename(last, last+".UNFINISHED"), openError(team.place(t))) // a kill during the first write leaves this
}

func TestTeamDoesNotWriteIntoAGap(t *testing.T) { // S56
	t.Parallel()
	team := newShared(t)
	laptop := deployed(t, team.machine(t), "a")
	must(t, lock(t, team.machine(t), "a").put("Role"), os.Remove(team.files(t, "log/*/*")[4]))
	wantError(t, tryLock(laptop, "a"), teamlog.ErrDiverged)
	team.wantEntries(t, 5)
}

func TestTeamOpenProcessNoticesARollback(t *testing.T) { // S56
	t.Parallel()
	team := newShared(t)
	ui := deployed(t, team.machine(t), "a")
	must(t, os.Remove(team.files(t, "log/*/*")[3]))
	wantError(t, tryLock(ui, "a"), teamlog.ErrDiverged)
	team.wantEntries(t, 3)
}

// One entry in a newer format would lock out everyone who has not updated.
func TestTeamOpenProcessWritesOnlyTheStoresFormat(t *testing.T) {
	t.Parallel()
	team := newShared(t)
	ui := team.machine(t)
	for schema, want := range map[int]error{schema - 1: record.ErrOlder, 99: record.ErrNewer} {
		team.setManifest(t, "team", schema)
		wantError(t, tryLock(ui, "a"), want)
		wantError(t, ui.SavePlan(ctx, stack, "p", nil), want)
	}
	team.wantEntries(t, 0)
}

func TestTeamWriteThatRacesAMoveIsRefused(t *testing.T) { // S57
	t.Parallel()
	for _, write := range []func(*store.Store) error{
		func(s *store.Store) error { return tryLock(s, "a") },
		func(s *store.Store) error { return s.AddEvidence(ctx, record.Evidence{Stack: stack}) },
	} {
		team := newShared(t)
		var moveErr error
		s := team.beforeAppend(1, func() { moveErr = move(t, team.place(t), store.Place{Dir: t.TempDir()}) }).machine(t)
		wantError(t, write(s), record.ErrMoved)
		if must(t, moveErr); decoded(t, exported(t, s)).Stacks[0].Lock != nil {
			t.Error("the refused run left its lock")
		}
	}
}

func TestTeamUnmountedFolderTakesNoWrites(t *testing.T) { // S54
	t.Parallel()
	team := newShared(t)
	run, root := lock(t, team.machine(t), "a"), string(team.Folder)
	must(t, os.Rename(root, root+".away"), os.Mkdir(root, 0o700))
	wantError(t, run.Read(record.Latest(ctx), readNothing), bucket.ErrRejected)
	wantError(t, run.put("Role"), record.ErrWrite)
	must(t, os.Remove(root), os.Rename(root+".away", root), run.put("Role"))
}

// Otherwise the user is advised to forget a record that the team still has.
func TestTeamCopyWithADamagedRecordIsDownloadedAgain(t *testing.T) {
	t.Parallel()
	laptop := newShared(t).place(t)
	s := deployed(t, openPlace(t, laptop), "a")
	want := stacksOf(t, s)
	must(t, s.Close())
	tamper(t, laptop.Dir, flip("records", 40))
	wantStacks(t, openPlace(t, laptop), want)
}

func TestTeamCommitCountsWhenTheCopyCannotBeWritten(t *testing.T) { // S54
	t.Parallel()
	team, dir := newShared(t), t.TempDir()
	var blocker *os.File
	place := team.beforeAppend(2, func() {
		blocker, _ = os.Open(dbFile(dir))
		if err := syscall.Flock(int(blocker.Fd()), syscall.LOCK_EX); err != nil {
			t.Error(err)
		}
	}).place(t)
	run := lock(t, openStore(t, dir, store.Options{Team: place.Team, LockWait: time.Millisecond}), "a")
	must(t, run.release(), syscall.Flock(int(blocker.Fd()), syscall.LOCK_UN), blocker.Close())
	unlocked := func(v record.View) error {
		if _, found, err := v.Lock(run.Stack); !found {
			return err
		}
		return errors.New("the process does not see its own commit")
	}
	must(t, run.Read(ctx, unlocked))
	must(t, os.WriteFile(string(team.Folder)+"/store.json", nil, 0o600))
	must(t, run.Read(ctx, unlocked)) // the copy has caught up, so reads need no bucket
}

// Its heartbeats would overwrite those of the new run, which would then look dead.
func TestTeamRunStopsItsHeartbeatAfterATakeover(t *testing.T) {
	t.Parallel()
	team := newShared(t)
	var beats atomic.Int32
	place := shared{team.Folder, func(write bool, key string) error {
		if write && strings.HasPrefix(key, "alive/") {
			beats.Add(1)
		}
		return nil
	}}.place(t)
	place.Team.Heartbeat = time.Millisecond
	old := lock(t, openPlace(t, place), "a")
	must(t, team.machine(t).ClearLock(ctx, old.Stack, old.RunID))
	for beats.Store(0); decoded(t, exported(t, old.Store)).Stacks[0].Lock != nil; time.Sleep(time.Millisecond) {
		if beats.Load() > 5 {
			t.Fatal("it keeps beating")
		}
	}
}

func TestTeamRefreshDuringARunSeesOtherStacks(t *testing.T) {
	t.Parallel()
	team := newShared(t)
	ui := lock(t, team.machine(t), "a")
	wantStacks(t, ui.Store, stacksOf(t, deployed(t, team.machine(t), "b")))
}

func TestTeamRunCanReadTheLatestOfOtherStacks(t *testing.T) { // S62
	t.Parallel()
	team := newShared(t)
	run := lock(t, team.machine(t), "a")
	deployed(t, team.machine(t), "b")
	must(t, run.Store.Read(record.LatestOfAll(ctx), func(v record.View) error {
		stacks, err := v.Stacks()
		if len(stacks) != 2 {
			t.Errorf("it sees %v", stacks)
		}
		return err
	}))
}

func TestTeamCanReadTheLatestOfOneStackWithoutRefreshingOthers(t *testing.T) { // S17
	t.Parallel()
	team := newShared(t)
	reader := lock(t, team.machine(t), "own")
	wanted, other := lock(t, team.machine(t), "a"), lock(t, team.machine(t), "b")
	must(t, wanted.put("Role"), other.put("Queue"))
	must(t, reader.Store.Read(record.LatestOf(ctx, wanted.Stack), func(v record.View) error {
		ofWanted, wantedErr := record.UsableRecords(v, wanted.Stack)
		ofOther, otherErr := record.UsableRecords(v, other.Stack)
		if len(ofWanted) != 1 || len(ofOther) != 0 {
			t.Errorf("it sees %d records of the wanted stack, and %d of the other", len(ofWanted), len(ofOther))
		}
		return errors.Join(wantedErr, otherErr)
	}))
}
