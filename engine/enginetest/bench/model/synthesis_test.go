//go:build long

package model

import (
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"reclaim/engine/app"
	"reclaim/engine/support/command"
)

const synthesisTime = 10 * time.Second

// planApp returns the time until an unchanged app has its plans. If the app runs, that takes synthesisTime.
func (w *world) planApp(target string) time.Duration {
	return w.timed(func(a *app.App) {
		a.Notify = func(line string) {
			if line == "synthesizing" { // The app has not ended until its output is read, and only that can wait on the simulated clock.
				time.Sleep(synthesisTime)
			}
		}
		planSet, err := a.Planner.Open(w.Context(), command.PlanOf(target, ""))
		w.must(err)
		for _, step := range planSet.Steps {
			if !step.Change.Plan.Unchanged() {
				w.Errorf("%s has changes: %v", step.Path, step.Change.Plan.Counts())
			}
		}
	})
}

// The reading is the plan of the finished assembly, whose own baseline other rows have.
func TestReadingBehindTheSynthesis(t *testing.T) {
	for name, stacks := range map[string][]cdkStack{
		"70 resources":   seventyResources("c"),
		"200 log groups": {{name: "Logs", template: logGroups(200)}},
	} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, func(w *world) {
				w.bootstrap()
				w.synthesize(stacks...)
				w.deployApp(false)
				readings := []time.Duration{w.planApp(w.dir), w.planApp(w.dir), w.planApp(w.dir)}
				slices.Sort(readings)
				reading := readings[1] // The pauses after a throttled call are random.

				// The app writes into its own folder what is there already.
				w.write("cdk.json", `{"app": "echo synthesizing && cp manifest.kept manifest.json", "output": "."}`)
				w.must(os.Rename(filepath.Join(w.dir, "manifest.json"), filepath.Join(w.dir, "manifest.kept")))
				w.report("plan ÷ the longer of synthesis and reading", w.planApp(w.dir), max(synthesisTime, reading), 1.1)
				w.Logf("the reading alone takes %.1f s", reading.Seconds())
			})
		})
	}
}
