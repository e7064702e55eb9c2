//go:build crash

package crashtest

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"reclaim/providers/awssim"
)

// S79
func TestAShiftIsKilledAtEveryPoint(t *testing.T) {
	t.Parallel()
	for tool, alias := range map[string]string{"sam": "ShopAliaslive", "cdk": "Live7C2B85F1"} {
		for name, kill := range map[string]func(*canaryWorld){
			"that succeeds":       (*canaryWorld).killSuccess,
			"that fails":          (*canaryWorld).killFailure,
			"that is rolled back": (*canaryWorld).killRollback,
		} {
			t.Run(tool+" "+name, func(t *testing.T) {
				t.Parallel()
				kill(newCanaryWorld(t, tool, alias))
			})
		}
	}
}

// canaryWorld has a deployed stack with an alias, and the template of its next release. That edits the alias's description too,
// so that a write comes before the shift.
type canaryWorld struct {
	*simWorld
	alias  string // its logical ID
	deploy []string
}

func newCanaryWorld(t *testing.T, tool, alias string) *canaryWorld {
	text, err := os.ReadFile("../../../testdata/canary/" + tool + ".yaml")
	must(t, err)
	w := &canaryWorld{simWorld: newSimWorld(t), alias: alias}
	w.texts["first"] = strings.Replace(string(text), "Name: live", "Name: live\n      Description: release1", 1)
	w.texts["second"] = strings.ReplaceAll(w.texts["first"], "release1", "release2")
	w.deploy = append([]string{"deploy", "orders.yaml", "--allow-delete", "*"}, w.consent()...)
	w.use("first")
	w.exits(0, w.deploy...)
	time.Sleep(2 * time.Second) // Within the visibility delay a run may wait, and so pass other points.
	w.use("second")
	return w
}

func (w *canaryWorld) killSuccess() {
	w.killAtPoints("@"+w.alias+"#", w.deploy, func(point string) {
		w.t.Log("killed at", point)
		w.takeLock()
		w.exits(0, w.deploy...)
		w.wantReleased("second", "2", "Succeeded")
	})
}

// killFailure wants the failure to be reported exactly once, whichever run has started the deployment.
func (w *canaryWorld) killFailure() {
	fail := awssim.Fault{Operation: "CreateDeployment", Kind: awssim.NeverReady}
	start := w.t.TempDir()
	w.save(start)
	w.sim.AddFault(fail)
	w.reclaim([]string{"RECLAIM_CRASH_RECORD=" + w.path("points")}, w.deploy...)
	for _, point := range w.pointsOfAlias() {
		w.t.Log("killed at", point)
		w.restore(start)
		w.sim.AddFault(fail)
		if !w.killAnew(point, w.deploy) {
			continue
		}
		w.takeLock()
		if !w.hasRecordedFailure() {
			w.exits(1, w.deploy...)
		}
		w.wantShifts("Failed")
		w.exits(0, w.deploy...)
		w.wantReleased("second", "2", "Failed", "Succeeded")
	}
}

// hasRecordedFailure reports whether a deployment was made, and the record no longer counts it as running.
func (w *canaryWorld) hasRecordedFailure() bool {
	for _, r := range w.records() {
		if r.ID == w.alias && r.PendingRollout.Started() {
			return false
		}
	}
	return len(w.sim.State().Shifts) > 0
}

func (w *canaryWorld) pointsOfAlias() []string {
	points := slices.DeleteFunc(w.passed(), func(p string) bool { return !strings.Contains(p, "@"+w.alias+"#") })
	if len(points) < 10 {
		w.t.Fatalf("too few points: %v", points)
	}
	return points
}

// killRollback kills the rollback of a deploy whose shift has stalled.
func (w *canaryWorld) killRollback() {
	w.sim.AddFault(awssim.Fault{Operation: "CreateDeployment", Kind: awssim.Slow, Delay: time.Hour * (1 / simScale)})
	w.exits(1, append(slices.Clone(w.deploy), "--timeout", "AWS::Lambda::Alias=20s")...)
	time.Sleep(2 * time.Second)
	w.undoUpdates = true
	rollback := w.rollbackArgs(w.lastDeploy())
	for _, r := range w.records() {
		if r.Type == "AWS::Lambda::Version" && r.CreatedBy == w.lastDeploy() && r.DeletionPolicy == "" {
			rollback = append(rollback, "--allow-data-loss", r.ID)
		}
	}
	w.killAtPoints("@"+w.alias+"#", rollback, func(point string) {
		w.t.Log("killed at", point)
		w.takeLock()
		w.exits(0, rollback...)
		w.wantReleased("first", "1", "Stopped")
	})
}

// takeLock recovers the stack, which must send no start.
func (w *canaryWorld) takeLock() {
	w.t.Helper()
	before := len(w.sent("CreateDeployment"))
	w.exits(0, w.recoverArgs(w.lock())...)
	if len(w.sent("CreateDeployment")) != before {
		w.t.Fatal("the recovery has started a deployment")
	}
}

// wantReleased checks that a template is deployed, that all traffic is on a version, and which deployments it took.
func (w *canaryWorld) wantReleased(template, version string, shifts ...string) {
	w.t.Helper()
	w.wantShifts(shifts...)
	for _, r := range w.sim.State().Resources {
		isElsewhere := fmt.Sprint(r.Model["FunctionVersion"]) != version || r.Model["RoutingConfig"] != nil
		if r.Type == "AWS::Lambda::Alias" && isElsewhere {
			w.t.Fatalf("the alias is %v, want all traffic on version %s", r.Model, version)
		}
	}
	w.use(template)
	w.exits(0, "plan", "orders.yaml", "--detailed-exitcode")
	w.exits(0, "state", "check")
}

// wantShifts checks the statuses of all deployments that are no rollback.
func (w *canaryWorld) wantShifts(statuses ...string) {
	w.t.Helper()
	var got []string
	for _, d := range w.sim.State().Shifts {
		if d.Undoes == "" {
			got = append(got, d.Status)
		}
	}
	if !slices.Equal(got, statuses) {
		w.t.Fatalf("the deployments are %v, want %v", got, statuses)
	}
}
