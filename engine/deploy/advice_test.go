package deploy_test

import (
	"testing"

	"reclaim/engine/deploy"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/planner"
)

// A destroy of the same IDs would take their current versions too.
func TestACleanUpOfSeveralOrphansIsNotResumedAsADestroy(t *testing.T) {
	w := newWorld(t)
	w.deploy(stack(role, api))
	p, err := planner.MakeRemoval(t.Context(), w.planEnv(), w.stack, record.Ref{ID: "Role", Gen: 1}, record.Ref{ID: "Api", Gen: 1})
	must(t, err)
	w.run(deploy.Request{Plan: p})
	if args := w.runs()[1].ResumeArgs("orders"); args[0] != "orphans" {
		t.Errorf("it suggests %q", args)
	}
}

func TestALockLostAfterTheLastChangeIsNoFailureOfTheStore(t *testing.T) {
	w := newWorld(t)
	env := w.env()
	env.Sink = event.SinkFunc(func(e event.Envelope) {
		if _, last := e.Event.(event.Settled); last {
			must(t, w.store.ClearLock(t.Context(), w.stack, e.RunID))
		}
	})
	o, err := deploy.Run(t.Context(), env, w.request(stack(api)))
	must(t, err)
	w.exits(deploy.ExitLocked, o)
}
