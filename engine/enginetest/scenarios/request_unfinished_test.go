package scenarios

import (
	"testing"
	"time"

	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/verdict"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

const hang = 3 * time.Hour

// leaveHanging deploys v1, and kills the deploy of v2 while its update hangs. It returns the ID of the killed run.
func (w *requestWorld) leaveHanging() string {
	w.Helper()
	w.deploy(service("v1"), deploy.ExitDone)
	w.failNext("UpdateResource", hang)
	w.killAfter = "GetResourceRequestStatus"
	return w.deploy(service("v2"), killed).RunID
}

func TestAHangingUpdateIsCancelled(t *testing.T) {
	for name, next := range map[string]func(w *requestWorld, run string) report{
		"deploy":   func(w *requestWorld, _ string) report { return w.deploy(service("v3"), deploy.ExitDone) },
		"rollback": func(w *requestWorld, run string) report { return w.rollBack(run, deploy.ExitDone) },
		"destroy":  func(w *requestWorld, _ string) report { return w.destroy() },
	} {
		t.Run(name, func(t *testing.T) {
			inRequestWorld(t, func(w *requestWorld) {
				run := w.leaveHanging()
				began := time.Now()
				w.wantSays(next(w, run).planned(), words.CancelsUpdate)
				w.wantSent("CancelResourceRequest", 1)
				if took := time.Since(began); took >= 2*time.Minute { // One minute is the pause after each command.
					w.Errorf("the command took %s", took)
				}
			})
		})
	}
}

func TestARefusedCancelMeansAWait(t *testing.T) {
	testtool.Long(t)
	inRequestWorld(t, func(w *requestWorld) {
		w.leaveHanging()
		w.Cloud.AddFault(awssim.Fault{Operation: "CancelResourceRequest", Kind: awssim.Denied})
		w.wantSays(w.deploy(service("v3"), deploy.ExitDone).warnings, words.CancelRefused, words.UpdateFailed)
		w.wantServes("v3")
	})
}

func TestAnUnreadableOutcomeKeepsTheRequest(t *testing.T) {
	inRequestWorld(t, func(w *requestWorld) {
		w.leaveHanging()
		time.Sleep(hang)
		w.Cloud.AddFault(awssim.Fault{Operation: "GetResourceRequestStatus", Kind: awssim.Denied})
		w.wantSays(w.deploy(service("v2"), deploy.ExitError).reasons(), words.OutcomeUnreadable)
		w.wantObjects(taskType, 2)
		w.wantText(w.deploy(service("v2"), deploy.ExitDone).warnings, breaker)
	})
}

func TestAnUnknownOutcomeKeepsTheLastWorkingRelease(t *testing.T) {
	testtool.Long(t)
	for name, c := range map[string]struct{ operation, killAfter, template, kept string }{
		"the update's token is not stored": {"UpdateResource", "UpdateResource", service("v2"), taskType},
		"the update's token has expired":   {"UpdateResource", "GetResourceRequestStatus", service("v2"), taskType},
		"the create's token is not stored": {"CreateResource", "CreateResource", service("v1", "ServiceName: web", "ServiceName: shop"), serviceType},
	} {
		t.Run(name, func(t *testing.T) {
			inRequestWorld(t, func(w *requestWorld) {
				w.deploy(service("v1"), deploy.ExitDone)
				w.failNext(c.operation, 0)
				w.killAfter = c.killAfter
				w.deploy(c.template, killed)
				time.Sleep(8 * 24 * time.Hour)
				w.failNext("UpdateResource", 0)
				w.deploy(c.template, deploy.ExitError)
				w.wantObjects(c.kept, 2)
				w.deploy(c.template, deploy.ExitDone)
				w.wantObjects(c.kept, 1)
			})
		})
	}
}

func TestAnUnknownOutcomeOtherwiseWarnsOnce(t *testing.T) {
	inRequestWorld(t, func(w *requestWorld) {
		scaled := service("v1", "Count: 2", "Count: 3")
		w.deploy(service("v1"), deploy.ExitDone)
		w.killAfter = "UpdateResource"
		w.deploy(scaled, killed)
		w.wantSays(w.deploy(scaled, deploy.ExitDone).reasons(), words.OutcomeUnknown)
		w.wantSent("UpdateResource", 1)
		w.wantNoChanges(scaled)
	})
}

func domain(size string) string {
	return `Resources:
  Search:
    Type: AWS::OpenSearchService::Domain
    Properties: {DomainName: search, EngineVersion: OpenSearch_2.19, EBSOptions: {EBSEnabled: true, VolumeSize: ` + size + "}}\n"
}

func TestAnUnawaitedChangeIsCheckedLater(t *testing.T) {
	testtool.Long(t)
	for kind, exit := range map[awssim.FaultKind]int{awssim.Slow: deploy.ExitDone, awssim.NotStabilized: deploy.ExitBlocked} {
		t.Run(string(kind), func(t *testing.T) {
			inRequestWorld(t, func(w *requestWorld) {
				w.deploy(domain("10"), deploy.ExitDone)
				w.Cloud.AddFault(awssim.Fault{Operation: "UpdateDomainConfig", Kind: kind, Delay: 20 * time.Minute})
				w.noWait = true
				for range 2 {
					w.wantSays(w.deploy(domain("20"), deploy.ExitDone).warnings, words.NotAwaited)
				}
				if state := w.driftOf("Search").State; state != verdict.DriftNone {
					w.Errorf("drift reports the domain as %s", state)
				}
				w.noWait = false
				w.wantText(w.deploy(domain("20"), exit).warnings, "aws opensearch cancel-domain-config-change")
				w.wantSent("UpdateDomainConfig", 1)
			})
		})
	}
}

func TestARetryIsAwaitedDespiteNoWait(t *testing.T) {
	inRequestWorld(t, func(w *requestWorld) {
		scaled := service("v1", "Count: 2", "Count: 3")
		w.deploy(service("v1"), deploy.ExitDone)
		w.noWait = true
		for _, exit := range []int{deploy.ExitDone, deploy.ExitError} {
			w.failNext("UpdateResource", 30*time.Second)
			w.deploy(scaled, exit)
		}
	})
}

func TestARecoverySaysThatACreateHasFailed(t *testing.T) {
	inRequestWorld(t, func(w *requestWorld) {
		w.failNext("CreateResource", time.Minute)
		w.killAfter = "GetResourceRequestStatus"
		warnings := w.deploy(service("v1"), killed).warnings
		w.wantSays(warnings, words.CreateFailed)
		w.wantText(warnings, breaker)
		status, err := w.App.StackInfo.Status(w.Context(), w.stack)
		w.Must(err)
		if len(status.Incomplete) != 1 || status.Incomplete[0] != "Web" {
			w.Errorf("the status lists %q as failed creates", status.Incomplete)
		}
	})
}
