package scenarios

import (
	"strings"
	"testing"
	"time"

	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

const timeout = 10 * time.Minute

func withoutService() string {
	rest, _, _ := strings.Cut(service("v1"), "  Web:")
	return rest
}

func TestACreateWaitsOnceAndAnUnchangedRerunCancelsNothing(t *testing.T) {
	testtool.Long(t)
	inRequestWorld(t, func(w *requestWorld) {
		w.timeout = timeout
		w.failNext("CreateResource", hang)
		for range 2 {
			began := time.Now()
			r := w.deploy(service("v1"), deploy.ExitUncertain, asWorkflow)
			if took := time.Since(began); took < timeout || took > timeout+2*time.Minute || r.Rollback != nil {
				w.Errorf("the deploy took %s, and its rollback is %v", took, r.Rollback)
			}
		}
		w.wantSent("CancelResourceRequest", 0)
	})
}

func TestAHangingCreateIsCancelled(t *testing.T) {
	testtool.Long(t)
	for name, c := range map[string]struct {
		next     func(w *requestWorld, run string) report
		services int
	}{
		"deploy":   {func(w *requestWorld, _ string) report { return w.deploy(service("v2"), deploy.ExitDone) }, 1},
		"rollback": {func(w *requestWorld, run string) report { return w.rollBack(run, deploy.ExitDone) }, 0},
		"destroy":  {func(w *requestWorld, _ string) report { return w.destroy() }, 0},
	} {
		for after, exit := range map[string]int{"a timeout": deploy.ExitUncertain, "--no-wait": deploy.ExitDone} {
			t.Run(name+" after "+after, func(t *testing.T) {
				inRequestWorld(t, func(w *requestWorld) {
					w.deploy(withoutService(), deploy.ExitDone)
					w.timeout = timeout
					w.noWait = exit == deploy.ExitDone
					w.failNext("CreateResource", hang)
					hanging := w.deploy(service("v1"), exit)
					w.noWait = false
					w.wantSays(c.next(w, hanging.RunID).planned(), words.CancelsCreate)
					w.wantSent("CancelResourceRequest", 1)
					w.wantObjects(serviceType, c.services)
				})
			})
		}
	}
}

// leaveDeleting removes the service, and kills that deploy after an operation.
func (w *requestWorld) leaveDeleting(kind awssim.FaultKind, killAfter string) {
	w.Helper()
	w.deploy(service("v1"), deploy.ExitDone)
	w.Cloud.AddFault(awssim.Fault{Operation: "DeleteResource", Target: serviceType, Kind: kind, Delay: 20 * time.Minute})
	w.killAfter = killAfter
	w.deploy(withoutService(), killed)
}

func TestARevertWaitsForAnAcceptedDelete(t *testing.T) {
	inRequestWorld(t, func(w *requestWorld) {
		w.leaveDeleting(awssim.Slow, "GetResourceRequestStatus")
		w.Cloud.AddFault(awssim.Fault{Operation: "GetResourceRequestStatus", Kind: awssim.Denied})
		w.wantSays(w.deploy(service("v1"), deploy.ExitError).reasons(), words.OutcomeUnreadable)
		w.wantSays(w.deploy(service("v1"), deploy.ExitDone).planned(), words.AwaitsDelete)
		time.Sleep(time.Hour)
		w.wantObjects(serviceType, 1)
		w.wantSent("CancelResourceRequest", 0)
		w.wantNoChanges(service("v1"))
	})
}

func TestARevertCreatesWhatAnEarlierRunHasDeleted(t *testing.T) {
	inRequestWorld(t, func(w *requestWorld) {
		w.leaveDeleting(awssim.Slow, "GetResourceRequestStatus")
		time.Sleep(time.Hour)
		w.wantSays(w.deploy(service("v1"), deploy.ExitDone).planned(), words.DeletedByEarlierRun)
		w.wantServes("v1")
	})
}

func TestARepeatedRemovalSendsNoSecondDelete(t *testing.T) {
	testtool.Long(t)
	inRequestWorld(t, func(w *requestWorld) {
		w.leaveDeleting(awssim.Slow, "GetResourceRequestStatus")
		w.deploy(withoutService(), deploy.ExitDone)
		w.wantSent("DeleteResource", 1)
		w.wantObjects(serviceType, 0)
	})
}

func TestARevertKeepsWhatADeleteHasNotRemoved(t *testing.T) {
	testtool.Long(t)
	for name, c := range map[string]struct {
		killAfter string
		pause     time.Duration
		warning   words.Code
	}{
		"the delete has failed":   {"GetResourceRequestStatus", 0, words.EarlierDeleteFailed},
		"the token has expired":   {"GetResourceRequestStatus", 8 * 24 * time.Hour, words.DeleteOutcomeUnknown},
		"the token is not stored": {"DeleteResource", time.Hour, words.DeleteOutcomeUnknown},
	} {
		t.Run(name, func(t *testing.T) {
			inRequestWorld(t, func(w *requestWorld) {
				w.leaveDeleting(awssim.HandlerFails, c.killAfter)
				time.Sleep(c.pause)
				w.wantSays(w.deploy(service("v1"), deploy.ExitDone).warnings, c.warning)
				w.wantSent("UpdateResource", 0)
				w.wantNoChanges(service("v1"))
			})
		})
	}
}
