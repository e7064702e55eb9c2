package scenarios

import (
	"slices"
	"testing"
	"time"

	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/record"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

func scaledTo(count string) string { return service("v1", "Count: 2", "Count: "+count) }

// leaveScaling kills a deploy while its update to three tasks runs. A read already shows that count.
func (w *requestWorld) leaveScaling() {
	w.Helper()
	w.deploy(scaledTo("2"), deploy.ExitDone)
	w.failNext("UpdateResource", hang)
	w.killAfter = "GetResourceRequestStatus"
	w.deploy(scaledTo("3"), killed)
}

func (w *requestWorld) wantOpenUpdate() {
	w.Helper()
	if !slices.ContainsFunc(w.records(), func(r record.Record) bool { return r.InFlight.Accepted() }) {
		w.Error("no record has the running update")
	}
}

func TestARetryFailsAtItsTimeoutWhileTheEarlierUpdateRuns(t *testing.T) {
	inRequestWorld(t, func(w *requestWorld) {
		w.leaveScaling()
		w.timeout = 2 * time.Minute
		w.wantSays(w.deploy(scaledTo("3"), deploy.ExitError).reasons(), words.RunStillRunning)
		w.wantSent("UpdateResource", 1)
		w.wantSent("CancelResourceRequest", 0)
		w.wantOpenUpdate()
	})
}

func TestARetryFailsIfItCannotFollowTheEarlierUpdate(t *testing.T) {
	inRequestWorld(t, func(w *requestWorld) {
		w.leaveScaling()
		w.Cloud.AddFault(awssim.Fault{Operation: "GetResourceRequestStatus", Kind: awssim.Denied, Skip: 2})
		w.wantSays(w.deploy(scaledTo("3"), deploy.ExitError).reasons(), words.OutcomeUnreadable)
		w.wantSent("UpdateResource", 1)
		w.wantOpenUpdate()
	})
}

func TestNoWaitLeavesAnEarlierUpdateRunningOnlyIfNothingIsSent(t *testing.T) {
	inRequestWorld(t, func(w *requestWorld) {
		w.leaveScaling()
		w.noWait = true
		w.wantSays(w.deploy(scaledTo("3"), deploy.ExitDone).reasons(), words.NotAwaited)
		w.wantOpenUpdate()
		w.wantSent("CancelResourceRequest", 0)

		w.deploy(scaledTo("4"), deploy.ExitDone)
		w.wantSent("CancelResourceRequest", 1)
		w.wantSent("UpdateResource", 2)
	})
}

func TestNoWaitStillAwaitsTheRunningRetryOfAFailedUpdate(t *testing.T) {
	testtool.Long(t)
	inRequestWorld(t, func(w *requestWorld) {
		w.failUpdate(external("DesiredCount: 2"), external("DesiredCount: 3"))
		w.failNext("UpdateResource", 5*time.Minute)
		w.killAfter = "GetResourceRequestStatus"
		w.deploy(external("DesiredCount: 4"), killed)
		w.noWait = true
		w.wantSays(w.deploy(external("DesiredCount: 4"), deploy.ExitBlocked).warnings, words.UpdateFailed)
	})
}
