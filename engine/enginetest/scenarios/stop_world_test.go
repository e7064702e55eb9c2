package scenarios

import (
	"bytes"
	"context"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/repair"
	"reclaim/engine/app/runner"
	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/library"
	"reclaim/engine/enginetest/rig"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/providers/awssim"
)

const (
	// bystander is a resource that nothing depends on. It takes the number of a release.
	bystander = "  Bystander: {Type: AWS::SSM::Parameter, Properties: {Name: bystander, Type: String, Value: r%d}}\n"
	// refusalTime is how long AWS keeps refusing calls after a run has begun to stop.
	refusalTime = 40 * time.Second
)

// A stopWorld stops a run at the moment when AWS refuses a call. Until then, it delays the bystander's change.
type stopWorld struct {
	world
	flags     command.Run
	interrupt chan struct{}      // closing it is the first Ctrl-C
	cancel    context.CancelFunc // the second Ctrl-C
	held      chan struct{}      // closing it lets the bystander's change through; nil before the run
	logged    int                // the number of requests before the run
	stoppedAt time.Time
	why       string // the reason that the run gave for stopping
}

func newStopWorld(t *testing.T) *stopWorld {
	w := &stopWorld{world: world{library.New(t)}, interrupt: make(chan struct{})}
	w.Must(w.App.Close())
	w.App = rig.NewApp(w.Dir, w)
	return w
}

func (w *stopWorld) RoundTrip(r *http.Request) (*http.Response, error) {
	if w.held != nil && rig.Changes(r) && bytes.Contains(rig.BodyOf(r), []byte("bystander")) {
		<-w.held
	}
	return w.Cloud.RoundTrip(r)
}

// plan plans some resources together with a release of the bystander.
func (w *stopWorld) plan(resources string, release int) *prepare.Change {
	w.Helper()
	return planTemplate(w.world, "Resources:\n"+resources+fmt.Sprintf(bystander, release))
}

func (w *stopWorld) deploy(resources string) *prepare.Change {
	w.Helper()
	change := w.plan(resources, 1)
	w.Apply(change, rig.Approved(change), deploy.ExitDone)
	return change
}

func (w *stopWorld) planDestroy(deployed *prepare.Change) *prepare.Change {
	w.Helper()
	change, err := rig.PlanDestroy(w.Context(), w.App, deployed.Plan.Stack)
	w.Must(err)
	return change
}

func (w *stopWorld) throttle(operations ...string) {
	for _, operation := range operations {
		fault := awssim.Fault{Operation: operation, Kind: awssim.Throttled, Times: -1}
		if strings.HasSuffix(operation, "Parameter") { // The bystander uses these operations too.
			fault.Target = "sample"
		}
		w.Cloud.AddFault(fault)
	}
}

func stopByInterrupt(w *stopWorld) { close(w.interrupt) }

func stopByFailure(w *stopWorld) {
	for _, operation := range []string{"PutParameter", "DeleteParameter"} {
		w.Cloud.AddFault(awssim.Fault{Operation: operation, Target: "bystander", Kind: awssim.Denied, Times: -1})
	}
}

// runAndStop runs a plan, and calls stop at the first refused call of a resource. It calls accepted, which may be nil,
// after each of that resource's successful calls.
func (w *stopWorld) runAndStop(change *prepare.Change, id string, stop func(*stopWorld), accepted func()) runner.Result {
	w.Helper()
	ctx, cancel := context.WithCancel(w.Context())
	defer cancel()
	w.cancel = cancel
	w.held = make(chan struct{})
	w.logged = len(w.Cloud.Log())
	stopOnce := sync.OnceFunc(func() {
		stop(w)
		close(w.held)
	})
	sink := event.SinkFunc(func(e event.Envelope) {
		switch e := e.Event.(type) {
		case event.Called:
			if e.ID == id && e.Outcome != "ok" && !w.isRoutine(e) {
				stopOnce()
			}
			if e.ID == id && e.Outcome == "ok" && accepted != nil {
				accepted()
			}
		case event.Draining:
			w.why = e.Why
			w.stoppedAt = time.Now()
			time.AfterFunc(refusalTime, w.Cloud.ClearFaults)
		}
	})
	defer time.AfterFunc(24*time.Hour, func() {
		w.Errorf("AWS has refused no call of %s", id)
		stopOnce()
	}).Stop()
	consent := rig.Approved(change)
	consent.Run = w.flags
	result, err := rig.Apply(ctx, w.App, change, consent, prepare.Control{Sink: sink, Stop: w.interrupt})
	w.Must(err)
	w.Cloud.ClearFaults()
	if w.why == "" {
		w.Fatalf("the run has not stopped: %+v", result.Items)
	}
	return result
}

// isRoutine reports whether the cloud has refused a call without a fault, as Lambda does during an update.
func (w *stopWorld) isRoutine(call event.Called) bool {
	return !slices.ContainsFunc(w.Cloud.LogAfter(w.logged), func(r awssim.Request) bool {
		isRefused := !r.Executed || r.Fault == awssim.HandlerFails // Cloud Control accepts the request first.
		return r.Changing && isRefused && r.Fault != "" && r.Operation == call.Call
	})
}

// executed lists the changes that AWS has executed since the run began, except the bystander's.
func (w *stopWorld) executed() []string {
	changes := lists.Filter(w.Cloud.LogAfter(w.logged), func(r awssim.Request) bool {
		return r.Changing && r.Executed && r.Target != "bystander"
	})
	return lists.Map(changes, func(r awssim.Request) string { return r.Operation })
}

// wantResult checks the result of a resource's newest generation, and returns its reason.
func (w *stopWorld) wantResult(run runner.Result, id string, want event.Result) string {
	w.Helper()
	at := slices.IndexFunc(run.Items, func(it deploy.ItemResult) bool { return it.ID == id })
	if at < 0 || run.Items[at].Result != want {
		w.Fatalf("%s is not %s after %v: %+v", id, want, w.executed(), run.Items)
	}
	return run.Items[at].Reason
}

// wantOnlyNotChanged checks that the recovery's list marks a resource as not changed, and marks no other resource.
func (w *stopWorld) wantOnlyNotChanged(change *prepare.Change, id string) {
	w.Helper()
	runs, err := w.App.Runs(w.Context(), change.Plan.Stack)
	w.Must(err)
	steps, err := w.App.Repair.StepStates(w.Context(), &runs[len(runs)-1], true)
	w.Must(err)
	marked := lists.Filter(steps, func(s repair.Step) bool { return s.NotChanged })
	if len(marked) != 1 || marked[0].ID != id || marked[0].State != repair.StepFailed {
		w.Errorf("%s is not the only step that is marked as not changed: %+v", id, steps)
	}
}

// wantLive checks that the cloud matches some resources.
func (w *stopWorld) wantLive(resources string) {
	w.Helper()
	time.Sleep(time.Hour)
	for _, it := range w.plan(resources, 1).Plan.Items {
		if it.ID != "Bystander" && it.Action != action.Noop {
			w.Errorf("the next plan has %s %s: %v", it.Action, it.ID, it.Calls)
		}
	}
}
