package scenarios

import (
	goflag "flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"reclaim/engine/app/prepare"
	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/rig"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/providers"
)

var everyStop = goflag.Bool("every-stop", false, "stop a change of every native type, instead of a sample of the types")

func TestEveryNativeTypeHasASampleToStop(t *testing.T) {
	samples := slices.Collect(maps.Values(stopSamples))
	for _, typ := range providers.Native() {
		schema, _ := providers.Lookup(typ)
		if !schema.Local && !slices.ContainsFunc(samples, func(s stopSample) bool { return s.typ == typ }) {
			t.Errorf("add a resource of type %s to stopSamples", typ)
		}
	}
}

// S40
func TestAStopAtAnyCallLeavesAResourceUntouchedOrFinished(t *testing.T) {
	testtool.Long(t)
	t.Parallel()
	const sampleSize = 25
	ids := slices.Sorted(maps.Keys(stopSamples))
	if !*everyStop {
		rand.New(rand.NewPCG(1, 1)).Shuffle(len(ids), func(i, j int) { ids[i], ids[j] = ids[j], ids[i] })
		ids = ids[:sampleSize]
	}
	var trials atomic.Int64
	t.Cleanup(func() { testtool.WantPlayed(t, "stops", int(trials.Load()), 6*len(ids)) })
	for _, id := range ids {
		run := func(kind action.Kind) {
			t.Run(id+"/"+string(kind), func(t *testing.T) { sampleChange{id, kind}.stopAtEveryCall(t, &trials) })
		}
		run(action.Create)
		if strings.Contains(stopSamples[id].properties, "%n") {
			run(action.Update)
		}
		if schema, _ := providers.Lookup(stopSamples[id].typ); !schema.Undeletable {
			run(action.Delete)
		}
	}
}

// A sampleChange is the create, update or delete of one of stopSamples.
type sampleChange struct {
	id     string
	action action.Kind
}

// prepare deploys what must exist before the change, and plans the change. A delete is part of a destroy, because a
// failure does not stop the clean-up of a deploy.
func (c sampleChange) prepare(w *stopWorld) *prepare.Change {
	release := 1
	if c.action == action.Create {
		release = 0
	}
	deployed := w.deploy(sampleResources(c.id, release))
	if c.action == action.Delete {
		return w.planDestroy(deployed)
	}
	return w.plan(sampleResources(c.id, 2), 2)
}

// rehearse makes the change undisturbed. It returns the number of its calls, and the changing operations of the run.
func (c sampleChange) rehearse(w *stopWorld) (calls int, operations []string) {
	change := c.prepare(w)
	w.logged = len(w.Cloud.Log())
	sink := event.SinkFunc(func(e event.Envelope) {
		if call, ok := e.Event.(event.Called); ok && call.ID == c.id && call.Outcome == "ok" {
			calls++
		}
	})
	result, err := rig.Apply(w.Context(), w.App, change, rig.Approved(change), prepare.Control{Sink: sink})
	w.Must(err)
	if result.Exit != deploy.ExitDone || calls == 0 {
		w.Fatalf("exit %d after %d calls: %+v", result.Exit, calls, result.Items)
	}
	return calls, lists.Unique(w.executed())
}

func (c sampleChange) stopAtEveryCall(t *testing.T, trials *atomic.Int64) {
	t.Parallel()
	var calls int
	var operations []string
	synctest.Test(t, func(t *testing.T) { calls, operations = c.rehearse(newStopWorld(t)) })
	for n := range calls {
		for name, stop := range map[string]func(*stopWorld){"failure": stopByFailure, "interrupt": stopByInterrupt} {
			t.Run(fmt.Sprintf("%s after %d calls", name, n), func(t *testing.T) {
				trials.Add(1)
				synctest.Test(t, func(t *testing.T) { c.stopAfter(newStopWorld(t), n, operations, stop) })
			})
		}
	}
}

// stopAfter lets n calls succeed, throttles all further operations, stops the run, and checks the resource.
func (c sampleChange) stopAfter(w *stopWorld, n int, operations []string, stop func(*stopWorld)) {
	change := c.prepare(w)
	if n == 0 {
		w.throttle(operations...)
	}
	accepted := 0
	result := w.runAndStop(change, c.id, stop, func() {
		accepted++
		if accepted == n {
			w.throttle(operations...)
		}
	})
	if n == 0 {
		w.wantSays(w.wantResult(result, c.id, event.Skipped), words.RunNotStarted)
		w.want("executed changes", w.executed(), "[]")
		w.wantOnlyNotChanged(change, c.id)
		return
	}
	w.wantResult(result, c.id, event.Done)
	if c.action != action.Delete {
		w.wantLive(sampleResources(c.id, 2))
		return
	}
	time.Sleep(time.Hour)
	for _, it := range w.plan(sampleResources(c.id, 1), 1).Plan.Items {
		if it.ID == c.id {
			w.want("the plan that puts the resource back", it.Action, "create")
		}
	}
}
