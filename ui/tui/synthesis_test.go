package tui

import (
	"os"
	"testing"
	"time"

	"reclaim/engine/app/workspace"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/support/command"
	"reclaim/engine/words"
)

// slowWatcher keeps an app running, because an app has not ended until its output is read.
type slowWatcher struct{ workspace.AppWatcher }

func (w slowWatcher) Printed(line string) {
	w.AppWatcher.Printed(line)
	time.Sleep(10 * time.Second)
}

func TestTheScreenShowsTheAppAndTheReadingBehindIt(t *testing.T) {
	testtool.Concurrent(t)
	inWorld(t, func(w *world) {
		w.write("src/api.yaml", logs("A", 7), logs("B", 7), logs("C", 7))
		manifest := `{"artifacts": {"Api": {"type": "aws:cloudformation:stack", "properties": {"templateFile": "api.yaml"}}}}`
		w.must(os.WriteFile("src/manifest.json", []byte(manifest), 0o600))
		w.must(os.WriteFile("cdk.json", []byte(`{"app": "echo busy && cp src/* $CDK_OUTDIR"}`), 0o600))
		ops := w.as("ops")
		r, err := ops.Planner.Open(w.Context(), command.PlanOf(".", ""))
		w.must(err)
		w.apply(w.Context(), ops, r.Steps[0].Change)()
		time.Sleep(time.Hour)

		u := w.open(".")
		u.m.app.WatchApp = func(announcement words.Message) workspace.AppWatcher {
			return slowWatcher{u.m.watchApp(announcement)}
		}
		w.slow(time.Minute, "DescribeLogGroups")
		u.send(keyPress("r"))
		u.wait(5*time.Second).sees("running the app, and reading AWS: 2 of 3", "app: busy")
		u.settle().seesNo("running the app", "busy")
	})
}
