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
