//go:build long

package bench

import (
	"os"
	"path/filepath"
	"testing"
	"testing/synctest"
	"time"

	"reclaim/engine/app/prepare"
	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/rig"
	"reclaim/engine/model/record"
	"reclaim/providers/awssim"
)

// TestCloudRoundTrips runs the commands of BenchmarkCloud on a simulated clock, where only waits take time.
// So whatever that benchmark shows beyond its baseline is computing time, or a busy machine.
func TestCloudRoundTrips(t *testing.T) {
	useCloudAt(t, "http://127.0.0.1:9")
	for name, s := range shapes {
		t.Run(name, func(t *testing.T) { synctest.Test(t, s.countRoundTrips) })
	}
}

func (s shape) countRoundTrips(t *testing.T) {
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	cloud, err := awssim.New(awssim.Config{Latency: callTime})
	must(err)
	dir := t.TempDir()
	path := filepath.Join(dir, "bench.yaml")
	text, _ := s.template()
	must(os.WriteFile(path, text, 0o644))

	var stack record.StackID
	for _, verb := range []string{"deploy", "plan", "destroy"} {
		a, began := rig.NewApp(dir, cloud), time.Now()
		var change *prepare.Change
		if verb == "destroy" {
			change, err = rig.PlanDestroy(t.Context(), a, stack)
		} else {
			change, err = rig.Plan(t.Context(), a, rig.Request{Target: path})
		}
		must(err)
		stack = change.Plan.Stack
		if verb != "plan" {
			result, err := rig.Apply(t.Context(), a, change, rig.Approved(change), prepare.Control{})
			if err != nil || result.Exit != deploy.ExitDone {
				t.Fatalf("%s: %v\n%+v", verb, err, result.Items)
			}
		}
		must(a.Close())
		took, least := time.Since(began), time.Duration(s.floors()[verb])*callTime
		t.Logf("%s: %s, and its necessary calls take %s", verb, took, least)
		if took > least {
			t.Errorf("%s waits longer than it must", verb)
		}
	}
}
