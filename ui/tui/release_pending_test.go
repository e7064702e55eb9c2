package tui

import (
	"testing"
	"time"

	"reclaim/engine/app/runner"
	"reclaim/engine/support/command"
	"reclaim/engine/words"
)

func TestAReleaseThatStopsBetweenTwoStacksIsUnfinished(t *testing.T) {
	inWorld(t, func(w *world) {
		w.releaseChain()
		inv := command.Invocation{Verb: command.Deploy, Targets: []string{"reclaim.yaml"}}
		inv.Yes = true
		a := w.as("ci")
		plans, err := a.Planner.Open(w.Context(), inv)
		w.must(err)
		proposal, err := a.Runner.Propose(w.Context(), plans)
		w.must(err)
		stop := make(chan struct{})
		stopAfterData := func(run *runner.StackRun) {
			if run.Step.Name == "data" {
				close(stop)
			}
		}
		_, err = a.Runner.Run(w.Context(), proposal, runner.Hooks{Stop: stop, Ended: stopAfterData})
		w.must(err)
		time.Sleep(time.Hour)

		// This checkout does not have the release, so the stored plan says nothing about api.
		w.chain(nil)
		u := w.open("").size(120, 40).sees("1 needs you", "deploy not started")
		u.press("enter").sees("1 edit done, 1 stack not done", "api the whole stack").seesNo("died").press("esc")
		u.press("h").sees("deploy unfinished", words.NeverStarted.With("api").String())
	})
}
