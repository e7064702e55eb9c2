package deploy_test

import (
	"errors"
	"maps"
	"strings"
	"testing"

	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/input/template"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/planner"
	"reclaim/engine/words"
	"reclaim/providers"
	"reclaim/providers/awssim"
)

const jobsExport = "Outputs: {Arn: {Value: !GetAtt Jobs.Arn, Export: {Name: jobs}}}\n"

// importRequest plans another stack that imports the export jobs.
func (w *world) importRequest() deploy.Request {
	defer func(name string) { w.stack.Name = name }(w.stack.Name)
	w.stack.Name = "importer"
	parsed, err := template.Parse("b.yaml", []byte(stack(setting("Copy", "!ImportValue jobs"))))
	must(w.t, err)
	binding := template.Binding{Stack: w.stack.Name, Scope: w.stack.Scope, Schemas: providers.Lookup}
	g, err := planner.Bind(w.t.Context(), w.planEnv(), parsed, binding, w.stack, w.runs(), nil)
	must(w.t, err)
	return approved(w.plan(g), g)
}

// outputs returns the stored outputs that are known, by name.
func (w *world) outputs() map[string]string {
	out := map[string]string{}
	for _, o := range record.LastOutputs(w.runs()) {
		if text, known := o.Value.Str(); known {
			out[o.Name] = text
		}
	}
	return out
}

func wantCode(t *testing.T, err error, code words.Code) {
	t.Helper()
	if f, _ := errors.AsType[words.Message](err); f.Code != code {
		t.Errorf("got %v, want %s", err, code)
	}
}

// S62
func TestAnExportEndsWithItsResource(t *testing.T) {
	testtool.Concurrent(t)
	for _, olderVersion := range []bool{false, true} {
		w := newWorld(t)
		wantDone(t, w.deploy(stack(logs, entry("Jobs", "SQS::Queue", "", "DependsOn: Logs"))+
			"Outputs: {Arn: {Value: !GetAtt Jobs.Arn, Export: {Name: jobs}}, Logs: {Value: !Ref Logs, Export: {Name: logs}}}\n"))
		if olderVersion {
			run := w.runs()[0]
			run.OutputSources = nil
			lock, err := w.store.Acquire(t.Context(), record.Lock{Stack: w.stack, RunID: run.ID, Verb: run.Verb})
			must(t, err)
			must(t, w.store.Release(t.Context(), lock.Fence(), run))
		}
		w.sim.AddFault(awssim.Fault{Operation: "DeleteLogGroup", Kind: awssim.Denied})
		w.exits(deploy.ExitError, w.destroy())
		if got := w.outputs(); !maps.Equal(got, map[string]string{"Logs": "/orders/app"}) {
			t.Errorf("older version %v: the outputs are %v", olderVersion, got)
		}
	}
}

// S62
func TestNobodyBeginsToImportWhatIsBeingDeleted(t *testing.T) {
	testtool.Concurrent(t)
	w := newWorld(t)
	wantDone(t, w.deploy(stack(jobsQueue)+jobsExport))
	importer := w.importRequest()
	var refusal error
	env := w.env()
	env.Sink = event.SinkFunc(func(e event.Envelope) {
		if _, began := e.Event.(event.Began); began {
			_, refusal = deploy.Run(t.Context(), w.env(), importer)
		}
	})
	o, err := deploy.Run(t.Context(), env, approved(w.planDestroy(), nil))
	must(t, err)
	wantDone(t, o)
	wantCode(t, refusal, words.ImportStale)
}

// S62
func TestAnExportIsWithdrawnWhileItsResourceMakesWayForOneOfTheSameName(t *testing.T) {
	testtool.Concurrent(t)
	const role = "RoleName: jobs, AssumeRolePolicyDocument: " +
		"{Statement: [{Effect: Allow, Action: 'sts:AssumeRole', Principal: {Service: lambda.amazonaws.com}}]}"
	text := func(id string) string {
		return stack(entry(id, "IAM::Role", role)) + "Outputs: {Name: {Value: !Ref " + id + ", Export: {Name: jobs}}}\n"
	}
	w := newWorld(t)
	wantDone(t, w.deploy(text("Old")))
	importer := w.importRequest()
	var refusal error
	env := w.env()
	env.Sink = event.SinkFunc(func(e event.Envelope) {
		if _, began := e.Event.(event.Began); began {
			_, refusal = deploy.Run(t.Context(), w.env(), importer)
		}
	})
	o, err := deploy.Run(t.Context(), env, w.request(text("New")))
	must(t, err)
	wantDone(t, o)
	wantCode(t, refusal, words.ImportStale)
	wantDone(t, w.run(w.importRequest()))
}

// S62
func TestNoRunEndsAnExportThatWasImportedAfterItsPlan(t *testing.T) {
	testtool.Concurrent(t)
	w := newWorld(t)
	wantDone(t, w.deploy(stack(jobsQueue)+jobsExport))
	requests := []deploy.Request{approved(w.planDestroy(), nil), w.request(stack(namedQueue("Jobs", "tasks")) + jobsExport), w.request(stack(jobsQueue, logs))}
	wantDone(t, w.run(w.importRequest()))
	before := len(w.sim.Log())
	for _, r := range requests {
		_, err := deploy.Run(t.Context(), w.env(), r)
		wantCode(t, err, words.StackImported)
	}
	if len(w.changing(before)) > 0 || len(w.outputs()) != 1 {
		t.Errorf("sent %v; outputs %v", w.changing(before), w.outputs())
	}
}

// S62
func TestAnUnforeseenReplacementEndsNoImportedExport(t *testing.T) {
	testtool.Concurrent(t)
	w := newWorld(t)
	export := strings.Replace(jobsExport, "Jobs.", "Alarm.", 1)
	wantDone(t, w.deploy(stack(alarm("1"))+export))
	wantDone(t, w.run(w.importRequest()))
	w.refuseUpdates()
	w.exits(deploy.ExitBlocked, w.run(w.allowing(stack(alarm("2"))+export, "Alarm", plan.ApprovalReplace)))
	if w.executed("CreateResource") != 1 || len(w.outputs()) != 1 {
		t.Errorf("%d creates; outputs %v", w.executed("CreateResource"), w.outputs())
	}
}

// S62
func TestOutputsFollowTheChangesThatRan(t *testing.T) {
	testtool.Concurrent(t)
	text := func(v string) string {
		return "Parameters: {P: {Type: String, Default: " + v + "}}\n" + stack(setting("Ran", "!Ref P"), setting("Held", "!Ref P")) +
			"Outputs: {P: {Value: !Ref P}, Ran: {Value: !GetAtt Ran.Value}, Held: {Value: !Sub '${Held.Type} ${P}'}}\n"
	}
	w := newWorld(t)
	wantDone(t, w.deploy(text("old")))
	w.exits(deploy.ExitBlocked, w.run(w.withholding(text("new"), "Held")))
	if got := w.outputs(); !maps.Equal(got, map[string]string{"P": "old", "Ran": "new", "Held": "String old"}) {
		t.Errorf("after a part: %v", got)
	}
	wantDone(t, w.deploy(text("new")))
	if got := w.outputs(); !maps.Equal(got, map[string]string{"P": "new", "Ran": "new", "Held": "String new"}) {
		t.Errorf("after all: %v", got)
	}
}

// S62
func TestADeployThatSentNothingHasImportedNothing(t *testing.T) {
	testtool.Concurrent(t)
	w := newWorld(t)
	wantDone(t, w.deploy(stack(jobsQueue)+jobsExport))
	importer := w.importRequest()
	exporter := w.stack
	w.stack = importer.Plan.Stack
	wantDone(t, w.deploy(stack(logs)))
	w.stack = exporter
	unapproved := w.importRequest()
	unapproved.Approvals = nil
	w.exits(deploy.ExitBlocked, w.run(unapproved))
	wantDone(t, w.destroy())
}
