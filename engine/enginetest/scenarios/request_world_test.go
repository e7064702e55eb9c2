package scenarios

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"reclaim/engine/app"
	"reclaim/engine/app/prepare"
	"reclaim/engine/app/runner"
	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/rig"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

const (
	taskType = "AWS::ECS::TaskDefinition"
	breaker  = "the circuit breaker was triggered"
)

// service returns a template whose service, Web, runs the image with a tag. edits are pairs of old and new text.
func service(image string, edits ...string) string {
	return strings.NewReplacer(edits...).Replace(`Resources:
  Cluster: {Type: AWS::ECS::Cluster}
  Task:
    Type: AWS::ECS::TaskDefinition
    Properties: {Family: web, ContainerDefinitions: [{Name: web, Image: "web:` + image + `", Memory: 128}]}
  Web:
    Type: AWS::ECS::Service
    Properties: {ServiceName: web, Cluster: !Ref Cluster, TaskDefinition: !Ref Task, DesiredCount: 2}
`)
}

// requestWorld runs commands on one stack, each in a process of its own.
type requestWorld struct {
	world
	stack record.StackID
	// killAfter is the operation whose response the next command does not live to see, or "".
	killAfter string
	// rewrite changes the cloud's responses. It may be nil.
	rewrite func(*http.Response)
	noWait  bool
	timeout time.Duration // for the service; 0 for the default
}

func inRequestWorld(t *testing.T, test func(*requestWorld)) {
	inWorld(t, func(w world) { test(&requestWorld{world: w}) })
}

// report is what a command has shown.
type report struct {
	runner.Result
	plan      *plan.Plan
	afterPlan []string // the commands that the plan suggests
	warnings  string
}

// warningSink returns a sink that adds the warnings of a run to the report.
func (r *report) warningSink() event.Sink {
	var mu sync.Mutex
	return event.SinkFunc(func(e event.Envelope) {
		mu.Lock()
		defer mu.Unlock()
		if warning, ok := e.Event.(event.Warning); ok {
			r.warnings += warning.Text + "\n"
		}
	})
}

// killed is the exit code of a command that was killed.
const killed = -1

// process passes one command's calls to the cloud.
type process struct {
	*requestWorld
	life    *rig.Life
	mu      sync.Mutex
	changed bool // it has sent a change of the service
}

func (p *process) RoundTrip(r *http.Request) (*http.Response, error) {
	changesService := rig.Changes(r) && strings.Contains(string(rig.BodyOf(r)), `"`+serviceType+`"`)
	return p.life.Change(r, func(r *http.Request) (*http.Response, error) {
		response, err := p.Cloud.RoundTrip(r)
		p.mu.Lock()
		defer p.mu.Unlock()
		p.changed = p.changed || changesService
		if p.changed && strings.HasSuffix(r.Header.Get("X-Amz-Target"), "."+p.killAfter) {
			p.life.End()
		}
		if err == nil && p.rewrite != nil {
			p.rewrite(response)
		}
		return response, err
	})
}

// run plans and runs a command with --yes and the approvals that its plan asks for, and wants an exit code.
func (w *requestWorld) run(inv command.Invocation, exit int) report {
	w.Helper()
	life, ctx := rig.NewLife(func() bool { return false })
	defer life.End()
	a := rig.NewApp(w.Dir, &process{requestWorld: w, life: life})
	life.Bind(&a.Env)
	inv.Yes = true
	inv.NoWait = w.noWait
	a.Asked = inv
	if w.timeout > 0 {
		a.Timeouts = map[string]time.Duration{serviceType: w.timeout}
	}
	r, err := w.execute(ctx, a, inv)
	w.Must(a.Close())
	if ctx.Err() != nil {
		r.Exit = killed
		w.killAfter = ""
		err = w.recover(r.warningSink())
	}
	w.Must(err)
	if r.Exit != exit {
		w.Fatalf("exit %d, want %d: %s\n%s\n%s", r.Exit, exit, r.Summary, r.reasons(), r.warnings)
	}
	if exit > 0 && len(r.Next) == 0 && r.Rollback == nil {
		w.Errorf("the result suggests no command: %s", r.Summary)
	}
	time.Sleep(time.Minute)
	return r
}

func (w *requestWorld) execute(ctx context.Context, a *app.App, inv command.Invocation) (r report, _ error) {
	w.Helper()
	selection, err := a.Selector.Select(ctx, inv, prepare.Use{OneTemplate: true})
	w.Must(err)
	polls := len(w.sent("GetResourceRequestStatus"))
	plans, err := a.Planner.Plan(ctx, selection)
	w.Must(err)
	r.plan = plans.Steps[0].Change.Plan
	r.afterPlan = a.Adviser.OnPlan(ctx, plans.Steps[0].Change, "").Next
	w.stack = r.plan.Stack
	if !r.plan.Any(func(it *plan.Item) bool { return it.Finding != nil }) && len(w.sent("GetResourceRequestStatus")) > polls {
		w.Error("the plan asked for the outcome of a request")
	}
	proposal, err := a.Runner.Propose(ctx, plans)
	w.Must(err)
	for _, it := range r.plan.Items {
		proposal.Given.Give(it.ID, it.Needs...)
	}
	sink := r.warningSink()
	run := &runner.StackRun{Err: errors.New("no run has ended")}
	_, err = a.Runner.Run(ctx, proposal, runner.Hooks{
		Began: func(*prepare.Step) event.Sink { return sink },
		Ended: func(ended *runner.StackRun) { run = ended },
	})
	r.Result = *cmp.Or(run.Result, &r.Result)
	return r, cmp.Or(err, run.Err)
}

// recover takes the lock of a killed command, as --resume does.
func (w *requestWorld) recover(sink event.Sink) error {
	status, err := w.App.StackInfo.Status(w.Context(), w.stack)
	if err != nil {
		return err
	}
	request := deploy.RecoverRequest{Stack: w.stack, Auto: true, TakeLock: status.Lock.RunID}
	_, err = w.App.Repair.Recover(w.Context(), request, prepare.Control{Sink: sink})
	return err
}

type flag func(*command.Invocation)

func accept(id string) flag {
	return func(inv *command.Invocation) { inv.Decide = []string{id + "=reclaim"} }
}

func noRefresh(inv *command.Invocation) { inv.NoRefresh = true }

// asWorkflow sets the flags of the documented pipelines.
func asWorkflow(inv *command.Invocation) {
	inv.AllOrNothing = new(true)
	inv.OnFailure = "rollback"
}

func (w *requestWorld) deploy(template string, exit int, flags ...flag) report {
	w.Helper()
	inv := command.PlanOf(w.WriteFile("shop.yaml", template), "").As(command.Deploy)
	for _, set := range flags {
		set(&inv)
	}
	return w.run(inv, exit)
}

// rollBack returns to the last complete deploy before a run.
func (w *requestWorld) rollBack(run string, exit int) report {
	w.Helper()
	inv := command.Invocation{Verb: command.Rollback, Targets: []string{run}}
	return w.run(inv, exit)
}

func (w *requestWorld) destroy() report {
	w.Helper()
	return w.run(command.Invocation{Verb: command.Destroy, Targets: []string{w.stack.String()}}, deploy.ExitDone)
}

// failNext makes the service's next request of an operation apply its values, and fail after a delay.
func (w *requestWorld) failNext(operation string, delay time.Duration) {
	w.Cloud.AddFault(awssim.Fault{Operation: operation, Target: serviceType, Kind: awssim.NotStabilized, Delay: delay, Message: breaker})
}

// allObjects is like objects, but includes the objects whose delete has begun.
func (w *requestWorld) allObjects(typ string) []*awssim.Resource {
	return lists.Filter(w.Cloud.State().Resources, func(r *awssim.Resource) bool { return r.Type == typ })
}

func (w *requestWorld) wantObjects(typ string, want int) {
	w.Helper()
	if got := len(w.allObjects(typ)); got != want {
		w.Errorf("the cloud has %d of %s, want %d", got, typ, want)
	}
}

// wantServes checks that the service's last request has succeeded, and that its task definition is the only one left
// and has an image.
func (w *requestWorld) wantServes(image string) {
	w.Helper()
	w.wantObjects(taskType, 1)
	task := w.allObjects(taskType)[0]
	if w.allObjects(serviceType)[0].Model["TaskDefinition"] != task.ID || !strings.Contains(fmt.Sprint(task.Model), image) {
		w.Errorf("the service does not run %s: %v", image, task.Model)
	}
	requests := lists.Filter(w.Cloud.State().Requests, func(r *awssim.ResourceRequest) bool { return r.Type == serviceType })
	if status := requests[len(requests)-1].Status(time.Now()); status != "SUCCESS" {
		w.Errorf("the service's last request is %s", status)
	}
}

// wantParameter checks the value of the stack's only SSM parameter.
func (w *requestWorld) wantParameter(want string) {
	w.Helper()
	parameters := w.allObjects("AWS::SSM::Parameter")
	if got := parameters[len(parameters)-1].Model["Value"]; got != want {
		w.Errorf("the parameter is %v, want %s", got, want)
	}
}

func (w *requestWorld) wantNoChanges(template string) {
	w.Helper()
	if r := w.deploy(template, deploy.ExitDone); r.plan.HasChanges() {
		w.Errorf("the plan has changes: %s", r.planned())
	}
}

func (w *requestWorld) records() []record.Record {
	w.Helper()
	found, err := w.App.Records(w.Context(), w.stack)
	w.Must(err)
	return found.Records
}

func (w *requestWorld) driftOf(id string) plan.DriftItem {
	w.Helper()
	drift, _, err := w.App.Repair.Drift(w.Context(), w.stack)
	w.Must(err)
	return drift.Items[slices.IndexFunc(drift.Items, func(it plan.DriftItem) bool { return it.ID == id })]
}

// planned returns the explanations of the plan's changes.
func (r report) planned() string {
	changes := lists.Where(r.plan.Items, (*plan.Item).CanRun)
	return words.Join("\n", lists.Map(changes, func(it *plan.Item) string { return it.Detail })...)
}

func (r report) reasons() string {
	return words.Join("\n", lists.Map(r.Items, func(it deploy.ItemResult) string { return it.Reason })...)
}
