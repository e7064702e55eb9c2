package tui

import (
	"context"
	"fmt"
	"net/http"
	"os"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"reclaim/engine/app/runner"
	"reclaim/engine/app/workspace"
	"reclaim/engine/enginetest/rig"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/providers"
	"reclaim/providers/awssim"
)

// This file has the release that recovery_truth_test.go kills, and reads the truth about it from the simulated cloud.

// A releaseVariant adjusts the second release of writeEveryAction.
type releaseVariant struct {
	fails bool // the service's new tasks crash
	// reversible omits what a rollback cannot undo: the move between stacks, and the replacement that deletes first.
	reversible bool
}

// writeEveryAction writes release 1 or 2 of an app. The second release has a step of every kind.
func (w *world) writeEveryAction(n int, variant releaseVariant) {
	key := fmt.Sprint("key", n)
	data := []string{role("Worker", fmt.Sprintf("Description: release %d, Tags: [{Key: release, Value: r%[1]d}]", n))}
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
	data[len(data)-1] += "\nOutputs: {Role: {Value: !Ref WorkerRole, Export: {Name: role}}}"
	w.write("data.yaml", data...)
	w.write("web.yaml", web...)
	w.must(os.WriteFile("reclaim.yaml", []byte("stacks: {data: {template: data.yaml}, web: {template: web.yaml}}"), 0o600))
}

// subjectOf returns the resource of writeEveryAction that a logical ID, a physical ID or the name of a row refers to.
func subjectOf(name string) string {
	for _, subject := range strings.Fields("service task cluster sessions stock archive worker audit shared legacy coupons refunds") {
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
}

func (t *mortalTransport) RoundTrip(r *http.Request) (*http.Response, error) {
	isFirstPoll := strings.HasSuffix(r.Header.Get("X-Amz-Target"), ".GetResourceRequestStatus") && !t.hasPolled.Load()
	if !rig.Changes(r) && !isFirstPoll {
		return t.cloud.RoundTrip(r)
	}
	t.hasPolled.Store(isFirstPoll)
	return t.life.Change(r, t.cloud.RoundTrip)
}

// noKill is the occasion of a kill that never comes.
const noKill = 0

// runUntil runs a command with everything approved, and kills it at an occasion, counted from 1. It returns the number
// of occasions that the command has reached.
func (w *world) runUntil(occasion int, inv command.Invocation) int {
	w.Helper()
	var reached atomic.Int64
	life, ctx := rig.NewLife(func() bool { return reached.Add(1) == int64(occasion) })
	defer life.End()
	a := w.as("ci")
	a.Parallel = 1
	a.Env.OpenCloud = func(ctx context.Context, c workspace.CloudConfig, types []string) (workspace.Cloud, error) {
		transport := &mortalTransport{life: life, cloud: w.cloud}
		return providers.Open(ctx, providers.Config{Region: c.Region, Machine: c.Machine, Transport: transport}, types)
	}
	life.Bind(&a.Env)
	w.alive.Store("ci", resource.No)
	inv.Yes = true
	plans, err := a.Planner.Open(ctx, inv)
	w.must(err)
	proposal, err := a.Runner.Propose(ctx, plans)
	w.must(err)
	for _, it := range proposal.Plan.Items {
		proposal.Given.Give(it.ID, it.Needs...)
	}
	_, err = a.Runner.Run(ctx, proposal, runner.Hooks{})
	if ctx.Err() == nil {
		w.must(err)
	}
	return int(reached.Load())
}

// runSince returns a run of the command that began at a time. It prefers a run of a plan to a move, and a run that has
// stopped short to one that has succeeded.
func (w *world) runSince(began time.Time) *record.Execution {
	var runs []record.Execution
	w.must(w.store.Read(w.Context(), func(v record.View) error {
		stacks, err := v.Stacks()
		for _, stack := range stacks {
			own, err := v.Executions(stack)
			w.must(err)
			runs = append(runs, lists.Filter(own, func(run record.Execution) bool { return !run.Began.Before(began) })...)
		}
		return err
	}))
	planned := lists.Where(runs, func(run *record.Execution) bool { return run.Plan != "" })
	return slices.Concat(lists.Filter(planned, (*record.Execution).HasStoppedShort), planned, []*record.Execution{&runs[0]})[0]
}

// An objectID names an object of writeEveryAction. Only the second release makes a second generation.
type objectID struct {
	subject string
	gen     int
}

// cloudTruth is what the simulated cloud has, and what one command has sent to it.
type cloudTruth struct {
	settings map[objectID]string // of each object that exists and is not being deleted
	busy     map[string]bool     // the subjects that AWS is working on
	failed   map[string]bool     // the subjects with a refused call or a failed request
	calls    []changingCall
}

type changingCall struct {
	subject string
	deletes bool
}

// truth reads the cloud. The first release ended with the call firstRelease, and the command began after the call before.
func (w *world) truth(firstRelease, before int) cloudTruth {
	truth := cloudTruth{settings: map[objectID]string{}, busy: map[string]bool{}, failed: map[string]bool{}}
	add := func(name string, birth awssim.Birth, settings ...any) {
		id := objectID{subjectOf(name), 1}
		if birth.MadeBy > firstRelease && id.subject != "refunds" {
			id.gen = 2
		}
		truth.settings[id] = fmt.Sprintln(settings...)
	}
	state := w.cloud.State()
	for _, r := range state.Roles {
		add(r.Name, r.Birth, *r.Description, r.Tags["release"])
	}
	for _, g := range state.LogGroups {
		add(g.Name, g.Birth, g.RetentionInDays, g.Tags[resource.TagStack], g.Tags[resource.TagResource])
	}
	for _, t := range state.Tables {
		if t.DeletedTill.IsZero() {
			add(t.Name, t.Birth, t.Keys)
		}
		if t.CreatedTill.After(time.Now()) {
			truth.busy[subjectOf(t.Name)] = true
		}
	}
	for _, r := range state.Resources {
		add(r.Type, r.Birth, r.Model["TaskDefinition"])
	}
	for _, r := range state.Requests {
		if r.MadeBy > before {
			truth.busy[subjectOf(r.Type)] = r.EndsAt.After(time.Now())
			truth.failed[subjectOf(r.Type)] = r.Code != "" && !r.EndsAt.After(time.Now())
		}
	}
	for _, call := range w.cloud.LogAfter(before) {
		if call.Changing {
			subject := subjectOf(fmt.Sprint(call.Params["TypeName"], call.Operation, call.Target))
			deletes := strings.HasPrefix(call.Operation, "Delete") || strings.HasPrefix(call.Operation, "Deregister")
			truth.calls = append(truth.calls, changingCall{subject, deletes})
			truth.failed[subject] = truth.failed[subject] || !call.Executed
		}
	}
	return truth
}

func (c cloudTruth) has(id objectID) bool { return c.settings[id] != "" }

func (c cloudTruth) wasSent(call changingCall) bool { return slices.Contains(c.calls, call) }
