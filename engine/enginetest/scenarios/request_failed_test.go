package scenarios

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/record"
	"reclaim/engine/support/command"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

// external returns a template whose service cannot be forced to deploy, and so stands for any other type.
func external(properties string) string {
	return service("v1", "DesiredCount: 2", "DeploymentController: {Type: EXTERNAL}, "+properties)
}

// failUpdate deploys one template, and lets the update to another template fail.
func (w *requestWorld) failUpdate(from, to string) report {
	w.Helper()
	w.deploy(from, deploy.ExitDone)
	w.failNext("UpdateResource", 0)
	return w.deploy(to, deploy.ExitError)
}

func TestAFailureStaysUntilADeploymentSucceeds(t *testing.T) {
	inRequestWorld(t, func(w *requestWorld) {
		w.failUpdate(service("v1"), service("v2"))
		w.wantText(w.driftOf("Web").Detail, breaker)
		if !record.AwaitsSuccessor(w.records(), record.Ref{ID: "Task", Gen: 1}) {
			w.Error("the last working task definition can be deleted as an orphan")
		}
		w.failNext("UpdateResource", 0)
		w.wantText(w.deploy(service("v2"), deploy.ExitError, noRefresh).planned(), breaker)
		w.wantObjects(taskType, 2)
		w.deploy(service("v2"), deploy.ExitDone)
		w.wantSent("UpdateResource", 3)
		w.wantServes("v2")
		w.wantNoChanges(service("v2"))
	})
}

func TestOnlyADecisionAcceptsAFailure(t *testing.T) {
	inRequestWorld(t, func(w *requestWorld) {
		edited := external("DesiredCount: 3")
		w.failUpdate(external("DesiredCount: 2"), edited)
		rerun := w.deploy(edited, deploy.ExitBlocked)
		if next := rerun.afterPlan; len(next) != 2 || strings.Contains(next[0], "--decide") || !strings.Contains(next[1], "--decide") {
			w.Errorf("the plan suggests %q", next)
		}
		w.wantSays(rerun.reasons(), words.UpdateFailed, words.NotRetried)
		ways := strings.Join(rerun.Next, "\n")
		w.wantSays(ways, words.AfterEditingFailed, words.UndoInstead, words.AcceptIfWorking)
		w.wantText(ways, "Web=reclaim")
		if strings.Contains(ways, "delete-first") {
			w.Errorf("the result suggests deleting a live service: %s", ways)
		}
		w.wantSays(w.deploy(edited, deploy.ExitDone, accept("Web")).reasons(), words.FailureAccepted)
		w.wantSent("UpdateResource", 1)
		w.wantNoChanges(edited)
	})
}

func TestADecisionNamesTheUnconfirmedValues(t *testing.T) {
	inRequestWorld(t, func(w *requestWorld) {
		edited := service("v2", "DesiredCount: 2", "DesiredCount: 2, ServiceConnectConfiguration: {Enabled: false}")
		w.failUpdate(service("v1"), edited)
		w.wantText(w.deploy(edited, deploy.ExitDone, accept("Web")).reasons(), "ServiceConnectConfiguration")
		w.wantSent("UpdateResource", 1)
		w.wantNoChanges(edited)
	})
}

func TestAFailedCreateCanBeAcceptedOrReplaced(t *testing.T) {
	replace := func(inv *command.Invocation) { inv.Replaces = []string{"Web=delete-first"} }
	for name, way := range map[string]flag{"accepted": accept("Web"), "replaced": replace} {
		t.Run(name, func(t *testing.T) {
			inRequestWorld(t, func(w *requestWorld) {
				template := external("DesiredCount: 2")
				w.failNext("CreateResource", 0)
				w.deploy(template, deploy.ExitError)
				rerun := w.deploy(template, deploy.ExitBlocked)
				w.wantSays(rerun.planned(), words.NothingToRetry, words.HalfMadeAgain)
				remake := rerun.Next[len(rerun.Next)-1]
				w.wantText(remake, "Web=delete-first")
				w.wantSays(rerun.Loses[remake], words.LostByRemake)
				w.deploy(template, deploy.ExitDone, way)
				w.wantNoChanges(template)
			})
		})
	}
}

func TestAFixInAnotherResourceIsDeployedAndStays(t *testing.T) {
	testtool.Long(t)
	inRequestWorld(t, func(w *requestWorld) {
		withSetting := func(count, setting string) string {
			return external("DesiredCount: "+count) + "    DependsOn: Setting\n" +
				"  Setting: {Type: AWS::SSM::Parameter, Properties: {Type: String, Value: " + setting + "}}\n"
		}
		w.failUpdate(withSetting("2", "wrong"), withSetting("3", "wrong"))
		fix := w.deploy(withSetting("3", "right"), deploy.ExitBlocked, asWorkflow)
		parameters := w.allObjects("AWS::SSM::Parameter")
		if setting := parameters[len(parameters)-1].Model["Value"]; fix.Rollback != nil || setting != "right" {
			w.Errorf("the setting is %v, and the rollback is %v", setting, fix.Rollback)
		}
		w.deploy(withSetting("3", "right"), deploy.ExitDone, asWorkflow, accept("Web"))
	})
}

func TestOnlyUnwrittenTagsAreARetry(t *testing.T) {
	testtool.Long(t)
	tagged := func(count, commit string) string {
		return external("DesiredCount: " + count + ", Tags: [{Key: commit, Value: " + commit + "}]")
	}
	inRequestWorld(t, func(w *requestWorld) {
		w.failUpdate(tagged("2", "a"), tagged("3", "b"))
		w.deploy(tagged("3", "c"), deploy.ExitBlocked)
		w.deploy(tagged("4", "c"), deploy.ExitDone)

		w.Cloud.AddFault(awssim.Fault{Operation: "UpdateResource", Kind: awssim.HandlerFails})
		w.deploy(tagged("5", "d"), deploy.ExitError)
		w.Must(w.Cloud.Do(awssim.Action{Op: "UpdateResource", Params: map[string]any{"TypeName": serviceType,
			"Identifier": w.allObjects(serviceType)[0].ID, "PatchDocument": `[{"op": "add", "path": "/DesiredCount", "value": 5}]`}}))
		time.Sleep(time.Minute)
		w.wantSays(w.deploy(tagged("5", "e"), deploy.ExitDone).planned(), words.ResendsUpdate)
	})
}

func TestACircuitBreakerRollsBackByItself(t *testing.T) {
	testtool.Long(t)
	for name, code := range map[string]string{"the request fails": "GeneralServiceException", "the request succeeds": ""} {
		t.Run(name, func(t *testing.T) {
			inRequestWorld(t, func(w *requestWorld) {
				w.deploy(service("v1"), deploy.ExitDone)
				w.Cloud.AddFault(awssim.Fault{Operation: "UpdateResource", Kind: awssim.RolledBack, Code: code, Delay: time.Hour, Times: -1})
				w.killAfter = "GetResourceRequestStatus"
				w.deploy(service("v2"), killed)
				w.deploy(service("v2"), deploy.ExitError)
				w.deploy(service("v2"), deploy.ExitError, accept("Web")) // The decision does not cover the new failure.
				w.wantObjects(taskType, 2)
				reverted := w.deploy(service("v1"), deploy.ExitDone)
				w.wantSays(reverted.planned(), words.FailureObsolete)
				if len(reverted.Caveats) > 0 {
					t.Errorf("the revert has the caveats %v", reverted.Caveats)
				}
				w.wantSent("UpdateResource", 3)
				w.wantObjects(taskType, 1)
				w.wantNoChanges(service("v1"))
			})
		})
	}
}

func TestARepeatedRollbackForcesADeployment(t *testing.T) {
	testtool.Long(t)
	inRequestWorld(t, func(w *requestWorld) {
		failed := w.failUpdate(service("v1"), service("v2"))
		w.failNext("UpdateResource", 0)
		w.rollBack(failed.RunID, deploy.ExitError)
		w.wantSays(w.rollBack(failed.RunID, deploy.ExitDone).planned(), words.ForcesDeployment)
		w.wantServes("v1")
	})
}

func TestARollbackWithoutARemedyContinuesButIsNotDone(t *testing.T) {
	testtool.Long(t)
	withDependent := func(count string) string {
		return external("DesiredCount: "+count) +
			"  Count: {Type: AWS::SSM::Parameter, DependsOn: Web, Properties: {Type: String, Value: n" + count + "}}\n"
	}
	inRequestWorld(t, func(w *requestWorld) {
		good := w.deploy(withDependent("2"), deploy.ExitDone)
		bad := w.deploy(withDependent("3"), deploy.ExitDone)
		w.failNext("UpdateResource", 0)
		w.rollBack(bad.RunID, deploy.ExitError)
		again := w.rollBack(bad.RunID, deploy.ExitBlocked)
		w.wantSays(again.planned(), words.FailureStays)
		w.wantText(again.Next[0], "deploy --as-of "+good.RunID)
		w.wantText(again.Next[0], "Web=reclaim")
		w.wantParameter("n2")
		w.wantText(w.driftOf("Web").Detail, breaker)
		asOf := command.Invocation{Verb: command.Deploy, Inputs: command.Inputs{AsOf: good.RunID}}
		accept("Web")(&asOf)
		w.run(asOf, deploy.ExitDone)
	})
}

func TestAReturnToARetainedTaskDefinitionIsAFailure(t *testing.T) {
	testtool.Long(t)
	retaining := func(image string) string {
		return service(image, "  Task:\n", "  Task:\n    UpdateReplacePolicy: Retain\n")
	}
	inRequestWorld(t, func(w *requestWorld) {
		w.deploy(retaining("v1"), deploy.ExitDone)
		w.Cloud.AddFault(awssim.Fault{Operation: "UpdateResource", Kind: awssim.RolledBack, Times: -1})
		scaled := strings.Replace(retaining("v1"), "Count: 2", "Count: 3", 1)
		w.wantSays(w.deploy(scaled, deploy.ExitDone).warnings, words.NotApplied)
		w.wantSays(w.deploy(retaining("v2"), deploy.ExitError).reasons(), words.StillUsesOld)
	})
}

func TestAChangeThatTheRunBlocksIsRolledBack(t *testing.T) {
	const setting = "Resources:\n  Setting: {Type: AWS::SSM::Parameter, Properties: {Type: String, Value: %s}}\n"
	inRequestWorld(t, func(w *requestWorld) {
		w.deploy(fmt.Sprintf(setting, "old"), deploy.ExitDone)
		// Only the run reads a log group with a generated name.
		w.Cloud.AddFault(awssim.Fault{Operation: "DescribeLogGroups", Kind: awssim.Denied, Times: -1})
		release := fmt.Sprintf(setting, "new") + "  Logs: {Type: AWS::Logs::LogGroup, DependsOn: Setting}\n"
		if w.deploy(release, deploy.ExitBlocked, asWorkflow).Rollback == nil {
			w.Error("the deploy was not rolled back")
		}
		w.wantParameter("old")
		w.deploy(release, deploy.ExitBlocked)
		w.wantParameter("new")
	})
}

func TestAStoredReasonHasNoSecret(t *testing.T) {
	testtool.Long(t)
	const secret = "hunter2zebra"
	withSecret := func(count string) string {
		return "Parameters: {Key: {Type: String, NoEcho: true, Default: " + secret + "}}\n" +
			external("Tags: [{Key: key, Value: !Ref Key}], DesiredCount: "+count)
	}
	inRequestWorld(t, func(w *requestWorld) {
		check := func(r report) {
			stored, err := json.Marshal(w.records())
			w.Must(err)
			w.wantText(string(stored), "NotStabilized")
			if text := string(stored) + r.warnings + r.reasons(); strings.Contains(text, secret) {
				w.Errorf("the secret is in %s", text)
			}
		}
		w.deploy(withSecret("2"), deploy.ExitDone)
		w.Cloud.AddFault(awssim.Fault{Operation: "UpdateResource", Kind: awssim.NotStabilized, Message: secret + " is wrong", Times: -1})
		check(w.deploy(withSecret("3"), deploy.ExitError))
		w.killAfter = "GetResourceRequestStatus"
		w.deploy(withSecret("4"), killed)
		check(w.deploy(withSecret("4"), deploy.ExitBlocked))
	})
}

func TestEachAutomaticRollbackReturnsToTheHotfix(t *testing.T) {
	testtool.Long(t)
	release := func(setting, count string) string {
		return external("DesiredCount: "+count) + "    DependsOn: Setting\n" +
			"  Setting: {Type: AWS::SSM::Parameter, Properties: {Type: String, Value: " + setting + "}}\n"
	}
	inRequestWorld(t, func(w *requestWorld) {
		w.deploy(release("broken", "2"), deploy.ExitDone)
		w.deploy(release("hotfix", "2"), deploy.ExitDone, func(inv *command.Invocation) { inv.Only = []string{"Setting"} })
		for _, setting := range []string{"hotfix", "hotfix", "improved"} {
			w.failNext("UpdateResource", 0)
			w.deploy(release(setting, "3"), deploy.ExitError, asWorkflow)
			w.wantParameter("hotfix")
		}
	})
}
