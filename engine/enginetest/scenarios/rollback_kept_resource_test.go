package scenarios

import (
	"fmt"
	"slices"
	"testing"

	"reclaim/engine/app/prepare"
	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/rig"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/plan"
	"reclaim/engine/words"
)

// applyWithout runs a plan without the approvals of one resource, and returns the run.
func (w rollbackWorld) applyWithout(change *prepare.Change, id string) string {
	w.Helper()
	options := rig.Approved(change)
	options.Approvals = slices.DeleteFunc(options.Approvals, func(a plan.ApprovedItem) bool { return a.ID == id })
	return w.Apply(change, options, deploy.ExitBlocked).RunID
}

// S24
func TestADeployWithAnUnapprovedDeleteIsATarget(t *testing.T) {
	testtool.Long(t)
	for name, undoNextRelease := range map[string]func(rollbackWorld){
		"requested": func(w rollbackWorld) { w.rollBack(w.applyWithout(w.plan(withLevel, "Level=next"), "Inbox")) },
		"automatic": func(w rollbackWorld) {
			w.failAndRollBack(w.plan(withLevel+failsAfter("Setting"), "Level=next"), deploy.ExitError)
		},
		"of a rerun that approves the delete": func(w rollbackWorld) {
			w.applyWithout(w.plan(withLevel, "Level=next"), "Inbox")
			w.rollBack(w.deploy(withLevel, "Level=next"))
		},
	} {
		t.Run(name, func(t *testing.T) {
			inRollbackWorld(t, func(w rollbackWorld) {
				w.deploy(withLevel+newQueue, "Level=bad")
				w.applyWithout(w.plan(withLevel, "Level=reverted"), "Inbox")
				undoNextRelease(w)
				w.wantLevel("reverted")
			})
		})
	}
}

// published returns a template whose alias serves one release of a function.
func published(release int) string {
	return fmt.Sprintf(`Resources:
  Runner:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument:
        Statement: [{Effect: Allow, Action: sts:AssumeRole, Principal: {Service: lambda.amazonaws.com}}]
  Api:
    Type: AWS::Lambda::Function
    Properties: {Runtime: python3.13, Handler: index.run, Role: !GetAtt Runner.Arn, Code: {ZipFile: release = %[1]d}}
  Version%[1]d: {Type: AWS::Lambda::Version, Properties: {FunctionName: !Ref Api}}
  Alias:
    Type: AWS::Lambda::Alias
    Properties: {Name: prod, FunctionName: !Ref Api, FunctionVersion: !GetAtt Version%[1]d.Version}`, release)
}

// S24
func TestARollbackReturnsToTheVersionOfAnUnfinishedRollback(t *testing.T) {
	testtool.Long(t)
	inRollbackWorld(t, func(w rollbackWorld) {
		served := func() any { return w.objects("AWS::Lambda::Alias")[0].Model["FunctionVersion"] }
		w.deploy(published(1))
		w.applyWithout(w.planRollback(w.deploy(published(2)+newQueue)), "Inbox")
		want := served()

		w.applyWithout(w.planRollback(w.fail(published(3)+newTopic+failsAfter("Alias, News"))), "News")
		if got := served(); got != want {
			w.Errorf("after a requested rollback, the alias serves version %v, want %v", got, want)
		}
		w.failAndRollBack(w.plan(published(4)+failsAfter("Alias")), deploy.ExitError)
		if got := served(); got != want {
			w.Errorf("after an automatic rollback, the alias serves version %v, want %v", got, want)
		}
	})
}

// S24
func TestARollbackReportsTheUpdateOfAResourceThatItsTargetLacks(t *testing.T) {
	const delayedQueue = "\n  Inbox: {Type: AWS::SQS::Queue, Properties: {DelaySeconds: 5}}"
	inRollbackWorld(t, func(w rollbackWorld) {
		w.deploy(withLevel, "Level=good")
		w.applyWithout(w.planRollback(w.deploy(withLevel+newQueue, "Level=bad")), "Inbox")
		for i, inbox := range []string{newQueue, delayedQueue} {
			back := w.planRollback(w.deploy(withLevel+inbox, "Level=next"))
			result := w.Apply(back, rig.Approved(back), []int{deploy.ExitDone, deploy.ExitBlocked}[i])
			if says(result.Notes, words.RollbackUpdateStays.With("Inbox")) != (inbox == delayedQueue) {
				w.Errorf("the notes are %q after a release with%s", result.Notes, inbox)
			}
		}
	})
}
