package scenarios

import (
	"slices"
	"testing"

	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/rig"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/action"
	"reclaim/engine/plan"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

const (
	withLevel = `Parameters: {Level: {Type: String}}
Resources:
  Setting: {Type: AWS::SSM::Parameter, Properties: {Type: String, Value: !Ref Level}}`
	newQueue = "\n  Inbox: {Type: AWS::SQS::Queue}"
	newTopic = "\n  News: {Type: AWS::SNS::Topic}"
)

func (w rollbackWorld) wantLevel(want string) {
	w.Helper()
	parameters := w.objects("AWS::SSM::Parameter")
	if got := parameters[len(parameters)-1].Model["Value"]; got != want {
		w.Errorf("the parameter is %v, want %s", got, want)
	}
}

// S24
func TestARollbackThatLeftAResourceIsTheNextTarget(t *testing.T) {
	inRollbackWorld(t, func(w rollbackWorld) {
		w.deploy(withLevel, "Level=good")
		back := w.planRollback(w.deploy(withLevel+newQueue, "Level=bad"))
		w.Cloud.AddFault(awssim.Fault{Operation: "DeleteQueue", Kind: awssim.Denied})
		w.Apply(back, rig.Approved(back), deploy.ExitError)
		w.wantItem(w.plan(withLevel), "Setting", action.Noop)

		w.rollBack(w.deploy(withLevel+newQueue, "Level=corrected"))
		w.wantLevel("good")
	})
}

// S24
func TestTheNextRollbackRestoresWhatItsTargetCouldNot(t *testing.T) {
	inRollbackWorld(t, func(w rollbackWorld) {
		w.deploy(withLevel+newTopic, "Level=good")
		edited := withLevel + "\n  News: {Type: AWS::SNS::Topic, Properties: {DisplayName: bad}}"
		back := w.planRollback(w.deploy(edited, "Level=bad"))
		options := rig.Approved(back)
		options.Approvals = slices.DeleteFunc(options.Approvals, func(a plan.ApprovedItem) bool { return a.ID == "Setting" })
		w.Apply(back, options, deploy.ExitBlocked)
		w.wantLevel("bad")

		w.rollBack(w.deploy(edited, "Level=bad"))
		w.wantLevel("good")
	})
}

// S24
func TestARollbackStopsIfTheRollbackOfItsTargetWasRefused(t *testing.T) {
	inRollbackWorld(t, func(w rollbackWorld) {
		w.deploy(withLevel, "Level=good")
		bad := w.deploy(withLevel, "Level=bad")
		refused := w.planRollback(bad)
		w.Cloud.AddFault(awssim.Fault{Operation: "GetParameter", Kind: awssim.Denied, Times: -1})
		w.apply(refused, deploy.ExitBlocked)
		w.Cloud.ClearFaults()

		_, err := w.tryRollback(w.deploy(withLevel, "Level=next"))
		stop := words.RollbackTargetRejected.With(bad, "reclaim rollback "+bad+"*", "reclaim deploy --as-of "+bad)
		if !words.IsRefusal(err) || !testtool.Says(err.Error(), stop) {
			w.Errorf("the rollback to the rejected release has the error %v", err)
		}

		w.rollBack(bad)
		w.wantLevel("good")
		w.rollBack(w.deploy(withLevel, "Level=next"))
		w.wantLevel("good")
	})
}

const newFunction = `
  Export:
    Type: AWS::Lambda::Function
    Properties: {FunctionName: export, Runtime: python3.13, Handler: index.run, Role: !GetAtt Runner.Arn, Code: {ZipFile: pass}}
  Runner:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument:
        Statement: [{Effect: Allow, Action: sts:AssumeRole, Principal: {Service: lambda.amazonaws.com}}]
  ExportLogs:
    Type: AWS::Logs::LogGroup
    DeletionPolicy: Retain
    Properties:
      LogGroupName: !Sub /aws/lambda/${Export}`

// S24, S38
func TestANewFunctionIsRolledBackAndReleasedAgain(t *testing.T) {
	testtool.Long(t)
	const before = "Resources:" + newTopic
	inRollbackWorld(t, func(w rollbackWorld) {
		asksForDecision := func(template string, why words.Code) bool {
			return slices.Contains(w.wantItem(w.plan(template), "ExportLogs", action.Reclaim, why).Needs, plan.ApprovalReclaim)
		}
		w.deploy(before)
		w.rollBack(w.deploy(before + newFunction))
		if asksForDecision(before+newFunction, words.RetainedByRollback) {
			w.Error("the log group that a rollback has retained needs a decision")
		}
		if !asksForDecision(before+newFunction+"\n      LogGroupClass: INFREQUENT_ACCESS", words.YoursByTags) {
			w.Error("a log group that must be replaced needs no decision")
		}
		w.rollBack(w.deploy(before + newFunction))
		if cloud := w.Cloud.State(); len(cloud.Functions) != 0 || len(cloud.LogGroups) != 1 {
			w.Errorf("%d functions and %d log groups are left", len(cloud.Functions), len(cloud.LogGroups))
		}

		w.deploy(before + newFunction)
		w.deploy(before)
		if !asksForDecision(before+newFunction, words.YoursByTags) {
			w.Error("the log group that a revert has retained needs no decision")
		}
	})
}
