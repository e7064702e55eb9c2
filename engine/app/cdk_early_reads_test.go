package app

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/runner"
	"reclaim/engine/app/workspace"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
	"reclaim/store"
	"reclaim/store/bucket"
)

// An appWorld has a deployed CDK app. Each stack has a log group that is named like it, and Api imports from Data.
// Edge is in another region.
type appWorld struct {
	*world
	meanwhile func() // is called while the app runs, and lasts as long
	notes     []string
}

const threeStacks = `{"artifacts": {
	"Data": {"type": "aws:cloudformation:stack", "properties": {"templateFile": "data.yaml"}},
	"Api": {"type": "aws:cloudformation:stack", "displayName": "Prod/Api", "properties": {"templateFile": "api.yaml"}, "dependencies": ["Data"]},
	"Edge": {"type": "aws:cloudformation:stack", "properties": {"templateFile": "edge.yaml"}, "environment": "aws://unknown-account/us-east-1"}}}`

func groupNamed(name string, days int, more string) string {
	return fmt.Sprintf("Resources: {Logs: {Type: AWS::Logs::LogGroup, Properties: {LogGroupName: %s, RetentionInDays: %d%s}}}\n", name, days, more)
}

// inApp runs a test on the simulated clock. prepare may change the application before its first deploy.
func inApp(t *testing.T, prepare func(*world), test func(*appWorld)) {
	testtool.Concurrent(t)
	synctest.Test(t, func(t *testing.T) {
		w := &appWorld{world: newWorld(t), meanwhile: func() {}}
		if prepare != nil {
			prepare(w.world)
		}
		w.Notify = func(note string) {
			w.notes = append(w.notes, note)
			if note == "busy" { // The app has not ended until its output is read.
				w.meanwhile()
			}
		}
		w.check(os.Mkdir("src", 0o700))
		w.write("cdk.json", `{"app": "echo busy && cp src/* $CDK_OUTDIR"}`)
		w.write("src/manifest.json", threeStacks)
		w.write("src/data.yaml", groupNamed("data", 1, "")+"Outputs: {Name: {Value: !Ref Logs, Export: {Name: data}}}")
		w.write("src/api.yaml", groupNamed("api", 1, ", Tags: [{Key: of, Value: !ImportValue data}]"))
		w.write("src/edge.yaml", groupNamed("edge", 1, ""))
		w.deploy(w.App, ".")
		time.Sleep(time.Hour)
		w.notes = nil
		test(w)
	})
}

func (w *appWorld) deploy(a *App, targets ...string) {
	w.t.Helper()
	p := must(a.Runner.Propose(w.ctx, must(a.Planner.Open(w.ctx, command.Invocation{Verb: command.Deploy, Targets: targets}))))
	p.Given.GiveAll(p.Plan, plan.ApprovalChange)
	must(a.Runner.Run(w.ctx, p, runner.Hooks{Ended: func(run *runner.StackRun) {
		if !run.Succeeded() {
			w.t.Errorf("%s: %v %+v", run.Step.Path, run.Err, run.Result)
		}
	}}))
}

// groupsRead lists the log groups that some calls have read, each as often as it was.
func groupsRead(calls []awssim.Request) string {
	var names []string
	for _, call := range calls {
		if call.Operation == "DescribeLogGroups" {
			names = append(names, call.Target)
		}
	}
	slices.Sort(names)
	return strings.Join(names, " ")
}

// wantReads checks what a command reads while its app runs, and what afterwards. Once the early reads are done, the app lasts for then.
func (w *appWorld) wantReads(early, late string, then, do func()) {
	w.t.Helper()
	seen := len(w.cloud.Log())
	w.meanwhile = func() {
		time.Sleep(10 * time.Second)
		if got := groupsRead(w.cloud.LogAfter(seen)); got != early {
			w.t.Errorf("while the app ran, %q was read, want %q", got, early)
		}
		if then != nil {
			then()
		}
		seen = len(w.cloud.Log())
	}
	do()
	if got := groupsRead(w.cloud.LogAfter(seen)); got != late {
		w.t.Errorf("after the app had run, %q was read, want %q", got, late)
	}
}

// plansNoChange returns a command that plans the app, and expects that all is as it should be.
func (w *appWorld) plansNoChange(inv command.Invocation) func() {
	return func() {
		inv.Verb = command.Plan
		inv.Targets = append([]string{"."}, inv.Targets...)
		for _, step := range must(w.Planner.Open(w.ctx, inv)).Steps {
			if !step.Change.Plan.Unchanged() {
				w.t.Errorf("%s has changes: %v", step.Path, step.Change.Plan.Counts())
			}
		}
	}
}

func (w *appWorld) plansAll() func() { return w.plansNoChange(command.Invocation{}) }

func TestTheLastDeployIsReadWhileTheAppRuns(t *testing.T) {
	inApp(t, nil, func(w *appWorld) {
		before := len(w.cloud.Log())
		w.wantReads("api data edge", "", nil, w.plansAll())
		checks := slices.DeleteFunc(w.cloud.LogAfter(before), func(r awssim.Request) bool { return r.Service != "sts" })
		if len(checks) != 2 {
			w.t.Errorf("the account was checked %d times, want once for each region", len(checks))
		}
		if want := words.AppRunningAndReading.With("cdk.json", "Prod/Api, Data, Edge").String(); w.notes[0] != want {
			w.t.Errorf("the first note is %q, want %q", w.notes[0], want)
		}
	})
}

func TestOnlyWhatThePlanWillNeedIsReadEarly(t *testing.T) {
	inApp(t, nil, func(w *appWorld) {
		named := command.Invocation{Targets: []string{"Prod/*"}}
		w.wantReads("api data", "", nil, w.plansNoChange(named))
		named.Exclusively = true
		w.wantReads("api", "", nil, w.plansNoChange(named))
		w.wantReads("", "api data edge", nil, w.plansNoChange(command.Invocation{Inputs: command.Inputs{Context: []string{"stage=dev"}}}))
		w.wantReads("", "edge", nil, w.plansNoChange(command.Invocation{Once: command.Once{Only: []string{"Edge:Logs"}}}))

		data := must(w.FindStack(w.ctx, "Data"))
		w.wantReads("data", "", nil, func() { must(w.Planner.PlanStack(w.ctx, data)) })

		w.Asked.NoRefresh = true
		w.wantReads("", "", nil, w.plansAll())
	})
}

func TestCommandsThatMakeNoPlanReadNothingEarly(t *testing.T) {
	inApp(t, nil, func(w *appWorld) {
		inv := command.PlanOf(".", "")
		w.wantReads("", "", nil, func() { must(w.Selector.Select(w.ctx, inv, prepare.Use{Alone: true, NamesOnly: true})) })
		before := len(w.cloud.Log())
		must(w.Selector.Select(w.ctx, inv, prepare.Use{Offline: true}))
		if calls := w.cloud.LogAfter(before); len(calls) > 0 {
			w.t.Errorf("an offline command has called %s", calls[0].Operation)
		}
	})
}

func TestAStackInAnotherScopeThanGuessedIsReadThere(t *testing.T) { // S1
	inApp(t, nil, func(w *appWorld) {
		w.write("src/manifest.json", strings.Replace(threeStacks, "us-east-1", "us-west-2", 1))
		w.wantReads("edge", "edge", nil, func() {
			edge := w.planOne(command.Invocation{Verb: command.Plan, Targets: []string{".", "Edge"}}).Plan
			if edge.Items[0].Action != action.Create {
				w.t.Errorf("the plan for %s is to %s", edge.Stack, edge.Items[0].Action)
			}
		})
	})
}

func TestAnOldReadIsMadeAgain(t *testing.T) { // S45
	inApp(t, nil, func(w *appWorld) {
		w.wantReads("api data edge", "api data edge", func() { time.Sleep(time.Minute) }, w.plansAll())
	})
}

func TestAnObjectThatWasJustWrittenIsNotReadEarly(t *testing.T) { // S12
	inApp(t, nil, func(w *appWorld) {
		w.write("src/edge.yaml", groupNamed("edge", 3, ""))
		w.deploy(w.App, ".")
		w.wantReads("api data", "edge", nil, w.plansAll())
	})
}

func TestAReadThatFailedOrFoundNothingIsMadeAgain(t *testing.T) {
	inApp(t, nil, func(w *appWorld) {
		w.cloud.AddFault(awssim.Fault{Operation: "DescribeLogGroups", Target: "api", Kind: awssim.Denied})
		w.wantReads("api data edge", "api", nil, w.plansAll())

		w.check(w.cloud.Do(awssim.Action{Op: "DeleteLogGroup", Region: "us-east-1", Params: map[string]any{"logGroupName": "edge"}}))
		w.wantReads("api data edge", "edge", nil, func() { must(w.Planner.Open(w.ctx, command.PlanOf(".", ""))) })
	})
}

// joinTeam makes an application use a team store, through one machine's copy.
func joinTeam(a *App, copyDir string) store.Place {
	shared := fileutil.Absolute("shared")
	place := store.Place{Dir: copyDir, Team: &store.Team{URL: "file://" + shared, Bucket: bucket.Folder(shared)}}
	a.StorePath = place.Team.URL
	a.OpenStore = func(string, workspace.StoreOptions) (workspace.Store, error) {
		return store.Open(place.Dir, store.Options{Team: place.Team})
	}
	return place
}

// A colleague deploys the same edit while the app runs. The early read would make that look like drift, and an old copy like an edit.
func TestADeployWhileTheAppRunsVoidsTheReadsOfItsScope(t *testing.T) {
	testtool.Long(t)
	for name, team := range map[string]bool{"local store": false, "team store": true} {
		t.Run(name, func(t *testing.T) {
			prepare := func(w *world) {
				if team {
					must(store.Init(w.ctx, joinTeam(w.App, "ours"), func(string, ...any) {}))
				}
			}
			inApp(t, prepare, func(w *appWorld) {
				w.check(w.Close())
				colleague := New(&workspace.Workspace{Env: w.Env, Options: w.Options})
				if team {
					joinTeam(colleague, "theirs")
				}
				w.write("src/data.yaml", strings.Replace(string(must(os.ReadFile("src/data.yaml"))), "Days: 1", "Days: 3", 1))
				w.wantReads("api data edge", "api data", func() {
					w.deploy(colleague, "src", "Data") // It takes the store's lock, so we do not hold that.
					w.check(colleague.Close())
				}, w.plansAll())
			})
		})
	}
}

func TestARunReadsAgainWhatWasReadEarly(t *testing.T) { // S17
	inApp(t, nil, func(w *appWorld) {
		w.write("src/edge.yaml", groupNamed("edge", 7, ""))
		byHand := awssim.Action{Op: "PutRetentionPolicy", Region: "us-east-1", Params: map[string]any{"logGroupName": "edge", "retentionInDays": 5}}
		var c *prepare.Change
		w.wantReads("edge", "", func() { w.check(w.cloud.Do(byHand)) }, func() {
			c = w.planOne(command.Invocation{Verb: command.Plan, Targets: []string{".", "Edge"}})
		})
		var r runner.Result
		calls := w.callsOf(func() { r = w.apply(4, c) })
		if r.Items[0].Result != event.Stale || slices.ContainsFunc(calls, func(r awssim.Request) bool { return r.Changing }) {
			w.t.Errorf("the run has gone by the early read: %+v", r.Items)
		}
	})
}

// The simulated clock would go on only if the command waited for an answer.
func TestTheEarlyReadingEndsWithTheApp(t *testing.T) {
	for _, slow := range []awssim.Fault{
		{Operation: "GetCallerIdentity", Skip: 1, Kind: awssim.AnsweredLate, Delay: 5 * time.Second},
		{Operation: "DescribeLogGroups", Target: "edge", Kind: awssim.AnsweredLate, Delay: 5 * time.Second},
		{Operation: "DescribeLogGroups", Target: "edge", Kind: awssim.Throttled, Times: -1},
	} {
		for _, ending := range []string{"succeeds", "fails", "is interrupted"} {
			t.Run(fmt.Sprint(slow.Operation, " ", slow.Kind, ", the app ", ending), func(t *testing.T) {
				inApp(t, nil, func(w *appWorld) { w.endsWithTheApp(slow, ending) })
			})
		}
	}
}

func (w *appWorld) endsWithTheApp(slow awssim.Fault, ending string) {
	ctx, interrupt := context.WithCancel(w.ctx)
	defer interrupt()
	if ending == "fails" {
		w.write("cdk.json", `{"app": "echo busy && false"}`)
	}
	w.cloud.AddFault(slow)
	var ended time.Time
	w.meanwhile = func() {
		time.Sleep(time.Second)
		if ending == "is interrupted" {
			interrupt()
		}
		ended = time.Now()
	}
	s, err := w.Selector.Select(ctx, command.PlanOf(".", ""), prepare.Use{})
	if (err == nil) != (ending == "succeeds") || errors.Is(err, context.Canceled) != (ending == "is interrupted") {
		w.t.Fatalf("the error is %v", err)
	}
	if !time.Now().Equal(ended) {
		w.t.Error("the command has waited for the early reading")
	}
	if calls := w.callsOf(func() { time.Sleep(30 * time.Second) }); len(calls) > 0 {
		w.t.Errorf("%s was called after the app had ended", calls[0].Operation)
	}
	if err != nil {
		return
	}
	w.cloud.ClearFaults()
	if got := groupsRead(w.callsOf(func() { must(w.Planner.Plan(ctx, s)) })); !strings.Contains(got, "edge") {
		w.t.Errorf("the plan has read %q, and not what was cut short", got)
	}
}

func TestAnAppThatFailsLeavesNoStore(t *testing.T) { // S35
	w := newWorld(t)
	w.write("cdk.json", `{"app": "false"}`)
	if _, err := w.Planner.Open(w.ctx, command.PlanOf(".", "")); err == nil {
		t.Error("the failure is not reported")
	}
	if _, err := os.Stat(w.StorePath); !errors.Is(err, os.ErrNotExist) {
		t.Errorf("a store was made: %v", err)
	}
}
