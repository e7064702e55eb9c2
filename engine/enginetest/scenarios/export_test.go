package scenarios

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"reclaim/engine/app/prepare"
	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/rig"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/access"
	"reclaim/engine/model/record"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/providers"
	"reclaim/providers/awssim"
)

func TestAnExportKeepsEveryObjectAndEndsTheStack(t *testing.T) {
	inExportWorld(t, func(w exportWorld) {
		w.WriteFile("reclaim.yaml", "stacks: {shop: {template: shop.yaml, protect: true, tags: {team: web}}}")
		saved, err := w.plan("shop", shop)
		w.Must(err)
		first := w.deploy("shop", shop)
		before := w.records("shop")
		types := lists.Map(before, func(r record.Record) string { return r.Type })
		policy, _ := json.Marshal(access.NewPolicy(providers.Permissions(access.Usage{Types: types, Export: true})))
		w.Cloud.Restrict(string(policy))

		w.ends(w.run(exportOf("shop")), deploy.ExitDone)
		if lacking := w.Cloud.Lacking(); len(lacking) > 0 {
			t.Errorf("the printed policy lacks %q", lacking)
		}
		w.wantHandedOver("shop", before)
		w.wantOnlyTheOriginalPolicy()
		if s := w.stack("shop"); !s.Protected || s.Tags["team"] != "web" || !slices.Equal(s.Exports, []string{"jobs"}) {
			t.Errorf("the stack is %+v", s)
		}
		state := w.Cloud.State()
		models := lists.Map(state.Resources, func(r *awssim.Resource) any { return r.Model })
		if all := fmt.Sprint(w.role().Tags, state.Functions[0].Tags, models); strings.Contains(all, "reclaim:") {
			t.Errorf("Reclaim's tags are left: %s", all)
		}
		for _, request := range w.sent("CreateChangeSet") {
			if strings.Contains(fmt.Sprint(request.Params["TemplateBody"]), w.role().Name) {
				t.Errorf("a template has a generated name: %v", request.Params)
			}
		}

		_, err = w.plan("shop", shop)
		w.wantRefusal(err, words.ImportFirst)
		_, err = rig.Reopen(w.Context(), w.App, saved.Plan)
		w.wantRefusal(err, words.CFNExportSincePlan)
		_, err = rig.Apply(w.Context(), w.App, saved, rig.Approved(saved), prepare.Control{}) // It has waited at a prompt.
		w.wantRefusal(err, words.CFNExportSincePlan)
		_, err = rig.Plan(w.Context(), w.App, rig.Request{AsOf: first})
		w.wantRefusal(err, words.CFNExportSince)
		_, err = rig.PlanRollback(w.Context(), w.App, first, true)
		w.wantRefusal(err, words.CFNExportSince)
		if status, _ := w.App.StackInfo.Status(w.Context(), w.id("shop")); !status.HandedOver || status.Tombstones > 0 || status.Next != nil {
			t.Errorf("the status is %+v", status)
		}
	})
}

func TestARoleKeepsItsRightsThroughout(t *testing.T) {
	inExportWorld(t, func(w exportWorld) {
		w.deploy("shop", shop)
		w.ends(w.run(exportOf("shop")), deploy.ExitDone)
		copied := w.sent("PutRolePolicy")[1]
		deleted := w.sent("DeleteRolePolicy")
		complete := w.sent("ExecuteChangeSet")[1]
		if len(deleted) != 2 || deleted[0].Params["PolicyName"] != "rights" || deleted[1].Params["PolicyName"] != copied.Params["PolicyName"] {
			t.Fatalf("put %v, and deleted %v", copied, deleted)
		}
		const delay = 15 * time.Second
		if deleted[0].At.Sub(copied.At) < delay || deleted[1].At.Sub(complete.At) < delay {
			t.Errorf("a policy went before the other had spread: %v", []time.Time{copied.At, deleted[0].At, complete.At, deleted[1].At})
		}
	})
}

func TestARefusedCopyNeedsConsentToAGap(t *testing.T) {
	testtool.Long(t)
	inExportWorld(t, func(w exportWorld) {
		w.deploy("shop", shop)
		before := w.records("shop")
		full := awssim.Fault{Operation: "PutRolePolicy", Kind: awssim.Refused, Code: "LimitExceeded", Status: 409}
		w.Cloud.AddFault(full)
		stacks, exports := w.reviewSelection(exportOf("shop"))
		stopped, err := w.App.Handover.Export(w.Context(), exports[0], prepare.Control{})
		w.Must(err)
		w.ends(stopped, deploy.ExitBlocked, "--allow-gap Rights")
		for _, advice := range []command.Advice{stopped.Advice, w.App.Handover.AdviseOnExports(stacks, exports)} {
			if !strings.Contains(advice.Next[0], "--allow-gap Rights") {
				t.Errorf("next: %q", advice.Next)
			}
		}
		if len(w.sent("DeleteRolePolicy")) > 0 {
			t.Error("the policy was deleted without consent")
		}

		w.Cloud.AddFault(full)
		w.failsStage(0, awssim.HandlerFails)
		inv := exportOf("shop")
		inv.Gaps = []string{"Rights"}
		w.ends(w.run(inv), deploy.ExitError, "complete")
		w.wantOnlyTheOriginalPolicy()

		w.Cloud.AddFault(full)
		w.ends(w.run(exportOf("shop")), deploy.ExitDone) // The export keeps its consent.
		w.wantHandedOver("shop", before)
	})
}

// S83
func TestAGapDoesNotCoverADeniedCopy(t *testing.T) {
	inExportWorld(t, func(w exportWorld) {
		w.deploy("shop", shop)
		w.Cloud.AddFault(awssim.Fault{Operation: "PutRolePolicy", Kind: awssim.Denied, Times: -1})
		if result := w.run(exportOf("shop")); strings.Contains(fmt.Sprint(result), "--allow-gap") {
			t.Errorf("a gap is suggested: %+v", result)
		}
		w.failsStage(0, awssim.HandlerFails) // CloudFormation acts with the same rights.
		inv := exportOf("shop")
		inv.Gaps = []string{"Rights"}
		result := w.run(inv)
		w.wantOnlyTheOriginalPolicy()
		w.ends(result, deploy.ExitError, "PutRolePolicy")
	})
}

func TestAFailedStageIsRetriedOrCancelled(t *testing.T) {
	testtool.Long(t)
	for after, stage := range []string{"import", "complete", "restore"} {
		for _, cancels := range []bool{false, true} {
			t.Run(fmt.Sprint(stage, " ", cancels), func(t *testing.T) {
				inExportWorld(t, func(w exportWorld) {
					w.deploy("shop", shop)
					before := w.records("shop")
					w.failsStage(after, awssim.HalfMade)
					result := w.run(exportOf("shop"))
					w.ends(result, deploy.ExitError, stage, "out of luck")
					w.wantOnlyTheOriginalPolicy()
					if len(result.Next) != 2 || !strings.Contains(result.Next[1], "--cancel") {
						t.Errorf("next: %q", result.Next)
					}
					if cancels {
						w.ends(w.run(cancelOf("shop")), deploy.ExitDone)
						w.wantKept()
						return
					}
					w.ends(w.run(exportOf("shop")), deploy.ExitDone)
					w.wantHandedOver("shop", before)
					w.wantOnlyTheOriginalPolicy()
				})
			})
		}
	}
}

func TestNothingElseChangesAStackThatIsLeaving(t *testing.T) {
	inExportWorld(t, func(w exportWorld) {
		first := w.deploy("shop", shop)
		edit, err := w.plan("shop", shopWith("  More: {Type: AWS::SQS::Queue}"))
		w.Must(err)
		w.failsStage(1, awssim.HandlerFails)
		w.run(exportOf("shop"))

		_, err = w.plan("shop", shop)
		w.wantRefusal(err, words.CFNExportBegun)
		_, err = rig.PlanDestroy(w.Context(), w.App, w.id("shop"))
		w.wantRefusal(err, words.CFNExportBegun)
		_, err = rig.PlanRollback(w.Context(), w.App, first, false)
		w.wantRefusal(err, words.CFNExportBegun)
		_, err = rig.Apply(w.Context(), w.App, edit, rig.Approved(edit), prepare.Control{})
		w.wantRefusal(err, words.CFNExportBegun)
	})
}

func TestARunSinceTheReviewRefusesTheExport(t *testing.T) {
	inExportWorld(t, func(w exportWorld) {
		w.deploy("shop", shop)
		reviewed := w.review(exportOf("shop"))[0]
		w.deploy("shop", shopWith("  More: {Type: AWS::SQS::Queue}"))
		_, err := w.App.Handover.Export(w.Context(), reviewed, prepare.Control{})
		w.wantRefusal(err, words.CFNExportStale)
		w.deploy("shop", shop)
	})
}

func TestAStrangersStackIsLeftAlone(t *testing.T) {
	inExportWorld(t, func(w exportWorld) {
		w.deploy("shop", shop)
		reviewed := w.review(exportOf("shop"))[0]
		w.Must(w.Cloud.BuildStack("shop", nil, `{"Resources": {"Theirs": {"Type": "AWS::Logs::LogGroup"}}}`))
		time.Sleep(time.Hour)
		w.wantObstacles(exportOf("shop"), "leave.namesake")

		result, err := w.App.Handover.Export(w.Context(), reviewed, prepare.Control{})
		w.Must(err)
		w.ends(result, deploy.ExitBlocked, "did not create")
		w.wantObstacles(exportOf("shop"), "leave.namesake")
		w.ends(w.run(cancelOf("shop")), deploy.ExitDone)
		if len(w.sent("CreateChangeSet"))+len(w.sent("DeleteStack")) > 0 || w.stack("shop") == nil {
			t.Error("the stranger's stack was touched")
		}
	})
}

func TestABlockedResourceOfAnUnfinishedExportNeedsACancelling(t *testing.T) {
	inExportWorld(t, func(w exportWorld) {
		w.deploy("web", "Resources: {Logs: {Type: AWS::Logs::LogGroup, Properties: {LogGroupName: web}}}")
		w.Cloud.AddFault(awssim.Fault{Operation: "CreateChangeSet", Kind: awssim.Denied})
		w.ends(w.run(exportOf("web")), deploy.ExitError)
		time.Sleep(time.Hour)
		for _, op := range []string{"DeleteLogGroup", "CreateLogGroup"} {
			w.Must(w.Cloud.Do(awssim.Action{Op: op, Params: map[string]any{"logGroupName": "web"}}))
		}
		time.Sleep(time.Hour)
		w.wantObstacles(exportOf("web"), "Logs leave.blocked", "leave.cancel-first")
	})
}

func TestADryRunNamesAllObstaclesAndOnlyReads(t *testing.T) {
	inExportWorld(t, func(w exportWorld) {
		w.deploy("shop", shop)
		w.deploy("web", `
Parameters: {Token: {Type: String, NoEcho: true}}
Resources:
  Logs: {Type: AWS::Logs::LogGroup, Properties: {LogGroupName: web, RetentionInDays: 7}}
  Code: {Type: AWS::CodeCommit::Repository, Properties: {RepositoryName: web, RepositoryDescription: !ImportValue jobs}}
`, "Token=hunter22")
		w.Must(w.Cloud.Do(awssim.Action{Op: "PutRetentionPolicy", Params: map[string]any{"logGroupName": "web", "retentionInDays": 1}}))
		time.Sleep(time.Hour)
		calls := len(w.Cloud.Log())

		inv := exportOf("web")
		inv.Parameters = []string{"Token=wrong"}
		w.wantObstacles(inv, "Code leave.type", "leave.wrong-secret", "leave.producer", "Logs leave.overwrite")
		inv.Parameters = []string{"Token=hunter22"}
		w.wantObstacles(inv, "Code leave.type", "leave.producer", "Logs leave.overwrite")
		if changing := lists.Filter(w.Cloud.LogAfter(calls), func(r awssim.Request) bool { return r.Changing }); len(changing) > 0 {
			t.Errorf("the dry run sent %v", changing)
		}
	})
}

func TestAnUnusedSSMParameterMustExist(t *testing.T) {
	inExportWorld(t, func(w exportWorld) {
		w.deploy("web", `
Parameters:
  BootstrapVersion: {Type: "AWS::SSM::Parameter::Value<String>", Default: /version}
  Size: {Type: "AWS::SSM::Parameter::Value<String>", Default: /version}
Resources:
  Logs: {Type: AWS::Logs::LogGroup}
`, "Size=/size")
		put := func(name string) {
			w.Must(w.Cloud.Do(awssim.Action{Op: "PutParameter", Params: map[string]any{"Name": name, "Type": "String", "Value": "30"}}))
		}
		w.wantObstacles(exportOf("web"), "leave.no-bootstrap", "leave.no-ssm")
		put("/version")
		w.wantObstacles(exportOf("web"), "leave.no-ssm")
		put("/size")
		w.ends(w.run(exportOf("web")), deploy.ExitDone)
	})
}

func TestACustomResourceGetsASecondCreateAndNoDelete(t *testing.T) {
	testtool.Long(t)
	inExportWorld(t, func(w exportWorld) {
		requests := make(chan string, 10)
		w.Cloud.HandleCustomResources(func(r *awssim.CustomRequest) {
			requests <- r.RequestType
			r.AnswerByDefault()
		})
		w.deploy("shop", shopWith("  Seed: {Type: Custom::Seed, Properties: {ServiceToken: !GetAtt Worker.Arn}}"))
		w.wantObstacles(exportOf("shop"), "Seed leave.recreate")

		inv := exportOf("shop")
		inv.Recreates = []string{"Seed"}
		w.failsStage(2, awssim.HandlerFails)
		w.ends(w.run(inv), deploy.ExitError, "restore")
		w.ends(w.run(cancelOf("shop")), deploy.ExitDone)
		if len(requests) != 2 || <-requests != "Create" || <-requests != "Create" {
			t.Error("the handler did not get exactly two creates")
		}
	})
}

func TestANewValueOfASecretStopsTheExportOnce(t *testing.T) {
	testtool.Long(t)
	inExportWorld(t, func(w exportWorld) {
		w.deploy("shop", shop)
		secret := w.records("shop")[2].Physical
		rotate := awssim.Action{Op: "UpdateResource", Params: map[string]any{"TypeName": "AWS::SecretsManager::Secret", "Identifier": secret,
			"PatchDocument": `[{"op": "add", "path": "/SecretString", "value": "new"}]`}}
		w.Cloud.AddFault(awssim.Fault{Operation: "ExecuteChangeSet", Skip: 1, Then: []awssim.Action{rotate}})
		w.ends(w.run(exportOf("shop")), deploy.ExitBlocked, "Key has a new value")
		w.ends(w.run(exportOf("shop")), deploy.ExitDone)
	})
}

func TestASecretParameterIsSentButNeverShown(t *testing.T) {
	inExportWorld(t, func(w exportWorld) {
		w.deploy("shop", `
Parameters: {Token: {Type: String}}
Resources: {Key: {Type: AWS::SecretsManager::Secret, Properties: {SecretString: !Ref Token}}}
`, "Token=hunter22")
		if notes := w.review(exportOf("shop"))[0].Notes; !slices.Contains(notes, words.CFNExportShownSecrets.With("Token").String()) {
			t.Errorf("the notes are %q", notes)
		}
		w.Cloud.AddFault(awssim.Fault{Operation: "ExecuteChangeSet", Kind: awssim.HandlerFails, Message: "hunter22 is too short"})
		w.ends(w.run(exportOf("shop")), deploy.ExitError, "(sensitive) is too short")
		w.ends(w.run(exportOf("shop")), deploy.ExitDone)
		if sent := w.stack("shop").Parameters["Token"]; sent != "hunter22" {
			t.Errorf("CloudFormation has %q", sent)
		}
	})
}

func TestLocalCodeIsExportedAsItsUpload(t *testing.T) {
	testtool.Long(t)
	inExportWorld(t, func(w exportWorld) {
		w.WriteFile("index.py", "pass")
		w.deploy("shop", strings.Replace(shop, "{ZipFile: pass}", "index.py", 1))
		w.ends(w.run(exportOf("shop")), deploy.ExitDone)
		if template := string(w.stack("shop").Template); strings.Contains(template, "index.py") || !strings.Contains(template, `"S3Bucket":"reclaim-assets-`) {
			t.Errorf("the template is %s", template)
		}
	})
}

func TestANestedStackIsAnObstacle(t *testing.T) {
	inExportWorld(t, func(w exportWorld) {
		w.WriteFile("inner.yaml", "Resources: {Logs: {Type: AWS::Logs::LogGroup}}")
		w.deploy("shop", shopWith("  Inner: {Type: AWS::CloudFormation::Stack, Properties: {TemplateURL: inner.yaml}}"))
		w.wantObstacles(exportOf("shop"), "Inner leave.nested")
	})
}

func TestProducersGoFirst(t *testing.T) {
	testtool.Long(t)
	inExportWorld(t, func(w exportWorld) {
		const api = "Resources: {Url: {Type: AWS::SSM::Parameter, Properties: {Type: String, Value: !ImportValue jobs}}}"
		w.WriteFile("reclaim.yaml", "stacks: {api: {template: api.yaml}, shop: {template: shop.yaml}}")
		w.deploy("shop", shop)
		w.deploy("api", api)
		w.deploy("stays", api)
		before := w.records("api")

		reviews := w.review(exportOf("api", "shop"))
		if first := reviews[0]; first.Member.Name != "shop" || !slices.Contains(first.Notes, words.CFNExportUsersStay.With("stays").String()) {
			t.Errorf("the first review is of %s, with %q", first.Member.Name, first.Notes)
		}
		w.ends(w.run(exportOf("api", "shop")), deploy.ExitDone)
		w.wantHandedOver("api", before)
		change, err := w.plan("stays", api)
		w.Must(err)
		if !change.Plan.Unchanged() {
			t.Errorf("the stack that stays would change: %v", change.Plan.Counts())
		}
	})
}

func TestMoreResourcesThanOneImportTakes(t *testing.T) {
	testtool.Long(t)
	inExportWorld(t, func(w exportWorld) {
		template := "Resources:\n  First: {Type: AWS::Logs::LogGroup, DependsOn: Group200}\n"
		for i := range 201 {
			template += fmt.Sprintf("  Group%d: {Type: AWS::Logs::LogGroup}\n", i)
		}
		w.deploy("many", template)
		before := w.records("many")
		w.ends(w.run(exportOf("many")), deploy.ExitDone)
		w.wantHandedOver("many", before)
	})
}
