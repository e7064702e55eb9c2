//go:build long

package model

import (
	"flag"
	"os"
	"path/filepath"
	"testing"
	"testing/synctest"
	"time"

	"reclaim/engine/app"
	"reclaim/engine/app/prepare"
	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/rig"
	"reclaim/engine/plan"
	"reclaim/providers/awssim"
)

const callTime = 100 * time.Millisecond

var listCalls = flag.Bool("calls", false, "print each call with its time, to see where a run waits")

func TestMain(m *testing.M) { rig.Main(m) }

// world is a project's folder and an empty account.
type world struct {
	*testing.T
	cloud *awssim.Server
	dir   string
}

// inWorld runs a measurement on the simulated clock.
func inWorld(t *testing.T, measure func(*world)) {
	synctest.Test(t, func(t *testing.T) {
		cloud, err := awssim.New(awssim.Config{Latency: callTime, LikeAWS: true})
		w := &world{T: t, cloud: cloud, dir: t.TempDir()}
		w.must(err)
		measure(w)
		w.must(cloud.Close())
	})
}

func (w *world) must(err error) {
	w.Helper()
	if err != nil {
		w.Fatal(err)
	}
}

// write puts a file into the project's folder, and returns its path.
func (w *world) write(name, text string) string {
	w.Helper()
	path := filepath.Join(w.dir, name)
	w.must(os.WriteFile(path, []byte(text), 0o644))
	return path
}

// timed runs one command as a new process would, and returns how long it took. Then it lets the cloud come to rest.
func (w *world) timed(command func(*app.App)) time.Duration {
	w.Helper()
	a := rig.NewApp(w.dir, w.cloud)
	began := time.Now()
	command(a)
	w.must(a.Close())
	took := time.Since(began)
	if *listCalls {
		w.logCalls(began)
	}
	time.Sleep(time.Hour)
	return took
}

func (w *world) logCalls(since time.Time) {
	for _, r := range w.cloud.Log() {
		if !r.At.Before(since) {
			w.Logf("%7.2f %s %s %s %s", r.At.Sub(since).Seconds(), r.Service, r.Operation, r.Target, r.Outcome)
		}
	}
}

// deploy plans a template and applies it with all approvals. It returns the plan and the time of both.
func (w *world) deploy(template string, noWait bool) (p *plan.Plan, took time.Duration) {
	w.Helper()
	path := w.write("app.yaml", template)
	took = w.timed(func(a *app.App) {
		change, err := rig.Plan(w.Context(), a, rig.Request{Target: path})
		w.must(err)
		p = change.Plan
		request := rig.Approved(change)
		request.NoWait = noWait
		result, err := rig.Apply(w.Context(), a, change, request, prepare.Control{})
		w.must(err)
		if result.Exit != deploy.ExitDone {
			w.Fatalf("exit %d: %s\n%+v", result.Exit, result.Summary, result.Items)
		}
	})
	return p, took
}

// report prints a row of docs/dev/benchmarks.md, and fails if it misses its target.
func (w *world) report(row string, took, baseline time.Duration, target float64) {
	w.Helper()
	ratio := took.Seconds() / baseline.Seconds()
	w.Logf("%s: %.1f s ÷ %.1f s = %.2f (target %g)", row, took.Seconds(), baseline.Seconds(), ratio, target)
	if ratio > target {
		w.Error("the target is missed")
	}
}
