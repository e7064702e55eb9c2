package store_test

import (
	"errors"
	"fmt"
	"os"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"reclaim/engine/record"
	"reclaim/store"
	"reclaim/store/bucket"
	"reclaim/store/teamlog"
)

func tryLock(s *store.Store, name string) error {
	_, err := s.Acquire(ctx, record.Hold{Stack: named(name), Execution: "x2"})
	return err
}

func readNothing(record.View) error { return nil }

func (s shared) wantEntries(t *testing.T, want int) {
	t.Helper()
	if got := len(s.files(t, "log/*/*")); got != want {
		t.Errorf("the logs have %d entries, want %d", got, want)
	}
}

// beforeAppend returns the store with a hook that runs once, before entry n of a log is written.
func (s shared) beforeAppend(n int, hook func()) shared {
	hook = sync.OnceFunc(hook)
	return shared{s.Folder, func(write bool, key string) error {
		if write && strings.HasSuffix(key, fmt.Sprintf("/%016x", n)) {
			hook()
		}
		return nil
	}}
}

// A lifecycle rule deletes the oldest entries first.
func TestTeamExpiredLogIsNotAnEmptyStack(t *testing.T) { // S56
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
	team := newShared(t)
	laptop := deployed(t, team.machine(t), "a")
	must(t, lock(t, team.machine(t), "a").put("Role"), os.Remove(team.files(t, "log/*/*")[4]))
	wantError(t, tryLock(laptop, "a"), teamlog.ErrDiverged)
	team.wantEntries(t, 5)
}

func TestTeamOpenProcessNoticesARollback(t *testing.T) { // S56
	team := newShared(t)
	ui := deployed(t, team.machine(t), "a")
	must(t, os.Remove(team.files(t, "log/*/*")[3]))
	wantError(t, tryLock(ui, "a"), teamlog.ErrDiverged)
	team.wantEntries(t, 3)
}

// One entry in a newer format would lock out everyone who has not updated.
func TestTeamOpenProcessWritesOnlyTheStoresFormat(t *testing.T) {
	team := newShared(t)
	ui := team.machine(t)
	for schema, want := range map[int]error{1: record.ErrOlder, 99: record.ErrNewer} {
		team.setManifest(t, "team", schema)
		wantError(t, tryLock(ui, "a"), want)
		wantError(t, ui.SavePlan(ctx, stack, "p", nil), want)
	}
	team.wantEntries(t, 0)
}

func TestTeamWriteThatRacesAMoveIsRefused(t *testing.T) { // S57
	for _, write := range []func(*store.Store) error{
		func(s *store.Store) error { return tryLock(s, "a") },
		func(s *store.Store) error { return s.AddEvidence(ctx, record.Evidence{Stack: stack}) },
	} {
		team := newShared(t)
		var moveErr error
		s := team.beforeAppend(1, func() { moveErr = move(t, team.place(t), store.Place{Dir: t.TempDir()}) }).machine(t)
		wantError(t, write(s), record.ErrMoved)
		if must(t, moveErr); decoded(t, exported(t, s)).Stacks[0].Hold != nil {
			t.Error("the refused run left its lock")
		}
	}
}

func TestTeamUnmountedFolderTakesNoWrites(t *testing.T) { // S54
	team := newShared(t)
	run, root := lock(t, team.machine(t), "a"), string(team.Folder)
	must(t, os.Rename(root, root+".away"), os.Mkdir(root, 0o700))
	wantError(t, run.Read(record.Latest(ctx), readNothing), bucket.ErrRejected)
	wantError(t, run.put("Role"), record.ErrWrite)
	must(t, os.Remove(root), os.Rename(root+".away", root), run.put("Role"))
}

// Otherwise the user is advised to forget a record that the team still has.
func TestTeamCopyWithADamagedRecordIsDownloadedAgain(t *testing.T) {
	laptop := newShared(t).place(t)
	s := deployed(t, at(t, laptop), "a")
	want := stacksOf(t, s)
	must(t, s.Close())
	tamper(t, laptop.Dir, flip("records", 40))
	wantStacks(t, at(t, laptop), want)
}

func TestTeamCommitCountsWhenTheCopyCannotBeWritten(t *testing.T) { // S54
	team, dir := newShared(t), t.TempDir()
	var blocker *os.File
	place := team.beforeAppend(2, func() {
		blocker, _ = os.Open(dbFile(dir))
		syscall.Flock(int(blocker.Fd()), syscall.LOCK_EX)
	}).place(t)
	run := lock(t, opened(t, dir, store.Options{Team: place.Team, LockWait: time.Millisecond}), "a")
	must(t, run.release(), syscall.Flock(int(blocker.Fd()), syscall.LOCK_UN), blocker.Close())
	unlocked := func(v record.View) error {
		if _, found, err := v.Hold(run.Stack); !found {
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
	team := newShared(t)
	var beats atomic.Int32
	place := shared{team.Folder, func(write bool, key string) error {
		if write && strings.HasPrefix(key, "alive/") {
			beats.Add(1)
		}
		return nil
	}}.place(t)
	place.Team.Heartbeat = time.Millisecond
	old := lock(t, at(t, place), "a")
	must(t, team.machine(t).ClearHold(ctx, old.Stack, old.Execution))
	for beats.Store(0); decoded(t, exported(t, old.Store)).Stacks[0].Hold != nil; time.Sleep(time.Millisecond) {
		if beats.Load() > 5 {
			t.Fatal("it keeps beating")
		}
	}
}

func TestTeamRefreshDuringARunSeesOtherStacks(t *testing.T) {
	team := newShared(t)
	ui := lock(t, team.machine(t), "a")
	wantStacks(t, ui.Store, stacksOf(t, deployed(t, team.machine(t), "b")))
}

func TestJobLogThatIsCutOffYieldsItsWholeEvidence(t *testing.T) { // S36
	team := newShared(t)
	log := "+ reclaim deploy 2>&1 | tee >(grep RECLAIM-EVIDENCE: >saved)\n"
	runner := opened(t, t.TempDir(), store.Options{Team: team.place(t).Team, Log: func(f string, a ...any) { log += fmt.Sprintf(f+"\n", a...) }})
	_, err := runner.Emergency(evidence("A", "B"))
	must(t, err)
	s := team.machine(t)
	if _, err := s.ImportLog(ctx, strings.NewReader(log[:len(log)-20])); err == nil {
		t.Error("the line that is cut off is not reported")
	}
	if got := stacksOf(t, s); len(got) != 1 || len(got[0].Evidence) != 1 {
		t.Errorf("stored %+v, want the evidence of A", got)
	}
	_, err = s.ImportLog(ctx, strings.NewReader(log))
	must(t, err)
}
