package store_test

import (
	"os"
	"strings"
	"sync/atomic"
	"testing"

	"reclaim/store"
)

// destroyed returns an open machine that has deployed and destroyed the stack "preview".
func destroyed(t *testing.T, team shared) *store.Store {
	t.Helper()
	run := lock(t, team.machine(t), "preview")
	must(t, run.put("Queue"), run.drop("Queue"), run.release())
	return run.Store
}

func TestTeamDestroyedStackCostsThreeRequests(t *testing.T) {
	t.Parallel()
	team := newShared(t)
	writer := destroyed(t, team)
	want := stacksOf(t, writer)
	wantThreeRequests := func() {
		t.Helper()
		var requests atomic.Int32
		runner := shared{team.Folder, func(_ bool, key string) error {
			if strings.Contains(key, "preview") {
				requests.Add(1)
			}
			return nil
		}}.machine(t)
		must(t, runner.Close())
		if n := requests.Load(); n != 3 {
			t.Fatalf("a new runner sent %d requests", n)
		}
		wantStacks(t, team.machine(t), want)
	}
	must(t, writer.Close())
	wantThreeRequests()

	// Earlier releases saved no such snapshot. The first new runner that may write adds it.
	must(t, os.Remove(team.files(t, "snapshots/*")[0]))
	reader := team.place(t)
	must(t, openStore(t, reader.Dir, store.Options{Team: reader.Team, ReadOnly: true}).Close())
	if saved := team.files(t, "snapshots/*"); len(saved) > 0 {
		t.Errorf("a reader saved %q", saved)
	}
	must(t, team.machine(t).Close())
	wantThreeRequests()

	redeployed := stacksOf(t, deployed(t, team.machine(t), "preview"))
	wantStacks(t, team.machine(t), redeployed)
}

func TestTeamSavesNoSnapshotBeyondItsLog(t *testing.T) { // S56
	t.Parallel()
	team := newShared(t)
	writer := destroyed(t, team)
	entries := team.files(t, "log/*/*")
	must(t, os.Remove(entries[len(entries)-1]), writer.Close())
	must(t, openError(team.place(t)))
}
