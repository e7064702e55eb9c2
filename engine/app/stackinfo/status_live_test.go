package stackinfo

import (
	"testing"
	"time"

	"reclaim/engine/deploy"
	"reclaim/engine/model/record"
	"reclaim/engine/release"
)

// liveStatus returns a status that says only what is live after some runs.
func liveStatus(t *testing.T, runs []record.Run) Status {
	t.Helper()
	running, err := release.ReadRunning(shopView{runs: runs}, shop)
	if err != nil {
		t.Fatal(err)
	}
	s := Status{Running: running[shop]}
	s.addLive(runs)
	return s
}

func TestADeployWithBlockedDeletesIsLiveAndEndsAnInterruption(t *testing.T) {
	ended := time.Unix(1, 0)
	runs := []record.Run{
		{ID: "bad", Verb: record.VerbDeploy, Plan: "a", Ended: ended},
		{ID: "killed", Verb: record.VerbDeploy, Plan: "b"},
		{ID: "revert", Verb: record.VerbDeploy, Plan: "c", Ended: ended, Exit: deploy.ExitBlocked, DeletesBlocked: true},
	}
	s := liveStatus(t, runs)
	if s.Live.ID != "revert" || s.Running.IsMixed {
		t.Errorf("%s is live, mixed: %t", s.Live.ID, s.Running.IsMixed)
	}
	if open := record.OpenRuns(runs); len(open) != 1 || s.needsRecoveryScreen(open[0]) {
		t.Errorf("these runs are open: %v", open)
	}
}

func TestAStackIsMixedAfterARollbackThatKeptAHotfix(t *testing.T) {
	s := liveStatus(t, []record.Run{
		{ID: "good", Verb: record.VerbDeploy, Plan: "a", Ended: time.Unix(1, 0)},
		{ID: "bad", Verb: record.VerbDeploy, Plan: "b", Ended: time.Unix(2, 0)},
		{ID: "hotfix", Verb: record.VerbDeploy, Plan: "c", Ended: time.Unix(3, 0), Only: []string{"Cart"}},
		{ID: "back", Verb: record.VerbRollback, Plan: "d", Ended: time.Unix(4, 0), Of: "bad",
			Basis: record.Basis{AsOf: "good", Overlays: map[string]string{"Cart": "hotfix"}}},
	})
	if s.Running.Deploy.ID != "good" || !s.Running.IsMixed {
		t.Errorf("%s runs, mixed: %t", s.Running.Deploy.ID, s.Running.IsMixed)
	}
}

func TestOnlyADeployThatWasKilledInItsCleanUpIsLive(t *testing.T) {
	good := record.Run{ID: "good", Verb: record.VerbDeploy, Plan: "a", Ended: time.Unix(1, 0)}
	for name, c := range map[string]struct {
		killed  record.Run
		live    string
		isMixed bool
	}{
		"in its clean-up": {record.Run{Verb: record.VerbDeploy, CleanUpLeft: true}, "killed", false},
		"in an update":    {record.Run{Verb: record.VerbDeploy}, "good", true},
		"a rollback":      {record.Run{Verb: record.VerbRollback, Basis: record.Basis{AsOf: "older"}}, "good", true},
	} {
		c.killed.ID = "killed"
		c.killed.Plan = "b"
		s := liveStatus(t, []record.Run{good, c.killed})
		if s.Live.ID != c.live || s.Running.IsMixed != c.isMixed {
			t.Errorf("%s: %s is live, mixed: %t", name, s.Live.ID, s.Running.IsMixed)
		}
	}
}
