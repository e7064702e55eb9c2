package tui

import (
	"context"
	"fmt"
	"maps"
	"net/http"
	"os"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/runner"
	"reclaim/engine/app/workspace"
	"reclaim/engine/enginetest/rig"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/providers"
	"reclaim/providers/awssim"
)

// This file has the release that recovery_truth_test.go stops, and reads the truth about it from the simulated cloud.

// A releaseVariant adjusts the second release of writeEveryAction.
type releaseVariant struct {
	fails bool // the service's new tasks crash
	// reversible omits what a rollback cannot undo: the move between stacks, and the replacement that deletes first.
	reversible bool
	// seeds adds a custom resource whose handler fails.
	seeds bool
}

// The secrets of the second release. No screen may show them.
const noEchoValue, referencedSecret = "hunter2zebra", "walrus7mango"

// writeEveryAction writes release 1 or 2 of an app. The second release has a step of every kind.
func (w *world) writeEveryAction(n int, variant releaseVariant) {
	key := fmt.Sprint("key", n)
	tags := fmt.Sprintf("{Key: release, Value: r%d}", n)
	var parameters string
	if n == 2 && !variant.reversible {
		tags += `, {Key: pin, Value: !Ref Pin}, {Key: token, Value: "{{resolve:secretsmanager:token}}"}`
		parameters = "\nParameters: {Pin: {Type: String, NoEcho: true, Default: " + noEchoValue + "}}"
	}
	data := []string{role("Worker", fmt.Sprintf("Description: release %d, Tags: [%s]", n, tags))}
	web := []string{
		unnamedTable("Sessions", key), // It is created first.
		with("UpdateReplacePolicy: Retain", unnamedTable("Archive", key)),
		"Cluster: {Type: AWS::ECS::Cluster}",
		"Task: {Type: AWS::ECS::TaskDefinition, Properties: {Family: task, ContainerDefinitions: " +
			fmt.Sprintf(`[{Name: web, Image: "web:%d", Memory: 128, Environment: [{Name: ROLE, Value: !ImportValue role}]}]}}`, n),
		"Service: {Type: AWS::ECS::Service, DependsOn: [Sessions, Archive], " +
			"Properties: {Cluster: !Ref Cluster, TaskDefinition: !Ref Task, DesiredCount: 2}}",
	}
	if n == 1 {
		data = append(data, logs("Audit", 7))
		web = append(web, logs("Legacy", 7), with(retain, logs("Coupons", 7)))
	} else {
		data = append(data, logs("AuditLogs", 7), logs("Refunds", 7))
	}
	if n == 1 || variant.reversible {
		web = append(web, table("Stock", "key1"))
		data = append(data, logs("Shared", 7))
	} else {
		web = append(web, table("Stock", key), logs("Shared", 7)) // The table keeps its name, so it is deleted first.
	}
	if variant.seeds {
		data = append(data, with("DependsOn: [WorkerRole, Refunds]", seed))
	}
	data[len(data)-1] += parameters + "\nOutputs: {Role: {Value: !Ref WorkerRole, Export: {Name: role}}}"
	w.write("data.yaml", data...)
	w.write("web.yaml", web...)
	w.must(os.WriteFile("reclaim.yaml", []byte("stacks: {data: {template: data.yaml}, web: {template: web.yaml}}"), 0o600))
}

const seed = `Seed: {Type: Custom::Seed, Properties: {ServiceToken: "arn:aws:lambda:eu-west-1:123456789012:function:shop-seed"}}`

// deployFailingHandler deploys the function of seed, in its own stack.
func (w *world) deployFailingHandler() {
	mayLog := `ManagedPolicyArns: ["arn:aws:iam::aws:policy/service-role/AWSLambdaBasicExecutionRole"]`
	w.deploy("tools.yaml", role("Tool", "Description: tool, "+mayLog),
		strings.Replace(function("Seed", 128, "pass"), "SeedRole", "ToolRole", 1))
	w.cloud.HandleCustomResources(func(r *awssim.CustomRequest) {
		r.Log("KeyError: customers")
		r.Answer(map[string]any{"Status": "FAILED", "Reason": "the migration crashed"})
	})
}

// subjectOf returns the resource of writeEveryAction that a logical ID, a physical ID or the name of a row refers to.
func changedResource(name string) string {
	const subjects = "service task cluster sessions stock archive worker audit shared legacy coupons refunds seed"
	for subject := range strings.FieldsSeq(subjects) {
		if strings.Contains(strings.ToLower(name), subject) {
			return subject
		}
	}
	return ""
}

func wholeApp(verb string) command.Invocation {
	return command.Invocation{Verb: verb, Targets: []string{"reclaim.yaml"}}
}

// secondRelease prepares the second release, and returns its command. The service's update takes ten minutes.
func (w *world) secondRelease(variant releaseVariant) command.Invocation {
	w.writeEveryAction(2, variant)
	w.byHand("CreateSecret", map[string]any{"Name": "token", "SecretString": referencedSecret,
		"ClientRequestToken": strings.Repeat("a", 32)}, nil)
	if variant.seeds {
		w.deployFailingHandler()
	}
	fault := awssim.Fault{Operation: "UpdateResource", Kind: awssim.Slow, Delay: 10 * time.Minute}
	if variant.fails {
		fault.Kind = awssim.RolledBack
		fault.Code = "NotStabilized"
		fault.Message = "OutOfMemory"
	}
	w.cloud.AddFault(fault)
	inv := wholeApp(command.Deploy)
	inv.Moves = []string{"data:Audit=data:AuditLogs", plan.MoveNone}
	if !variant.reversible {
		inv.Moves = append(inv.Moves, "data:Shared=web:Shared")
	}
	return inv
}

// mortalTransport sends the calls of a run that can be killed. The first read of a request's status is an occasion for a
// kill too, so that a run can die while AWS works on a request whose ID is stored.
type mortalTransport struct {
	life      *rig.Life
	cloud     *awssim.Server
	hasPolled atomic.Bool // since the last changing call

	changes atomic.Int64
	mishap  mishap
	stop    chan struct{}
}

func (t *mortalTransport) RoundTrip(r *http.Request) (*http.Response, error) {
	isFirstPoll := strings.HasSuffix(r.Header.Get("X-Amz-Target"), ".GetResourceRequestStatus") && !t.hasPolled.Load()
	if !rig.Changes(r) && !isFirstPoll {
		return t.cloud.RoundTrip(r)
	}
	t.hasPolled.Store(isFirstPoll)
	if !isFirstPoll {
		number := int(t.changes.Add(1))
		if t.mishap == (mishap{cancelled, number}) {
			close(t.stop)
		}
		if t.mishap.ending == denied && number >= t.mishap.occasion {
			t.cloud.ClearFaults()
			t.cloud.AddFault(awssim.Fault{Operation: "*", Kind: awssim.Denied})
		}
	}
	return t.life.Change(r, t.cloud.RoundTrip)
}

// An ending is a way to stop a command.
type ending string

const (
	undisturbed ending = ""
	killed      ending = "kill"
	cancelled   ending = "cancel"
	denied      ending = "deny"
)

// A mishap stops a command at an occasion, counted from 1. A kill has the occasions of a rig.Life. The other endings
// come at a changing call, and a denial also applies to all later ones.
type mishap struct {
	ending   ending
	occasion int
}

// runUntil runs a command with everything approved, and returns the number of occasions for each ending. began is called
// when the run of a plan begins, and may be nil.
func (w *world) runUntil(m mishap, inv command.Invocation, began beginnings) map[ending]int {
	w.Helper()
	var reached atomic.Int64
	life, ctx := rig.NewLife(func() bool { return m == mishap{killed, int(reached.Add(1))} })
	defer life.End()
	transport := &mortalTransport{life: life, cloud: w.cloud, mishap: m, stop: make(chan struct{})}
	a := w.as("ci")
	a.Parallel = 1
	a.Asked.Run = inv.Run
	a.Env.OpenCloud = func(ctx context.Context, c workspace.CloudConfig, types []string) (workspace.Cloud, error) {
		return providers.Open(ctx, providers.Config{Region: c.Region, Machine: c.Machine, Transport: transport}, types)
	}
	life.Bind(&a.Env)
	w.alive.Store("ci", resource.Yes)
	defer w.alive.Store("ci", resource.No)
	inv.Yes = true
	plans, err := a.Planner.Open(ctx, inv)
	w.must(err)
	proposal, err := a.Runner.Propose(ctx, plans)
	w.must(err)
	for _, it := range proposal.Plan.Items {
		proposal.Given.Give(it.ID, it.Needs...)
	}
	_, err = a.Runner.Run(ctx, proposal, runner.Hooks{Stop: transport.stop, Began: func(*prepare.Step) event.Sink { return began }})
	if ctx.Err() == nil {
		w.must(err)
	}
	changes := int(transport.changes.Load())
	return map[ending]int{killed: int(reached.Load()), cancelled: changes, denied: changes}
}

// beginnings is a sink that is called when the run of a plan begins. It may be nil.
type beginnings func(event.Began)

func (report beginnings) Emit(e event.Envelope) {
	if run, begins := e.Event.(event.Began); begins && run.Verb != record.VerbMove && report != nil {
		report(run)
	}
}

// runsSince returns the runs of all stacks that began at a time or later.
func (w *world) runsSince(began time.Time) (runs []record.Run) {
	w.must(w.store.Read(w.Context(), func(v record.View) error {
		stacks, err := v.Stacks()
		for _, stack := range stacks {
			own, err := v.Runs(stack)
			w.must(err)
			runs = append(runs, lists.Filter(own, func(run record.Run) bool { return !run.Began.Before(began) })...)
		}
		return err
	}))
	return runs
}

// runSince returns a run of the command that began at a time. It prefers a run of a plan to a move, and a run that has
// stopped short to one that has succeeded.
func (w *world) runSince(began time.Time) *record.Run {
	runs := w.runsSince(began)
	planned := lists.Where(runs, func(run *record.Run) bool { return run.Plan != "" })
	return slices.Concat(lists.Filter(planned, (*record.Run).HasStoppedShort), planned, []*record.Run{&runs[0]})[0]
}

// An objectID names an object of writeEveryAction. Only the second release makes a second generation.
type objectID struct {
	subject string
	gen     int
}

// cloudTruth is what the simulated cloud has, and what one command has sent to it.
type cloudTruth struct {
	settings map[objectID]properties // of each object that exists and is not being deleted
	busy     map[string]bool         // the subjects that AWS is working on
	failed   map[changingCall]bool   // the calls that were refused, or whose requests have failed
	calls    []changingCall
}

// properties has some values of an object, by their paths in a plan.
type properties map[string]string

type changingCall struct {
	subject string
	deletes bool
}

// truth reads the cloud. The first release ended with the call firstRelease, and the command began after the call before.
func (w *world) truth(firstRelease, before int) cloudTruth {
	truth := cloudTruth{settings: map[objectID]properties{}, busy: map[string]bool{}, failed: map[changingCall]bool{}}
	add := func(name string, birth awssim.Birth, settings properties) {
		id := objectID{changedResource(name), 1}
		if birth.MadeBy > firstRelease && id.subject != "refunds" {
			id.gen = 2
		}
		truth.settings[id] = settings
	}
	state := w.cloud.State()
	for _, r := range state.Roles {
		add(r.Name, r.Birth, properties{"Description": *r.Description, "Tags[release]": r.Tags["release"]})
	}
	for _, g := range state.LogGroups {
		if !strings.HasPrefix(g.Name, "/aws/lambda/") {
			owner := g.Tags[resource.TagStack] + ":" + g.Tags[resource.TagResource]
			add(g.Name, g.Birth, properties{"RetentionInDays": fmt.Sprint(g.RetentionInDays), "owner": owner})
		}
	}
	for _, t := range state.Tables {
		if t.DeletedTill.IsZero() {
			add(t.Name, t.Birth, properties{"KeySchema": fmt.Sprint(t.Keys)})
		}
		if t.CreatedTill.After(time.Now()) {
			truth.busy[changedResource(t.Name)] = true
		}
	}
	for _, r := range state.Resources {
		add(r.Type, r.Birth, properties{"TaskDefinition": fmt.Sprint(r.Model["TaskDefinition"])})
	}
	for _, r := range state.Requests {
		if r.MadeBy > before {
			truth.busy[changedResource(r.Type)] = r.EndsAt.After(time.Now())
			truth.failed[changingCall{subject: changedResource(r.Type)}] = r.Code != "" && !r.EndsAt.After(time.Now())
		}
	}
	for _, call := range w.cloud.LogAfter(before) {
		if call.Changing {
			subject := changedResource(fmt.Sprint(call.Params["TypeName"], call.Operation, call.Target))
			sent := changingCall{subject, strings.HasPrefix(call.Operation, "Delete") || strings.HasPrefix(call.Operation, "Deregister")}
			if call.Service == "s3" { // The bucket for the handler's response is no resource of the app.
				sent = changingCall{subject: "seed"}
			} else {
				truth.calls = append(truth.calls, sent)
			}
			truth.failed[sent] = truth.failed[sent] || !call.Executed || call.Operation == "Invoke"
		}
	}
	return truth
}

func (c cloudTruth) has(id objectID) bool { return c.settings[id] != nil }

// hasAsIn reports whether an object exists, and has the same values as in another state of the cloud.
func (c cloudTruth) hasAsIn(other cloudTruth, id objectID) bool {
	return c.has(id) && maps.Equal(c.settings[id], other.settings[id])
}

func (c cloudTruth) wasSent(call changingCall) bool { return slices.Contains(c.calls, call) }
