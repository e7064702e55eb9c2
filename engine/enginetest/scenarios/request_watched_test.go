package scenarios

import (
	"strings"
	"testing"
	"time"

	"reclaim/engine/deploy"
	"reclaim/engine/support/command"
	"reclaim/providers/awssim"
)

const rollsBackItself = "DeploymentCircuitBreaker: {Enable: true, Rollback: true}"

func serviceWith(image, configuration string) string {
	return service(image, "DesiredCount: 2", "DesiredCount: 2, DeploymentConfiguration: {"+configuration+"}")
}

// outlastWait deploys a template, and makes the next update of its service succeed, but only after the wait has ended.
func (w *requestWorld) outlastWait(template string) {
	w.Helper()
	w.deploy(template, deploy.ExitDone)
	w.Cloud.AddFault(awssim.Fault{Operation: "UpdateResource", Target: serviceType, Kind: awssim.Slow, Delay: 30 * time.Minute})
	w.timeout = 25 * time.Minute
}

// crashTasks makes the new tasks of each service stop again and again.
func (w *requestWorld) crashTasks() {
	w.Cloud.AddFault(awssim.Fault{Operation: "ListTasks", Kind: awssim.NeverReady, Times: -1})
}

// S24
func TestTheEndOfAWaitStartsNoRollbackWhileECSWatches(t *testing.T) {
	for _, configuration := range []string{rollsBackItself, "Strategy: BLUE_GREEN, BakeTimeInMinutes: 30"} {
		t.Run(configuration, func(t *testing.T) {
			inRequestWorld(t, func(w *requestWorld) {
				w.outlastWait(serviceWith("v1", configuration))
				r := w.deploy(serviceWith("v2", configuration), deploy.ExitError, asWorkflow)
				if r.Rollback != nil || !strings.Contains(r.Next[0], "deploy --finish "+r.RunID) {
					w.Fatalf("with %s, the rollback is %+v, and the advice %q", configuration, r.Rollback, r.Next)
				}
				w.wantText(r.Summary, "no rollback was started")
				w.wantObjects(taskType, 2)

				w.run(command.Finishing(r.RunID), deploy.ExitDone)
				w.wantSent("CancelResourceRequest", 0)
				w.wantSent("UpdateResource", 1)
			})
		})
	}
}

// S24
func TestTheEndOfAWaitRollsAnUnwatchedCrashLoopBack(t *testing.T) {
	for _, configuration := range []string{"Strategy: ROLLING, DeploymentCircuitBreaker: {Enable: true, Rollback: false}",
		"DeploymentCircuitBreaker: {Enable: false, Rollback: true}"} {
		t.Run(configuration, func(t *testing.T) {
			inRequestWorld(t, func(w *requestWorld) {
				w.outlastWait(serviceWith("v1", configuration))
				w.crashTasks()
				w.deploy(serviceWith("v2", configuration), deploy.ExitError, asWorkflow)
				w.wantSent("CancelResourceRequest", 1)
				w.wantSent("UpdateResource", 2)
			})
		})
	}
}

// S24
func TestAWatchedServiceIsRolledBackAfterARealFailure(t *testing.T) {
	t.Run("of its own", func(t *testing.T) {
		inRequestWorld(t, func(w *requestWorld) {
			w.deploy(serviceWith("v1", rollsBackItself), deploy.ExitDone)
			w.Cloud.AddFault(awssim.Fault{Operation: "UpdateResource", Target: serviceType, Kind: awssim.NotStabilized, Delay: time.Minute})
			w.deploy(serviceWith("v2", rollsBackItself), deploy.ExitError, asWorkflow)
			w.wantSent("UpdateResource", 2)
		})
	})
	t.Run("of another resource", func(t *testing.T) {
		inRequestWorld(t, func(w *requestWorld) {
			const other = "  Other: {Type: AWS::ECS::Service, Properties: {Cluster: !Ref Cluster, TaskDefinition: !Ref Task}}\n"
			w.outlastWait(serviceWith("v1", rollsBackItself) + other)
			w.crashTasks()
			w.Cloud.AddFault(awssim.Fault{Operation: "UpdateResource", Target: serviceType, Kind: awssim.Slow, Delay: 30 * time.Minute})
			r := w.deploy(serviceWith("v2", rollsBackItself)+other, deploy.ExitError, asWorkflow)
			if r.Rollback == nil {
				w.Errorf("no rollback has started: %s", r.Summary)
			}
		})
	})
}
