package deploy_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/record"
	"reclaim/engine/planner"
	"reclaim/engine/planner/crossstack"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

const jobsQueue = "  Jobs: {Type: AWS::SQS::Queue, Properties: {QueueName: jobs, DelaySeconds: 1}}\n"

func (w *world) deleteJobsQueue() {
	w.stranger("DeleteQueue", map[string]any{"QueueUrl": w.records()["Jobs"].Physical})
	w.clock.tick(time.Hour)
}

// S22
func TestAPlanAsksForTheReplacementsThatFollow(t *testing.T) {
	w := newWorld(t)
	w.undoDrift()
	text := stack(role, fn, jobsQueue,
		"  Source: {Type: AWS::Lambda::EventSourceMapping, Properties: {FunctionName: !Ref Fn, EventSourceArn: !GetAtt Jobs.Arn}}\n")
	wantDone(t, w.deploy(text))
	renamed := strings.Replace(text, "QueueName: jobs", "QueueName: tasks", 1)
	wantDone(t, w.deploy(renamed))
	w.wantNoop(renamed)

	w.deleteJobsQueue() // it returns with the same ARN
	it := w.plan(w.graph(renamed)).Item("Source", 0)
	if it.FlagsBeyond(nil) != nil || !slices.Contains(it.ReplacementFlags(), "Source") {
		t.Errorf("needs %v, and may need %v", it.Needs, it.MayNeed)
	}
}

// S28
func TestAPermissionsConditionIsNeverIgnored(t *testing.T) {
	w := newWorld(t)
	const condition = `, SourceAccount: "123456789012"`
	narrow := stack(role, fn, "  Call: {Type: AWS::Lambda::Permission, Properties: "+
		`{FunctionName: !Ref Fn, Action: "lambda:InvokeFunction", Principal: s3.amazonaws.com`+condition+"}}\n")
	wantDone(t, w.deploy(narrow))
	wantDone(t, w.deploy(strings.Replace(narrow, condition, "", 1)))
	wantDone(t, w.deploy(narrow))
	if gen := w.records()["Call"].Gen; gen != 3 {
		t.Errorf("version %d, want a new one for the dropped and for the added condition", gen)
	}
	w.wantNoop(narrow)
}

func TestAnImportedExportCannotMoveToAReusedLogicalID(t *testing.T) {
	w := newWorld(t)
	const export = "Outputs: {Arn: {Value: !GetAtt Jobs.Arn, Export: {Name: jobs}}}\n"
	wantDone(t, w.deploy(stack(jobsQueue, "  Other: {Type: AWS::SQS::Queue, DeletionPolicy: Retain}\n")))
	w.exits(0, w.deploy(stack(jobsQueue)+export))
	wantDone(t, w.run(w.importRequest()))
	moved := stack(jobsQueue, "  Other: {Type: AWS::SQS::Queue}\n") + strings.Replace(export, "Jobs.", "Other.", 1)
	wantCode(t, w.importersRefusal(moved), words.ExportMoves)
}

// importersRefusal returns why a template cannot be deployed without the stack that imports from it, or nil.
func (w *world) importersRefusal(text string) error {
	p, err := planner.Make(w.t.Context(), w.planEnv(), w.graph(text), w.stack, planner.Options{})
	if err != nil {
		return err
	}
	impacts, err := crossstack.Impacts(w.t.Context(), w.store, p)
	if i := slices.IndexFunc(impacts, crossstack.Impact.NeedsFollower); i >= 0 {
		return impacts[i].Refusal(p)
	}
	return err
}

func TestARollbackWithdrawsTheExportsOfWhatItDeleted(t *testing.T) {
	for more, want := range map[string]int{"": 0, ", Role: {Value: !GetAtt Role.Arn, Export: {Name: role}}": 1} {
		w := newWorld(t)
		wantDone(t, w.deploy(stack(role)))
		o := w.deploy(stack(role, jobsQueue) + "Outputs: {Arn: {Value: !GetAtt Jobs.Arn, Export: {Name: jobs}}" + more + "}\n")
		wantDone(t, w.run(approved(w.planRollback(o.RunID), nil)))
		must(t, w.planEnv().Store.Read(t.Context(), func(v record.View) error {
			exports, err := record.Exports(v, w.stack.Scope)
			if _, stale := exports["jobs"]; stale || len(exports) != want {
				t.Errorf("exports: %v", exports)
			}
			return err
		}))
	}
}

func TestAnImportedExportDoesNotPreventARepair(t *testing.T) {
	w := newWorld(t)
	w.undoDrift()
	text := stack(jobsQueue) + "Outputs: {Arn: {Value: !GetAtt Jobs.Arn, Export: {Name: jobs}}}\n"
	wantDone(t, w.deploy(text))
	wantDone(t, w.run(w.importRequest()))

	refuses := func(from, to string) {
		t.Helper()
		err := w.importersRefusal(strings.Replace(text, from, to, 1))
		if err == nil || !testtool.Says(err.Error(), words.ExportMoves.With("jobs", "importer")) {
			t.Errorf("%s: %v", to, err)
		}
	}
	text = strings.Replace(text, "DelaySeconds: 1", "DelaySeconds: 2", 1)
	w.sim.AddFault(awssim.Fault{Operation: "SetQueueAttributes", Kind: awssim.Denied})
	w.exits(deploy.ExitError, w.deploy(text))
	refuses("QueueName: jobs", "QueueName: tasks")
	wantDone(t, w.deploy(text))

	w.deleteJobsQueue()
	refuses("Jobs.Arn", "Jobs.QueueUrl")
	must(t, w.importersRefusal(text))
	w.sim.AddFault(awssim.Fault{Operation: "CreateQueue", Kind: awssim.Denied})
	w.exits(deploy.ExitError, w.deploy(text))
	wantDone(t, w.deploy(text))
	w.wantNoop(text)
}
