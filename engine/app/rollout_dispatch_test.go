package app

import (
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

func stepAfter(path string, after ...*Step) *Step {
	return &Step{Member: &Member{Path: path, Name: path}, After: after, Change: &Change{Plan: &plan.Plan{}}}
}

func wantSteps(t *testing.T, got []*Step, want string) {
	t.Helper()
	if paths := strings.Join(Paths(membersOf(got)), " "); paths != want {
		t.Errorf("got the steps %q, want %q", paths, want)
	}
}

// startNow returns the steps that may begin, as if they had.
func startNow(d *dispatcher) (started []*Step) {
	for s := d.next(); s != nil; s = d.next() {
		d.states[s] = stepRuns
		started = append(started, s)
	}
	return started
}

func TestAStepWaitsAlsoThroughOneThatIsLeftOut(t *testing.T) {
	a := stepAfter("a")
	c := stepAfter("c", stepAfter("b", a))
	d := (&App{}).newDispatcher([]*Step{a, c})
	wantSteps(t, startNow(d), "a")
	d.states[a] = stepSucceeded
	wantSteps(t, startNow(d), "c")
}

func TestAStepThatNeedsANewPlanHoldsUpOnlyItsDependents(t *testing.T) {
	a, b := stepAfter("a"), stepAfter("b")
	d := (&App{}).newDispatcher([]*Step{a, b, stepAfter("after-a", a), stepAfter("after-b", b)})
	wantSteps(t, startNow(d), "a b")
	d.states[a] = stepPutBack
	d.states[b] = stepSucceeded
	wantSteps(t, startNow(d), "after-b")
}

func TestWithOneCallAtATimeStacksTakeTurns(t *testing.T) {
	a, b := stepAfter("a"), stepAfter("b")
	d := (&App{Options: Options{Parallel: 1}}).newDispatcher([]*Step{a, b})
	wantSteps(t, startNow(d), "a")
	d.states[a] = stepFailed
	wantSteps(t, startNow(d), "")
}

func TestStacksThatMoveResourcesIntoTheSameStackTakeTurns(t *testing.T) { // S68
	x, y, other := stepAfter("x"), stepAfter("y"), stepAfter("other")
	for _, s := range []*Step{x, y} {
		s.Change.Plan.Moves = []record.Move{{From: record.Address{Stack: s.Name, ID: "R"}, To: record.Address{Stack: "z", ID: s.Name}}}
	}
	y.tieTo([]*Step{other, x})
	wantSteps(t, y.After, "x")
}

func TestAnExporterWaitsForTheStackThatLetsGoOfItsExport(t *testing.T) { // S62
	w := newWorld(t)
	w.write("reclaim.yaml", "stacks: {api: {template: api.yaml}, data: {template: data.yaml}, web: {template: web.yaml}}")
	const topic = "Resources: {Topic: {Type: AWS::SNS::Topic}}\n"
	w.write("web.yaml", topic)
	w.write("data.yaml", topic+"Outputs: {Topic: {Value: !Ref Topic, Export: {Name: topic}}}")
	w.write("api.yaml", "Resources: {Topic: {Type: AWS::SNS::Topic, Properties: {Tags: [{Key: from, Value: !ImportValue topic}]}}}")
	all := command.PlanOf("reclaim.yaml", "")
	for _, step := range must(w.Open(w.ctx, all)).Steps {
		w.apply(0, step.Change)
	}

	// An app that no longer declares the import lists the two in any order, and without a dependency.
	s := must(w.Select(w.ctx, all, Use{}))
	slices.SortFunc(s.Members, func(a, b *Member) int { return strings.Compare(a.Name, b.Name) })
	for _, m := range s.Members {
		m.needs = nil
	}
	w.write("api.yaml", topic)
	w.write("data.yaml", topic)
	w.Parallel = 1
	r := must(w.Plan(w.ctx, s))
	w.Parallel = 0
	wantSteps(t, startNow(w.newDispatcher(r.Steps)), "api web")
}

// S12, S62: inside the window, the plans cannot yet tell that the exported object is gone and will be created again.
func TestAnImporterIsPlannedAgainIfTheRunChangesItsImport(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t)
		w.write("reclaim.yaml", "stacks: {data: {template: data.yaml}, web: {template: web.yaml}}")
		w.write("data.yaml", `Resources: {Api: {Type: AWS::ApiGatewayV2::Api, Properties: {Name: shop, ProtocolType: HTTP}}}
Outputs: {Api: {Value: !Ref Api, Export: {Name: api}}}`)
		w.write("web.yaml", "Resources: {Copy: {Type: AWS::SSM::Parameter, Properties: {Type: String, Value: !ImportValue api}}}")
		planBoth := func() (exporter, importer *Step) {
			r := must(w.Open(w.ctx, command.PlanOf("reclaim.yaml", "")))
			return r.Steps[0], r.Steps[1]
		}
		exporter, importer := planBoth()
		w.apply(0, exporter.Change)
		if must(w.needsNewPlan(w.ctx, importer)) {
			t.Error("the first plan of the importer has foreseen the export, and is outdated all the same")
		}
		w.apply(0, importer.Change)

		w.check(w.cloud.Do(awssim.Action{Op: "DeleteApi", Region: "eu-west-1", Params: map[string]any{"apiId": w.cloud.State().Apis[0].ID}}))
		exporter, importer = planBoth()
		w.apply(0, exporter.Change)
		if !must(w.needsNewPlan(w.ctx, importer)) {
			t.Error("the importer keeps the ID of the deleted API")
		}
		importer.Saved = importer.Change.Plan
		if _, err := w.needsNewPlan(w.ctx, importer); err == nil || !testtool.Says(err.Error(), words.ImportStale.With("export api")) {
			t.Errorf("a saved plan of the importer gives %v", err)
		}
	})
}

func TestStacksThatAddToOneFunctionTakeTurnsAtIt(t *testing.T) { // S39, S71
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t)
		w.apply(0, w.plan(function+"Outputs: {Fn: {Value: !Ref Fn, Export: {Name: fn}}}"))
		w.write("reclaim.yaml", "stacks: {a: {template: grant.yaml}, b: {template: grant.yaml}}")
		w.write("grant.yaml", `Resources:
  Grant: {Type: AWS::Lambda::Permission, Properties: {FunctionName: !ImportValue fn, Action: lambda:InvokeFunction, Principal: sns.amazonaws.com}}`)
		r := must(w.Open(w.ctx, command.PlanOf("reclaim.yaml", "")))
		w.cloud.AddFault(awssim.Fault{Operation: "AddPermission", Kind: awssim.AnsweredLate, Delay: time.Second, Times: -1})
		w.check(w.inOrder(r.Steps, func(step *Step) error {
			grants := plan.Grants{}
			grants.GiveAll(step.Change.Plan, plan.GrantChange)
			_, err := w.App.apply(w.ctx, granted(step.Change, grants, command.Run{}), Control{})
			return err
		}))
		added := lists.Filter(w.cloud.Log(), func(r awssim.Request) bool { return r.Operation == "AddPermission" })
		if len(added) != 2 || added[1].At.Sub(added[0].At) < time.Second {
			t.Errorf("want the second permission sent after the answer to the first, got %+v", added)
		}
	})
}

func TestNoStackStartsWhileAFailedOneFinishesItsCalls(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t)
		w.write("reclaim.yaml", "stacks: {jobs: {template: jobs.yaml}, data: {template: data.yaml}, web: {template: web.yaml}}")
		w.write("jobs.yaml", "Resources: {Slow: {Type: AWS::Logs::LogGroup}, Denied: {Type: AWS::SQS::Queue, DependsOn: First}, First: {Type: AWS::S3::Bucket}}")
		w.write("data.yaml", "Resources: {Topic: {Type: AWS::SNS::Topic}}\nOutputs: {Topic: {Value: !Ref Topic, Export: {Name: topic}}}")
		w.write("web.yaml", "Resources: {Copy: {Type: AWS::SSM::Parameter, Properties: {Type: String, Value: !ImportValue topic}}}")
		w.cloud.AddFault(awssim.Fault{Operation: "CreateQueue", Kind: awssim.Denied})
		w.cloud.AddFault(awssim.Fault{Operation: "CreateTopic", Kind: awssim.AnsweredLate, Delay: 8 * time.Second})
		w.cloud.AddFault(awssim.Fault{Operation: "CreateLogGroup", Kind: awssim.AnsweredLate, Delay: 16 * time.Second})
		p := must(w.Propose(w.ctx, must(w.Open(w.ctx, command.Invocation{Verb: command.Deploy, Targets: []string{"reclaim.yaml"}}))))
		p.Given.GiveAll(p.Plan, plan.GrantChange)
		rest := must(w.Run(w.ctx, p, Hooks{})).Rest
		if rest == nil || !slices.Equal(Paths(rest.Members), []string{"web"}) {
			t.Errorf("want web left over, got %+v", rest)
		}
	})
}
