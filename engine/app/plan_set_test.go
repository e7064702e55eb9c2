package app

import (
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/runner"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

func TestAnExporterWaitsForTheStackThatLetsGoOfItsExport(t *testing.T) { // S62
	w := newWorld(t)
	w.write("reclaim.yaml", "stacks: {api: {template: api.yaml}, data: {template: data.yaml}, web: {template: web.yaml}}")
	const topic = "Resources: {Topic: {Type: AWS::SNS::Topic}}\n"
	w.write("web.yaml", topic)
	w.write("data.yaml", topic+"Outputs: {Topic: {Value: !Ref Topic, Export: {Name: topic}}}")
	w.write("api.yaml", "Resources: {Topic: {Type: AWS::SNS::Topic, Properties: {Tags: [{Key: from, Value: !ImportValue topic}]}}}")
	all := command.PlanOf("reclaim.yaml", "")
	for _, step := range must(w.Planner.Open(w.ctx, all)).Steps {
		w.apply(0, step.Change)
	}

	// An app that no longer declares the import lists the two in any order, and without a dependency.
	s := must(w.Selector.Select(w.ctx, all, prepare.Use{}))
	slices.SortFunc(s.Members, func(a, b *prepare.Member) int { return strings.Compare(a.Name, b.Name) })
	for _, m := range s.Members {
		m.Needs = nil
	}
	w.write("api.yaml", topic)
	w.write("data.yaml", topic)
	w.Parallel = 1
	r := must(w.Planner.Plan(w.ctx, s))
	for _, step := range r.Steps {
		after := lists.Map(step.After, func(earlier *prepare.Step) string { return earlier.Name })
		if want := map[string][]string{"data": {"api"}}[step.Name]; !slices.Equal(after, want) {
			t.Errorf("%s comes after %q, want %q", step.Name, after, want)
		}
	}
}

// S12, S62: inside the window, the plans cannot yet tell that the exported object is gone and will be created again.
func TestAnImporterIsPlannedAgainIfTheRunChangesItsImport(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t)
		w.write("reclaim.yaml", "stacks: {data: {template: data.yaml, drift: undo}, web: {template: web.yaml}}")
		w.write("data.yaml", `Resources: {Api: {Type: AWS::ApiGatewayV2::Api, Properties: {Name: shop, ProtocolType: HTTP}}}
Outputs: {Api: {Value: !Ref Api, Export: {Name: api}}}`)
		w.write("web.yaml", "Resources: {Copy: {Type: AWS::SSM::Parameter, Properties: {Type: String, Value: !ImportValue api}}}")
		planBoth := func() (exporter, importer *prepare.Step) {
			r := must(w.Planner.Open(w.ctx, command.PlanOf("reclaim.yaml", "")))
			return r.Steps[0], r.Steps[1]
		}
		exporter, importer := planBoth()
		w.apply(0, exporter.Change)
		if must(w.Planner.NeedsNewPlan(w.ctx, importer)) {
			t.Error("the first plan of the importer has foreseen the export, and is outdated all the same")
		}
		w.apply(0, importer.Change)

		w.check(w.cloud.Do(awssim.Action{Op: "DeleteApi", Region: "eu-west-1", Params: map[string]any{"apiId": w.cloud.State().Apis[0].ID}}))
		exporter, importer = planBoth()
		w.apply(0, exporter.Change)
		if !must(w.Planner.NeedsNewPlan(w.ctx, importer)) {
			t.Error("the importer keeps the ID of the deleted API")
		}
		importer.Saved = importer.Change.Plan
		if _, err := w.Planner.NeedsNewPlan(w.ctx, importer); err == nil || !testtool.Says(err.Error(), words.ImportStale.With("export api")) {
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
		r := must(w.Planner.Open(w.ctx, command.PlanOf("reclaim.yaml", "")))
		w.cloud.AddFault(awssim.Fault{Operation: "AddPermission", Kind: awssim.AnsweredLate, Delay: time.Second, Times: -1})
		p := must(w.Runner.Propose(w.ctx, r))
		p.Given.GiveAll(p.Plan, plan.ApprovalChange)
		must(w.Runner.Run(w.ctx, p, runner.Hooks{}))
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
		p := must(w.Runner.Propose(w.ctx, must(w.Planner.Open(w.ctx, command.Invocation{Verb: command.Deploy, Targets: []string{"reclaim.yaml"}}))))
		p.Given.GiveAll(p.Plan, plan.ApprovalChange)
		rest := must(w.Runner.Run(w.ctx, p, runner.Hooks{})).Rest
		if rest == nil || !slices.Equal(prepare.Paths(rest.Members), []string{"web"}) {
			t.Errorf("want web left over, got %+v", rest)
		}
	})
}
