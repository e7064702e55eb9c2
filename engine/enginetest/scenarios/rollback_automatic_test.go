package scenarios

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/runner"
	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/rig"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/providers/awssim"
)

const (
	topicType = "AWS::SNS::Topic"
	events    = "\n  Events: {Type: AWS::SNS::Topic}"
	alerts    = "\n  Alerts: {Type: AWS::SNS::Topic}"
)

// deployOnly deploys one resource, so that the run is not complete.
func (w rollbackWorld) deployOnly(change *prepare.Change, id string) {
	w.Helper()
	r := rig.Approved(change)
	r.Only = []string{id}
	w.Apply(change, r, deploy.ExitDone)
}

// failAndRollBack runs a plan as --on-failure rollback --undo-updates does, with --allow-data-loss for some resources.
func (w rollbackWorld) failAndRollBack(change *prepare.Change, exit int, losses ...string) runner.Result {
	w.Helper()
	r := rig.Approved(change)
	r.OnFailure = command.Rollback
	r.AllowDataLoss = losses
	return w.Apply(change, r, exit)
}

func (w rollbackWorld) planMoving(template string, moves ...string) *prepare.Change {
	w.Helper()
	change, err := rig.Plan(w.Context(), w.App, rig.Request{Target: w.WriteFile("web.yaml", template), Moves: moves})
	w.Must(err)
	return change
}

// wantRecords wants exactly these IDs in the stack that a run belongs to, each as often as it has versions.
func (w rollbackWorld) wantRecords(run string, want ...string) {
	w.Helper()
	stack, err := w.App.StackInfo.FindRun(w.Context(), run)
	w.Must(err)
	found, err := w.App.Records(w.Context(), stack)
	w.Must(err)
	var ids []string
	for _, r := range found.Records {
		ids = append(ids, r.ID)
	}
	slices.Sort(ids)
	if !slices.Equal(ids, want) {
		w.Errorf("the stack has %v, want %v", ids, want)
	}
}

func TestAnAutomaticRollbackKeepsWhatAnEarlierRunCreated(t *testing.T) { // S24
	testtool.Long(t)
	for name, policy := range map[string]string{"deleted": "Delete", "let go": "Retain"} {
		t.Run("it is not "+name, func(t *testing.T) {
			inRollbackWorld(t, func(w rollbackWorld) {
				const exported = "Outputs:\n  Events: {Value: !Ref Events, Export: {Name: events}}\n"
				earlier := exported + queue(1, 10) + "\n  Events: {Type: AWS::SNS::Topic, DeletionPolicy: " + policy + "}"
				w.deploy(queue(1, 10))
				w.fail(earlier + failsAfter("Events"))
				result := w.failAndRollBack(w.plan(earlier+alerts+failsAfter("Alerts")), deploy.ExitBlocked)
				w.wantRecords(result.RunID, "Events", "Queue")
				if len(result.Outputs) != 1 || result.Outputs[0].Value.HasUnknown() {
					w.Errorf("the outputs are %v", result.Outputs)
				}
				further := "rollback " + result.RunID
				if !slices.ContainsFunc(result.Next, func(line string) bool { return strings.Contains(line, further) }) {
					w.Errorf("it suggests %q", result.Next)
				}
				w.rollBack(result.RunID)
				w.wantRecords(result.RunID, "Queue")
			})
		})
	}
}

func TestAnAutomaticRollbackSkipsAnEarlierUpdateAndStillUndoesItsDependents(t *testing.T) { // S24
	testtool.Long(t)
	const user = "\n  Url: {Type: AWS::SSM::Parameter, Properties: {Type: String, Value: !Sub '%s ${Queue}'}}"
	for name, timeout := range map[string]int{"changed only earlier": 10, "changed by both": 20} {
		t.Run(name, func(t *testing.T) {
			inRollbackWorld(t, func(w rollbackWorld) {
				w.deploy(queue(1, 10) + fmt.Sprintf(user, "old"))
				w.fail(queue(2, 10) + fmt.Sprintf(user, "old") + failsAfter("Queue"))
				w.failAndRollBack(w.plan(queue(2, timeout)+fmt.Sprintf(user, "new")+failsAfter("Url")), deploy.ExitBlocked)
				w.wantQueue(2, timeout)
				w.wantNothingToDo(w.plan(queue(2, timeout) + fmt.Sprintf(user, "old")))
			})
		})
	}
}

func TestWhatAWSRefusedEarlierDoesNotLimitAnAutomaticRollback(t *testing.T) { // S24
	inRollbackWorld(t, func(w rollbackWorld) {
		w.deploy(queue(1, 10))
		for _, operation := range []string{"SetQueueAttributes", "CreateTopic"} {
			w.Cloud.AddFault(awssim.Fault{Operation: operation, Kind: awssim.Denied, Times: -1})
		}
		w.fail(queue(1, 10) + events)
		w.fail(queue(2, 10))
		w.Cloud.ClearFaults()
		result := w.failAndRollBack(w.plan(queue(2, 10)+events+failsAfter("Queue, Events")), deploy.ExitError)
		w.wantRecords(result.RunID, "Queue")
		w.wantQueue(1, 10)
	})
}

func TestAnAutomaticRollbackMovesBackOnlyWhatItsRunMoved(t *testing.T) { // S24, S67
	inRollbackWorld(t, func(w rollbackWorld) {
		topics := func(a, b string) string {
			return fmt.Sprintf("Resources:\n  %s: {Type: AWS::SNS::Topic, Properties: {DisplayName: a}}"+
				"\n  %s: {Type: AWS::SNS::Topic, Properties: {DisplayName: b}}"+
				"\n  Name: {Type: AWS::SSM::Parameter, Properties: {Type: String, Value: !Ref %[1]s}}", a, b)
		}
		w.deploy(topics("A", "B"))
		w.deployOnly(w.planMoving(topics("A2", "B"), "A=A2"), "A2")
		edited := strings.Replace(topics("A2", "B2"), "Type: String,", "Type: String, Description: new,", 1)
		result := w.failAndRollBack(w.planMoving(edited+failsAfter("B2, Name"), "B=B2"), deploy.ExitError)
		w.wantRecords(result.RunID, "A2", "B", "Name")
		if n := len(w.objects(topicType)); n != 2 {
			w.Errorf("there are %d topics", n)
		}
	})
}

func TestAnAutomaticRollbackDeletesNoReplacementThatThePlanDidNotList(t *testing.T) { // S24
	inRollbackWorld(t, func(w rollbackWorld) {
		const alarm = "Resources:\n  Alarm: {Type: AWS::CloudWatch::Alarm, Properties: {ComparisonOperator: GreaterThanThreshold, " +
			"EvaluationPeriods: 1, MetricName: m, Namespace: n, Period: 60, Statistic: Sum, Threshold: %d}}"
		w.deploy(fmt.Sprintf(alarm, 1))
		w.Cloud.AddFault(awssim.Fault{Operation: "UpdateResource", Kind: awssim.HandlerFails, Code: "NotUpdatable", Times: -1})
		change := w.plan(fmt.Sprintf(alarm, 2) + failsAfter("Alarm"))
		approvals := plan.ApprovalsOf(rig.Approved(change).Approvals)
		approvals.Give("Alarm", plan.ApprovalReplace)
		r := rig.Consent{Approvals: approvals.Items(change.Plan), Run: command.Run{OnFailure: command.Rollback}}
		w.wantRecords(w.Apply(change, r, deploy.ExitBlocked).RunID, "Alarm", "Alarm")
	})
}

func TestALossThatTheDeployNeedsDoesNotReachItsRollback(t *testing.T) { // S25
	testtool.Long(t)
	const named = "Resources:\n  Queue: {Type: AWS::SQS::Queue, Properties: {QueueName: %s}}"
	t.Run("the new half of a replacement stays", func(t *testing.T) {
		inRollbackWorld(t, func(w rollbackWorld) {
			w.deploy(fmt.Sprintf(named, "a"))
			result := w.failAndRollBack(w.plan(fmt.Sprintf(named, "b")+failsAfter("Queue")), deploy.ExitBlocked, "Queue")
			w.wantRecords(result.RunID, "Queue", "Queue")
		})
	})
	t.Run("one that it does not need deletes what is new", func(t *testing.T) {
		inRollbackWorld(t, func(w rollbackWorld) {
			w.deploy("Resources:" + events)
			result := w.failAndRollBack(w.plan(fmt.Sprintf(named, "b")+events+failsAfter("Queue")), deploy.ExitError, "Queue")
			w.wantRecords(result.RunID, "Events")
		})
	})
}
