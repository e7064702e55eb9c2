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

const (
	groupType = "AWS::AutoScaling::AutoScalingGroup"
	newImage  = "Image=ami-22222222222222222"
)

var (
	failingRefresh = awssim.Fault{Operation: "StartInstanceRefresh", Kind: awssim.NeverReady}
	stalledRefresh = awssim.Fault{Operation: "StartInstanceRefresh", Kind: awssim.Slow, Delay: time.Duration(float64(time.Hour) / simScale)}
)

// newGroupWorld deploys the CDK's group with a rolling update, after replacing texts in its template.
func newGroupWorld(t *testing.T, oldNew ...string) *simWorld {
	t.Parallel()
	w := newSimWorld(t)
	text, err := os.ReadFile("../../../testdata/rolling/Web.template.json")
	must(t, err)
	w.texts["group"] = strings.NewReplacer(oldNew...).Replace(string(text))
	w.use("group")
	w.exits(0, w.deployGroup()...)
	time.Sleep(time.Second) // Each run must start after the visibility delay, or the number of its points would vary.
	return w
}

func (w *simWorld) deployGroup(flags ...string) []string {
	return slices.Concat([]string{"deploy", "orders.yaml"}, w.consent(), flags)
}

// killGroupEverywhere kills a command at each of its points, recovers, and hands over to finish. exit is the command's own code.
func (w *simWorld) killGroupEverywhere(command []string, exit int, faults []awssim.Fault, finish func()) {
	t := w.t
	start := t.TempDir()
	w.save(start)
	reset := func() {
		w.restore(start)
		for _, f := range faults {
			w.sim.AddFault(f)
		}
	}
	reset()
	if a := w.reclaim([]string{"RECLAIM_CRASH_RECORD=" + w.path("points")}, command...); a.Exit != exit {
		t.Fatalf("the run without a kill ended with %d, want %d:\n%s", a.Exit, exit, a.text)
	}
	points := w.passed()
	t.Log(points)
	if len(points) < 10 {
		t.Fatal("too few points")
	}
	for _, point := range points {
		passed := t.Run(point, func(sub *testing.T) {
			w.t = sub
			defer func() { w.t = t }()
			reset()
			if !w.killAnew(point, command) {
				return
			}
			starts := len(w.sent("StartInstanceRefresh"))
			w.recover()
			if len(w.sent("StartInstanceRefresh")) != starts {
				sub.Fatal("the recovery has started a refresh")
			}
			finish()
			w.exits(0, "plan", "orders.yaml", "--detailed-exitcode")
		})
		if !passed {
			return
		}
	}
}

// wantGroup checks that there is one group, that its instances are up to date, and that each start that was sent has ended as given.
func (w *simWorld) wantGroup(refreshes ...string) {
	w.t.Helper()
	groups := slices.DeleteFunc(w.sim.State().Resources, func(r *awssim.Resource) bool { return r.Type != groupType })
	if len(groups) != 1 || groups[0].Fleet == nil {
		w.t.Fatalf("the cloud has the groups %+v, want one with instances", groups)
	}
	group := groups[0]
	var ends []string
	for _, r := range group.Fleet.Refreshes {
		ends = append(ends, r.Status)
	}
	if sent := len(w.sent("StartInstanceRefresh")); sent != len(refreshes) || !slices.Equal(ends, refreshes) {
		w.t.Errorf("%d starts were sent, and ended as %v; want %v", sent, ends, refreshes)
	}
	for _, i := range group.Fleet.Instances {
		if got, want := fmt.Sprint(i.Launch["LaunchTemplate"]), fmt.Sprint(group.Model["LaunchTemplate"]); got != want {
			w.t.Errorf("an instance has %s, but the group has %s", got, want)
		}
	}
}

func TestAKilledRefreshIsStartedOnce(t *testing.T) {
	w := newGroupWorld(t)
	deploy := w.deployGroup("--parameters", newImage)
	w.killGroupEverywhere(deploy, 0, nil, func() {
		w.exits(0, deploy...)
		w.wantGroup("Successful")
	})
}

func TestAKillHidesNoFailedRefresh(t *testing.T) {
	w := newGroupWorld(t)
	deploy := w.deployGroup("--parameters", newImage)
	w.killGroupEverywhere(deploy, 1, []awssim.Fault{failingRefresh}, func() {
		if a := w.reclaim(nil, deploy...); a.Exit == 1 { // The killed run had not recorded the failure.
			w.exits(0, deploy...)
		}
		w.wantGroup("Failed", "Successful")
	})
}

func TestAKilledRollbackRefreshesOnce(t *testing.T) {
	for end, fault := range map[string]awssim.Fault{"Failed": failingRefresh, "Cancelled": stalledRefresh} {
		t.Run(end, func(t *testing.T) {
			w := newGroupWorld(t)
			w.sim.AddFault(fault)
			w.exits(1, w.deployGroup("--parameters", newImage, "--timeout", groupType+"=1m")...)
			time.Sleep(time.Second)
			rollback := append([]string{"rollback", w.lastDeploy(), "--undo-updates"}, w.consent()...)
			w.killGroupEverywhere(rollback, 0, nil, func() {
				w.exits(0, rollback...)
				w.wantGroup(end, "Successful")
			})
		})
	}
}

func TestAKilledSwapKeepsTheOldGroupUntilTheNewOneIsHealthy(t *testing.T) {
	w := newGroupWorld(t, `"UpdatePolicy": {`, `"UpdatePolicy": {"AutoScalingReplacingUpdate": {"WillReplace": true},`)
	deploy := w.deployGroup("--parameters", newImage, "--allow-replace", "*", "--allow-delete", "*")
	w.killGroupEverywhere(deploy, 0, nil, func() {
		if a := w.reclaim(nil, deploy...); a.Exit != 0 && a.waited() {
			w.exits(0, deploy...)
		}
		w.wantGroup()
		if looks, deletes := w.sent("DescribeAutoScalingGroups"), w.sent("DeleteResource"); len(looks) == 0 || deletes[0].N < looks[0].N {
			w.t.Error("the old group was deleted before the new one's instances were looked at")
		}
	})
}
