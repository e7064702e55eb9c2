package scenarios

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"reclaim/engine/app/prepare"
	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/rig"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/action"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

func queue(delay, timeout int) string {
	return fmt.Sprintf("Resources:\n  Queue: {Type: AWS::SQS::Queue, Properties: {DelaySeconds: %d, VisibilityTimeout: %d}}", delay, timeout)
}

func (w rollbackWorld) wantQueue(delay, timeout int) {
	w.Helper()
	model := w.objects(queueType)[0].Model
	if got, want := fmt.Sprint(model["DelaySeconds"], " ", model["VisibilityTimeout"]), fmt.Sprint(delay, " ", timeout); got != want {
		w.Errorf("the queue has the delay and timeout %s, want %s", got, want)
	}
}

func says(notes []string, message words.Message) bool {
	return slices.ContainsFunc(notes, func(note string) bool { return testtool.Says(note, message) })
}

func TestAllRunsSinceTheLastCompleteDeployAreUndone(t *testing.T) { // S24
	inRollbackWorld(t, func(w rollbackWorld) {
		const topic = "\n  Topic: {Type: AWS::SNS::Topic}"
		good := w.deploy(queue(1, 10))
		first := w.fail(queue(2, 10) + topic + failsAfter("Queue, Topic"))
		second := w.fail(queue(3, 10) + topic + failsAfter("Queue"))
		part := w.plan(queue(3, 20) + topic)
		only := rig.Approved(part)
		only.Only = []string{"Queue"}
		third := w.Apply(part, only, deploy.ExitDone).RunID

		back := w.planRollback(second)
		if p := back.Plan; p.Basis.AsOf != good || !says(p.Notes, words.RollbackUndoesMore.With(first+", "+third)) {
			w.Errorf("it returns to %s, with the notes %q", p.Basis.AsOf, p.Notes)
		}
		w.apply(back, deploy.ExitDone)
		w.wantQueue(1, 10)
		w.wantNothingToDo(w.plan(queue(1, 10)))
	})
}

func TestAValueThatSomebodyHasSetGoesBackOnlyByName(t *testing.T) { // S24
	inRollbackWorld(t, func(w rollbackWorld) {
		w.deploy(queue(1, 10))
		run := w.fail(queue(2, 10) + failsAfter("Queue"))
		w.setOutside(queueType, "DelaySeconds", 7)

		back := w.planRollback(run)
		w.wantItem(back, "Queue", action.Update, words.RollbackThirdValue)
		yes := plan.Approvals{}
		yes.GiveAll(back.Plan, plan.ApprovalChange)
		w.Apply(back, rig.Consent{Approvals: yes.Items(back.Plan)}, deploy.ExitBlocked)
		w.wantQueue(7, 10)

		w.rollBack(run)
		w.wantQueue(1, 10)
	})
}

func TestDriftThatTheRunsDidNotCauseStays(t *testing.T) { // S24
	const extra = "\n  Topic: {Type: AWS::SNS::Topic}"
	for name, delay := range map[string]int{"in a resource that they changed": 2, "in one that they did not": 1} {
		t.Run(name, func(t *testing.T) {
			inRollbackWorld(t, func(w rollbackWorld) {
				w.deploy(queue(1, 10))
				run := w.fail(queue(delay, 10) + extra + failsAfter("Queue, Topic"))
				w.setOutside(queueType, "VisibilityTimeout", 99)
				w.rollBack(run)
				w.wantQueue(1, 99)
				w.want("what a deploy keeps", w.plan(queue(1, 10)).Plan.Item("Queue", 0).KeptPaths(), "[VisibilityTimeout]")
			})
		})
	}
}

func TestAnUpdateWithoutAnAnswerGoesBack(t *testing.T) { // S31
	inRollbackWorld(t, func(w rollbackWorld) {
		w.deploy(queue(1, 10))
		w.Cloud.AddFault(awssim.Fault{Operation: "SetQueueAttributes", Kind: awssim.ExecutedUnanswered, Times: -1})
		run := w.fail(queue(2, 10))
		w.Cloud.ClearFaults()
		w.Cloud.AddFault(awssim.Fault{Operation: "SetQueueAttributes", Kind: awssim.NotExecutedUnanswered, Times: -1})
		w.fail(queue(3, 10))
		w.Cloud.ClearFaults()
		w.wantQueue(2, 10)

		back := w.planRollback(run)
		if it := w.wantItem(back, "Queue", action.Update); slices.Contains(it.Needs, plan.ApprovalOverwrite) {
			w.Errorf("our own value is taken for a stranger's: %s", it.Detail)
		}
		w.apply(back, deploy.ExitDone)
		w.wantQueue(1, 10)
	})
}

func TestGoingBackToAShorterRetentionLosesData(t *testing.T) { // S25
	inRollbackWorld(t, func(w rollbackWorld) {
		const logs = "Resources:\n  Logs: {Type: AWS::Logs::LogGroup, Properties: {RetentionInDays: %d}}"
		w.deploy(fmt.Sprintf(logs, 30))
		change := w.plan(fmt.Sprintf(logs, 90) + failsAfter("Logs"))
		r := rig.Approved(change)
		r.OnFailure = command.Rollback
		run := w.Apply(change, r, deploy.ExitBlocked).RunID
		if it := w.wantItem(w.planRollback(run), "Logs", action.Update); !slices.Contains(it.Needs, plan.ApprovalDataLoss) {
			w.Errorf("it needs only %v", it.Needs)
		}
	})
}

// replaced is a queue with a parameter that points at it.
func replaced(name string) string {
	return "Resources:\n  Queue: {Type: AWS::SQS::Queue, Properties: {QueueName: " + name + "}}" +
		"\n  Url: {Type: AWS::SSM::Parameter, Properties: {Type: String, Value: !Ref Queue}}"
}

func TestAReplacementGoesBackInThreeSteps(t *testing.T) { // S23
	inRollbackWorld(t, func(w rollbackWorld) {
		w.deploy(replaced("a"))
		run := w.fail(replaced("b") + failsAfter("Url"))
		w.fail(replaced("c") + failsAfter("Url"))
		before := len(w.Cloud.Log())
		w.rollBack(run)
		if got := w.sentSince(before); !slices.Equal(got, []string{"PutParameter", "DeleteQueue", "DeleteQueue"}) {
			w.Errorf("it sent %v", got)
		}
		w.wantNothingToDo(w.plan(replaced("a")))
	})
}

func TestADeployReturnsToAVersionThatWasRolledBackAndKept(t *testing.T) { // S23
	inRollbackWorld(t, func(w rollbackWorld) {
		w.deploy(replaced("a"))
		back := w.planRollback(w.fail(replaced("b") + failsAfter("Url")))
		yes := plan.Approvals{}
		yes.GiveAll(back.Plan, plan.ApprovalChange)
		w.Apply(back, rig.Consent{Approvals: yes.Items(back.Plan)}, deploy.ExitBlocked)

		again := w.plan(replaced("b"))
		w.wantItem(again, "Queue", action.Replace, words.ReturnsToOld)
		w.apply(again, deploy.ExitDone)
		w.wantNothingToDo(w.plan(replaced("b")))
	})
}

func TestAnOldVersionThatIsBeingDeletedBlocksItsUsersAndTheNewOnesDelete(t *testing.T) { // S23
	inRollbackWorld(t, func(w rollbackWorld) {
		w.deploy(replaced("a"))
		w.Cloud.AddFault(awssim.Fault{Operation: "DeleteQueue", Kind: awssim.NotExecutedUnanswered, Times: -1})
		run := w.fail(replaced("b"))
		w.Cloud.ClearFaults()
		back := w.planRollback(run)
		w.wantItem(back, "Queue", action.Blocked)
		w.wantItem(back, "Url", action.Blocked)
		if back.Plan.HasChanges() {
			w.Errorf("something can run: %+v", back.Plan.Items)
		}
	})
}

func TestAnOldVersionWhoseDeleteWasRefusedComesBack(t *testing.T) { // S23
	inRollbackWorld(t, func(w rollbackWorld) {
		w.deploy(replaced("a"))
		w.Cloud.AddFault(awssim.Fault{Operation: "DeleteQueue", Kind: awssim.Denied})
		w.rollBack(w.fail(replaced("b")))
		w.wantNothingToDo(w.plan(replaced("a")))
	})
}

func TestARollbackCreatesAReplacedQueueAgain(t *testing.T) { // S24
	inRollbackWorld(t, func(w rollbackWorld) {
		w.deploy(replaced("a"))
		back := w.planRollback(w.deploy(replaced("b")))
		w.wantItem(back, "Queue", action.Replace, words.RollbackCreatesAgain)
		w.apply(back, deploy.ExitDone)
		w.wantNothingToDo(w.plan(replaced("a")))
	})
}

func TestWhatWasTakenOverStays(t *testing.T) { // S4
	inRollbackWorld(t, func(w rollbackWorld) {
		w.deploy(queue(1, 10))
		w.Must(w.Cloud.Do(awssim.Action{Op: "CreateLogGroup", Params: map[string]any{"logGroupName": "/theirs"}}))
		file := w.WriteFile("web.yaml", queue(2, 10)+"\n  Logs: {Type: AWS::Logs::LogGroup, Properties: {LogGroupName: /theirs}}")
		change, err := rig.Plan(w.Context(), w.App, rig.Request{Target: file, TakeOver: []string{"Logs"}})
		w.Must(err)
		back := w.planRollback(w.apply(change, deploy.ExitDone))
		if back.Plan.Item("Logs", 0) != nil || !says(back.Plan.Notes, words.RollbackNotCreated.With("Logs")) {
			w.Errorf("%+v, with the notes %q", back.Plan.Items, back.Plan.Notes)
		}
	})
}

func TestAnExportThatAnotherStackHasImportedStays(t *testing.T) { // S62
	inRollbackWorld(t, func(w rollbackWorld) {
		w.deploy(queue(1, 10))
		run := w.fail(queue(2, 10) + failsAfter("Queue") + "\nOutputs: {Url: {Value: !Ref Queue, Export: {Name: url}}}")
		file := w.WriteFile("user.yaml", "Resources: {P: {Type: AWS::SSM::Parameter, Properties: {Type: String, Value: !ImportValue url}}}")
		user, err := rig.Plan(w.Context(), w.App, rig.Request{Target: file})
		w.Must(err)
		w.apply(user, deploy.ExitDone)
		if _, err := w.tryRollback(run); err == nil || !testtool.Says(err.Error(), words.ExportRollsBack.With("url", "user", "reclaim rollback e-*")) {
			w.Errorf("got %v", err)
		}
	})
}

func TestTheTargetsParametersAndAnswersReturn(t *testing.T) {
	inRollbackWorld(t, func(w rollbackWorld) {
		const template = `
Parameters: {Delay: {Type: Number}, Timeout: {Type: AWS::SSM::Parameter::Value<String>, Default: /latest}}
Resources:
  Queue: {Type: AWS::SQS::Queue, Properties: {DelaySeconds: !Ref Delay, VisibilityTimeout: !Ref Timeout}}`
		publish := func(latest string) {
			text := "Resources: {P: {Type: AWS::SSM::Parameter, Properties: {Name: /latest, Type: String, Value: '" + latest + "'}}}"
			change, err := rig.Plan(w.Context(), w.App, rig.Request{Target: w.WriteFile("vendor.yaml", text)})
			w.Must(err)
			w.apply(change, deploy.ExitDone)
		}
		publish("10")
		w.deploy(template, "Delay=1")
		publish("20")
		w.rollBack(w.fail(template+failsAfter("Queue"), "Delay=2"))
		w.wantQueue(1, 10)

		w.deploy(template)
		w.wantQueue(1, 20)
	})
}

// S48: a release's Update gets a new physical ID. Only an ID that names an object lets the rollback do without an Update.
func TestACustomResourceGoesBackToItsOldObjectOrGetsItsOldProperties(t *testing.T) {
	const logStream = "2026/01/31/[$LATEST]0f3"
	for name, c := range map[string]struct {
		idPrefix string
		want     []string
	}{
		"an object":    {"", []string{"Delete b b"}},
		"a log stream": {logStream, []string{"Update b a", "Delete b b"}},
	} {
		t.Run(name, func(t *testing.T) {
			inRollbackWorld(t, func(w rollbackWorld) {
				var requests []string
				w.Cloud.HandleCustomResources(func(r *awssim.CustomRequest) {
					requests = append(requests, fmt.Sprint(r.RequestType, " ", strings.TrimPrefix(r.PhysicalID, logStream), " ", r.ResourceProperties["Name"]))
					if r.RequestType == "Delete" {
						r.Answer(nil)
						return
					}
					r.Answer(map[string]any{"PhysicalResourceId": fmt.Sprint(c.idPrefix, r.ResourceProperties["Name"])})
				})
				custom := func(name string) string {
					return function("Code: {ZipFile: "+name+"}") +
						"\n  Thing: {Type: Custom::Thing, Properties: {ServiceToken: !GetAtt Fn.Arn, Name: " + name + "}}" +
						"\n  Reader: {Type: AWS::SSM::Parameter, Properties: {Type: String, Value: !Ref Thing}}"
				}
				mayReplace := func(change *prepare.Change) rig.Consent {
					approvals := plan.ApprovalsOf(rig.Approved(change).Approvals)
					approvals.Give("Thing", plan.ApprovalReplace, plan.ApprovalDataLoss)
					return rig.Consent{Approvals: approvals.Items(change.Plan)}
				}
				w.deploy(custom("a"))
				change := w.plan(custom("b") + failsAfter("Reader"))
				back := w.planRollback(w.Apply(change, mayReplace(change), deploy.ExitError).RunID)
				before := len(w.Cloud.Log())
				requests = nil
				w.Apply(back, mayReplace(back), deploy.ExitDone)
				if !slices.Equal(requests, c.want) || w.sentSince(before)[0] != "UpdateFunctionCode" {
					w.Errorf("the handler got %q, want %q; the calls were %v", requests, c.want, w.sentSince(before))
				}
				readsOldID := func(r *awssim.Resource) bool { return r.Model["Value"] == c.idPrefix+"a" }
				if !slices.ContainsFunc(w.objects("AWS::SSM::Parameter"), readsOldID) {
					w.Errorf("the reader lacks the old ID")
				}
				w.wantNothingToDo(w.plan(custom("a")))
			})
		})
	}
}

// function is a template of a function with more properties, which must include its code.
func function(more string) string {
	return `Resources:
  Role:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: {Statement: [{Effect: Allow, Principal: {Service: lambda.amazonaws.com}, Action: sts:AssumeRole}]}
  Fn: {Type: AWS::Lambda::Function, Properties: {Role: !GetAtt Role.Arn, Runtime: python3.13, Handler: index.handler, ` + more + "}}"
}

func TestAMoveIsReversedAndItsObjectStays(t *testing.T) { // S24
	const two = "Resources:\n  %s: {Type: AWS::SQS::Queue}\n  %s: {Type: AWS::SQS::Queue, Properties: {DelaySeconds: %d}}"
	for name, c := range map[string]struct {
		first, second string
		moves         []string
	}{
		"renamed": {"A", "C", []string{"B=C"}},
		"swapped": {"B", "A", []string{"A=B", "B=A"}},
	} {
		t.Run(name, func(t *testing.T) {
			inRollbackWorld(t, func(w rollbackWorld) {
				good := fmt.Sprintf(two, "A", "B", 1)
				w.deploy(good)
				file := w.WriteFile("web.yaml", fmt.Sprintf(two, c.first, c.second, 2)+failsAfter(c.first+", "+c.second))
				change, err := rig.Plan(w.Context(), w.App, rig.Request{Target: file, Moves: c.moves})
				w.Must(err)
				run := w.apply(change, deploy.ExitError)
				before := len(w.Cloud.Log())
				w.rollBack(run)
				if sent := w.sentSince(before); slices.Contains(sent, "DeleteQueue") || slices.Contains(sent, "CreateQueue") {
					w.Errorf("it sent %v", sent)
				}
				w.wantNothingToDo(w.planRollback(run))
				w.wantNothingToDo(w.plan(good))
			})
		})
	}
}

func TestANewObjectUnderAMovedOnesIDDoesNotPassForIt(t *testing.T) { // S24
	inRollbackWorld(t, func(w rollbackWorld) {
		const moved = "Resources:\n  Moved: {Type: AWS::SQS::Queue}"
		w.deploy("Resources:\n  Jobs: {Type: AWS::SQS::Queue}")
		change, err := rig.Plan(w.Context(), w.App, rig.Request{Target: w.WriteFile("web.yaml", moved), Moves: []string{"Jobs=Moved"}})
		w.Must(err)
		run := w.apply(change, deploy.ExitDone)
		w.deploy(moved + "\n  Jobs: {Type: AWS::SQS::Queue}")
		back := w.planRollback(run)
		w.wantItem(back, "Jobs", action.Blocked, words.RollbackIDTaken)
		if back.Plan.HasChanges() {
			w.Errorf("something can run: %+v", back.Plan.Items)
		}
	})
}

func TestAnUnansweredRemovalOfTheLastPropertyIsNoDrift(t *testing.T) { // S31
	inRollbackWorld(t, func(w rollbackWorld) {
		const good = "Resources:\n  Key: {Type: AWS::KMS::Key, Properties: {Description: ours}}"
		w.deploy(good)
		w.Cloud.AddFault(awssim.Fault{Operation: "UpdateResource", Kind: awssim.ExecutedUnanswered, Times: -1})
		run := w.fail("Resources:\n  Key: {Type: AWS::KMS::Key}")
		w.Cloud.ClearFaults()
		w.rollBack(run)
		w.wantNothingToDo(w.plan(good))
	})
}

func TestAValueThatWasDroppedAndThenSetOutsideGoesBackOnlyByName(t *testing.T) { // S24
	inRollbackWorld(t, func(w rollbackWorld) {
		w.deploy(queue(1, 10))
		run := w.deploy("Resources:\n  Queue: {Type: AWS::SQS::Queue, Properties: {VisibilityTimeout: 10}}")
		w.setOutside(queueType, "DelaySeconds", 7)
		w.wantItem(w.planRollback(run), "Queue", action.Update, words.RollbackThirdValue)
	})
}
