package stackinfo

import (
	"testing"
	"time"

	"reclaim/engine/deploy"
	"reclaim/engine/model/record"
)

func TestADeployWithBlockedDeletesIsLiveAndEndsAnInterruption(t *testing.T) {
	ended := time.Unix(1, 0)
	runs := []record.Execution{
		{ID: "bad", Verb: record.VerbDeploy, Plan: "a", Ended: ended},
		{ID: "killed", Verb: record.VerbDeploy, Plan: "b"},
		{ID: "revert", Verb: record.VerbDeploy, Plan: "c", Ended: ended, Exit: deploy.ExitBlocked, DeletesBlocked: true},
	}
	var s Status
	s.addLive(runs)
	if s.Live.ID != "revert" || s.LiveIsMixed {
		t.Errorf("%s is live, mixed: %t", s.Live.ID, s.LiveIsMixed)
	}
	if open := record.OpenRuns(runs); len(open) != 1 || s.needsRecoveryScreen(open[0]) {
		t.Errorf("these runs are open: %v", open)
	}
}

func TestOnlyADeployThatWasKilledInItsCleanUpIsLive(t *testing.T) {
	good := record.Execution{ID: "good", Verb: record.VerbDeploy, Plan: "a", Ended: time.Unix(1, 0)}
	for name, c := range map[string]struct {
		killed  record.Execution
		live    string
		isMixed bool
	}{
		"in its clean-up": {record.Execution{Verb: record.VerbDeploy, CleanUpLeft: true}, "killed", false},
		"in an update":    {record.Execution{Verb: record.VerbDeploy}, "good", true},
		"a rollback":      {record.Execution{Verb: record.VerbRollback, Basis: record.Basis{AsOf: "older"}}, "good", true},
	} {
		c.killed.ID = "killed"
		c.killed.Plan = "b"
		var s Status
		s.addLive([]record.Execution{good, c.killed})
		if s.Live.ID != c.live || s.LiveIsMixed != c.isMixed {
			t.Errorf("%s: %s is live, mixed: %t", name, s.Live.ID, s.LiveIsMixed)
		}
	}
}
