package scenarios

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/rig"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
	"reclaim/ui/cli"
)

// These tests are about shared roles, new grants and indexes (S98).

func withWorker(app featureApp) featureApp {
	return app.with(func(a *featureApp) { a.peers = []string{"Worker"} })
}

func withIndexes(code int, names ...string) featureApp {
	return withFeatures(code).with(func(a *featureApp) { a.tableType, a.indexes = plainTableType, names })
}

func (w world) wantGrants(want ...string) {
	w.Helper()
	policies := w.liveApp().policies
	granted := lists.Filter([]string{"Audit", "Carts", "Orders"}, func(feature string) bool { return strings.Contains(policies, "table/"+feature) })
	w.want("grants", granted, fmt.Sprint(want))
}

// No template has the old and the new grant together, so no rollback could return to a part.
func TestARemovedGrantOrIndexDeploysOnlyWithItsUsers(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		from, to      featureApp
		part, missing string
	}{
		"one of a role's functions": {withWorker(withFeatures(1, "Audit")), withWorker(withFeatures(2, "Carts")), "Api", "Worker"},
		"the policy":                {withFeatures(1, "Audit"), withFeatures(2), "Policy", "Api"},
		"the table":                 {withIndexes(1, "byUser"), withIndexes(2), "Table", "Api"},
	} {
		t.Run(name, func(t *testing.T) {
			if name != "the policy" {
				testtool.Long(t)
			}
			inWorld(t, func(w world) {
				w.deployShop(c.from.template(), deploy.ExitDone)
				sent, out := w.deployShop(c.to.template(), deploy.ExitBlocked, "--only", c.part)
				w.want("writes", sent, "[]")
				w.wantText(out, "--only "+c.missing)

				w.deployShop(c.to.template(), deploy.ExitDone, "--only", c.part, "--only", c.missing)
				w.want("the app is as declared", w.liveApp().isExactly(c.to), "true")
			})
		})
	}
}

func TestADeletedFunctionKeepsItsGrantAndIndexUntilItsDeleteIsCertain(t *testing.T) {
	testtool.Long(t)
	t.Parallel()
	const trigger = "  Hourly: {Type: AWS::Events::Rule, Properties: {ScheduleExpression: rate(1 hour), Targets: [{Id: worker, Arn: !GetAtt Worker.Arn}]}}\n"
	const queue = "  Jobs: {Type: AWS::SQS::Queue}\n"
	for name, c := range map[string]struct {
		oldExtra, newExtra string
		flags              []string
		wantExit           int
	}{
		"it is approved":                {flags: []string{"--allow-delete", "Worker"}},
		"and so is its trigger":         {oldExtra: trigger, flags: []string{"--allow-delete", "Worker,Hourly"}},
		"it lacks an approval":          {wantExit: deploy.ExitBlocked},
		"its trigger lacks an approval": {oldExtra: trigger, flags: []string{"--allow-delete", "Worker"}, wantExit: deploy.ExitBlocked},
		"--only leaves it out":          {flags: []string{"--only", "Api"}, wantExit: deploy.ExitBlocked},
		"a create has failed":           {newExtra: queue, flags: []string{"--allow-delete", "Worker"}, wantExit: deploy.ExitError},
	} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, func(w world) {
				old := withWorker(withIndexes(1, "byUser")).with(func(a *featureApp) { a.tables, a.extra = map[string]int{"Audit": 0}, c.oldExtra })
				w.deployShop(old.template(), deploy.ExitDone)
				if c.newExtra != "" {
					w.Cloud.AddFault(awssim.Fault{Operation: "CreateQueue", Kind: awssim.Denied, Times: -1})
				}
				next := withIndexes(2).with(func(a *featureApp) { a.extra = c.newExtra })
				sent, _ := w.deployShop(next.template(), c.wantExit, append(c.flags, "--move", "none")...)
				live := w.liveApp()
				if worker := live.function("Worker"); worker != nil {
					w.want("what Worker lacks", live.lacks(worker, old), "[]")
					return
				}
				w.want("the app is as declared", live.isExactly(next), "true")
				w.want("the last write", sent[len(sent)-1], "DeleteFunction")
			})
		})
	}
}

func TestAFunctionThatGoesKeepsItsGrantDuringTheAlarmWatch(t *testing.T) {
	testtool.Long(t)
	inWorld(t, func(w world) {
		project := w.WriteFile("reclaim.yaml", "stacks: {shop: {template: shop.yaml, alarms: [Errors], alarm-time: 10m}}")
		release := func(app featureApp, flags ...string) {
			app.extra = errorAlarm
			w.WriteFile("shop.yaml", app.template())
			w.writesOf(deploy.ExitDone, append([]string{"deploy", project}, flags...)...)
		}
		release(withWorker(withFeatures(1, "Audit")))
		release(withFeatures(2), "--allow-delete", "Worker")
		revoke := w.sent(putPolicy)[1]
		w.want("the revoke follows the watch", revoke.At.Sub(w.sent(putCode)[0].At) > 9*time.Minute, "true")
		w.want("the delete follows the revoke", w.sent("DeleteFunction")[0].N > revoke.N, "true")
	})
}

func TestAFailedRevokeBeforeTheCleanUpFailsTheRelease(t *testing.T) {
	testtool.Long(t)
	inWorld(t, func(w world) {
		w.deployShop(withWorker(withFeatures(1, "Audit")).template(), deploy.ExitDone)
		w.Cloud.AddFault(awssim.Fault{Operation: putPolicy, Kind: awssim.Denied, Times: -1})
		sent, _ := w.deployShop(withFeatures(2).template(), deploy.ExitError, "--allow-delete", "Worker")
		w.want("writes", sent, fmt.Sprint([]string{putCode, putSettings}))
	})
}

func TestAReplacedFunctionKeepsItsGrantWhileItsTriggerHasNotSwitched(t *testing.T) {
	testtool.Long(t)
	inWorld(t, func(w world) {
		named := func(name string, app featureApp) string {
			app.properties = "FunctionName: " + name
			app.extra = "  Hourly: {Type: AWS::Events::Rule, Properties: {ScheduleExpression: rate(1 hour), Targets: [{Id: api, Arn: !GetAtt Api.Arn}]}}\n"
			return app.template()
		}
		w.deployShop(named("old", withFeatures(1, "Audit")), deploy.ExitDone)
		w.Cloud.AddFault(awssim.Fault{Operation: "PutTargets", Kind: awssim.Denied, Times: -1})
		w.deployShop(named("new", withFeatures(2, "Carts")), deploy.ExitError, "--allow-replace", "Api")
		w.wantGrants("Audit", "Carts")

		w.Cloud.ClearFaults()
		w.deployShop(named("new", withFeatures(2, "Carts")), deploy.ExitDone, "--allow-delete", "Api")
		w.wantGrants("Carts")
	})
}

// attachedByRole turns an app's managed policy into one that its role lists.
func attachedByRole(template string) string {
	return strings.NewReplacer("Roles: [!Ref Role], ", "", "      AssumeRole", "      ManagedPolicyArns: [!Ref Policy]\n      AssumeRole",
		"DependsOn: Policy", "DependsOn: Role").Replace(template)
}

func TestAManagedPolicyKeepsItsGrantIfBothFit(t *testing.T) {
	testtool.Long(t)
	t.Parallel()
	for name, c := range map[string]struct {
		edit func(string) string
		want []string
	}{
		"it names its role": {strings.Clone, []string{"Audit", "Carts"}},
		"its role lists it": {attachedByRole, []string{"Audit", "Carts"}},
		"it is too large":   {strings.NewReplacer(`-0"`, strings.Repeat("0", 3500)+`"`).Replace, []string{"Carts"}},
	} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, func(w world) {
				managed := func(app featureApp) string {
					app.policyType = managedPolicyType
					return c.edit(app.template())
				}
				w.deployShop(managed(withFeatures(1, "Audit")), deploy.ExitDone)
				w.Cloud.AddFault(refusal(putCode, "Could not unzip uploaded file."))
				w.deployShop(managed(withFeatures(2, "Carts")), deploy.ExitError)
				w.wantGrants(c.want...)

				w.Cloud.ClearFaults()
				w.deployShop(managed(withFeatures(2, "Carts")), deploy.ExitDone)
				w.wantGrants("Carts")
			})
		})
	}
}

func TestAGrantStaysThoughThePlanHasReadAStalePolicy(t *testing.T) {
	testtool.Long(t)
	inWorld(t, func(w world) {
		w.deployShop(withFeatures(1).template(), deploy.ExitDone)
		granted := strings.Replace(withFeatures(1, "Audit").template(), "Audit: Audit-0", "", 1)
		w.deployShop(granted, deploy.ExitDone, "--visibility-delay", "2h")
		// While the next plan is made, reads show the first document.
		written := w.sent(putPolicy)
		show := func(put awssim.Request) { w.Must(w.Cloud.Do(awssim.Action{Op: putPolicy, Params: put.Params})) }
		show(written[0])
		time.AfterFunc(time.Minute, func() { show(written[1]) })
		w.Cloud.AddFault(refusal(putCode, "Could not unzip uploaded file."))
		_, out := w.deployShop(withFeatures(2, "Carts").template(), deploy.ExitError, "--visibility-delay", "2h")
		w.wantSays(out, words.ReadIsLate)
		w.wantGrants("Audit", "Carts")
	})
}

// otherPolicy returns a further policy of an app's role, which allows reading a bucket.
func otherPolicy(id, typ, bucket string) string {
	name := map[bool]string{true: "ManagedPolicyName", false: "PolicyName"}[typ == managedPolicyType]
	return fmt.Sprintf(`  %[1]s: {Type: %s, DependsOn: Policy, Properties: {%s: %[1]s, Roles: [!Ref Role], PolicyDocument:
    {Version: "2012-10-17", Statement: [{Effect: Allow, Action: "s3:GetObject", Resource: "arn:aws:s3:::%[4]s"}]}}}
`, id, typ, name, bucket)
}

func TestOldGrantsStayOnlyIfAllOfARolesPoliciesFit(t *testing.T) {
	testtool.Long(t)
	t.Parallel()
	for name, c := range map[string]struct {
		typ      string
		from, to int // the size of the other policy
		isKept   bool
	}{
		"there is room":             {"AWS::IAM::Policy", 100, 1000, true},
		"the other one grows":       {"AWS::IAM::Policy", 100, 4000, false},
		"the other one is new":      {"AWS::IAM::Policy", 0, 4000, false},
		"the other one is managed":  {managedPolicyType, 100, 4000, true},
		"the other one is the same": {"AWS::IAM::Policy", 1000, 1000, true},
	} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, func(w world) {
				release := func(app featureApp, size int) string {
					if size > 0 {
						app.extra = otherPolicy("Other", c.typ, strings.Repeat("x", size))
					}
					return strings.ReplaceAll(app.template(), `-0"`, strings.Repeat("0", 3500)+`"`)
				}
				w.deployShop(release(withFeatures(1, "Audit"), c.from), deploy.ExitDone)
				sent, out := w.deployShop(release(withFeatures(2, "Carts"), c.to), deploy.ExitDone)
				w.want("a revoke follows the code", slices.Contains(sent[slices.Index(sent, putCode):], putPolicy), fmt.Sprint(c.isKept))
				w.want("the plan says that there is no room", strings.Contains(out, words.NoRoomForOldAccess.With().Row()), fmt.Sprint(!c.isKept))
				w.wantNothingLeft()
			})
		})
	}
}

func TestAManagedPolicyKeepsItsGrantBesideLargeInlinePolicies(t *testing.T) {
	testtool.Long(t)
	inWorld(t, func(w world) {
		release := func(app featureApp, bucket string) string {
			app.policyType = managedPolicyType
			for _, id := range []string{"First", "Second"} {
				app.extra += otherPolicy(id, "AWS::IAM::Policy", strings.Repeat(bucket, 3000))
			}
			return app.template()
		}
		w.deployShop(release(withFeatures(1, "Audit"), "x"), deploy.ExitDone)
		w.Cloud.AddFault(refusal(putCode, "Could not unzip uploaded file."))
		w.deployShop(release(withFeatures(2, "Carts"), "y"), deploy.ExitError)
		w.wantGrants("Audit", "Carts")
	})
}

// delayOf returns how long after the last grant before it the newest call of an operation was sent.
func (w world) delayOf(operation string) time.Duration {
	w.Helper()
	calls := w.sent(operation)
	call := calls[len(calls)-1]
	grants := lists.Filter(w.Cloud.Log(), func(r awssim.Request) bool {
		isGrant := r.Operation == putPolicy || r.Operation == "AttachRolePolicy" || r.Params["TypeName"] == managedPolicyType
		return isGrant && r.Changing && r.N < call.N
	})
	return call.At.Sub(grants[len(grants)-1].At)
}

func TestNewCodeWaitsForItsGrant(t *testing.T) {
	t.Parallel()
	withoutDependsOn := strings.NewReplacer("DependsOn: Policy", "DependsOn: Role").Replace
	outsideRole := strings.NewReplacer("Roles: [!Ref Role]", "Roles: [given]", "!GetAtt Role.Arn", `"arn:aws:iam::123456789012:role/given"`).Replace
	for name, c := range map[string]struct {
		policyType string
		edit       func(string) string
	}{
		"it depends on the policy":    {"AWS::IAM::Policy", strings.Clone},
		"it does not depend on it":    {"AWS::IAM::Policy", withoutDependsOn},
		"the role has the policy":     {"", strings.Clone},
		"a managed policy":            {managedPolicyType, withoutDependsOn},
		"one that the role lists":     {managedPolicyType, attachedByRole},
		"a role outside of the stack": {"AWS::IAM::Policy", outsideRole},
	} {
		t.Run(name, func(t *testing.T) {
			if c.policyType != "" {
				testtool.Long(t)
			}
			inWorld(t, func(w world) {
				w.outside("CreateRole", members{"RoleName": "given",
					"AssumeRolePolicyDocument": `{"Statement": [{"Effect": "Allow", "Principal": {"Service": "lambda.amazonaws.com"}, "Action": "sts:AssumeRole"}]}`})
				release := func(app featureApp, flags ...string) string {
					app.policyType = c.policyType
					_, out := w.deployShop(c.edit(app.template()), deploy.ExitDone, append(flags, "--visibility-delay", "40s")...)
					return out
				}
				awaits := words.AwaitsAccess.With().Row()
				w.want("a first deploy waits", strings.Contains(release(withFeatures(1, "Audit")), awaits), "false")
				w.wantText(release(withFeatures(2, "Audit", "Carts"), "--only", "Api"), awaits)
				w.want("the code has waited", w.delayOf(putCode) >= 40*time.Second && w.delayOf(putCode) < time.Minute, "true")
				w.want("a revoke waits", strings.Contains(release(withFeatures(3, "Audit")), awaits), "false")
			})
		})
	}
}

// interruptWait runs a command that waits for hours, and interrupts it after a minute.
func (w world) interruptWait(args []string) {
	w.Helper()
	signals := make(chan os.Signal, 1)
	time.AfterFunc(time.Minute, func() { signals <- os.Interrupt })
	program := cli.App{Env: rig.NewApp(w.Dir, w.Cloud).Env, Stdin: strings.NewReader(""), Stdout: io.Discard, Stderr: io.Discard}
	program.Signals = func() (<-chan os.Signal, func()) { return signals, func() {} }
	began := time.Now()
	exit := program.Run(w.Context(), append(args, "--store", w.App.StorePath))
	w.want("the interrupt ends the wait", exit != deploy.ExitDone && time.Since(began) < 2*time.Minute, "true")
}

func TestARepeatedRollbackFinishesTheWaitForAGrant(t *testing.T) {
	testtool.Long(t)
	t.Parallel()
	const alias = `  Version%[1]d: {Type: AWS::Lambda::Version, DeletionPolicy: Retain, Properties: {FunctionName: !Ref Api}}
  Live: {Type: AWS::Lambda::Alias, Properties: {Name: live, FunctionName: !Ref Api, FunctionVersion: !GetAtt Version%[1]d.Version}}
`
	for call, hasAlias := range map[string]bool{putCode: false, "UpdateResource": true} {
		t.Run(call, func(t *testing.T) {
			inWorld(t, func(w world) {
				release := func(app featureApp) (run string) {
					if hasAlias {
						app.extra = fmt.Sprintf(alias, app.code)
					}
					_, out := w.deployShop(app.template(), deploy.ExitDone)
					return startedRun.FindStringSubmatch(out)[1]
				}
				release(withFeatures(1, "Audit"))
				args := []string{"rollback", release(withFeatures(2)), "--visibility-delay", "3h"}
				time.Sleep(4 * time.Hour)
				w.interruptWait(slices.Concat(args, unattended))
				w.wantGrants("Audit")

				w.writesOf(deploy.ExitDone, args...)
				w.want("the earlier code has waited", w.delayOf(call) >= 3*time.Hour, "true")
			})
		})
	}
}

func TestARetryAfterAnInterruptFinishesTheWaitForAGrant(t *testing.T) {
	testtool.Long(t)
	inWorld(t, func(w world) {
		w.deployShop(withFeatures(1).template(), deploy.ExitDone)
		args := slices.Concat([]string{"deploy", w.WriteFile("shop.yaml", withFeatures(2, "Audit").template()), "--visibility-delay", "3h"}, unattended)
		w.interruptWait(args)
		w.wantSent(putPolicy, 2)
		w.wantSent(putSettings, 0)

		w.writesOf(deploy.ExitDone, args[:4]...)
		w.want("the code has waited", w.delayOf(putCode) >= 3*time.Hour, "true")
		w.deployShop(withFeatures(3).template(), deploy.ExitDone, "--visibility-delay", "3h")
		w.deployShop(withFeatures(4).template(), deploy.ExitDone, "--visibility-delay", "3h")
		w.want("code waits after a revoke", w.delayOf(putCode) >= 2*time.Hour, "false")
	})
}

func TestDriftNamesTheUpdatesThatAStoppedRunHasLeft(t *testing.T) {
	testtool.Long(t)
	inWorld(t, func(w world) {
		note := func() string {
			_, out := w.try(0, "drift", "shop")
			return regexp.MustCompile(`(?s)The last .*?\.`).FindString(strings.Join(strings.Fields(out), " "))
		}
		w.deployShop(withFeatures(1, "Audit").template(), deploy.ExitDone)
		w.want("the note after a deploy", note(), "")

		w.Cloud.AddFault(refusal(putCode, "Could not unzip uploaded file."))
		w.deployShop(withFeatures(2, "Carts").template(), deploy.ExitError)
		w.want("the note after a failure", note(), "The last deploy has not finished updating Policy, Api.")

		w.Cloud.ClearFaults()
		_, out := w.deployShop(withFeatures(2, "Carts").template(), deploy.ExitDone)
		rollback := []string{"rollback", startedRun.FindStringSubmatch(out)[1]}
		w.Cloud.AddFault(awssim.Fault{Operation: putPolicy, Kind: awssim.Denied, Times: -1})
		w.writesOf(deploy.ExitError, rollback...)
		w.wantIn(note(), "The last rollback", "Api", "Policy")

		w.Cloud.ClearFaults()
		w.writesOf(deploy.ExitDone, rollback...)
		w.want("the note after a rollback", note(), "")
	})
}

func TestAFunctionDoesNotWaitForAPolicyThatRefersToIt(t *testing.T) {
	testtool.Long(t)
	inWorld(t, func(w world) {
		release := func(app featureApp) (sent []string) {
			template := strings.NewReplacer("DependsOn: Policy", "DependsOn: Role", `Resource: "*"`, "Resource: !GetAtt Api.Arn").Replace(withWorker(app).template())
			sent, _ = w.deployShop(template, deploy.ExitDone)
			return sent
		}
		release(withFeatures(1))
		w.want("writes", release(withFeatures(2, "Audit")), fmt.Sprint([]string{putSettings, putCode, putPolicy, putSettings, putCode}))
	})
}

func TestAnAliasThatIsRolledBackFirstWaitsForItsGrant(t *testing.T) {
	testtool.Long(t)
	inWorld(t, func(w world) {
		release := func(app featureApp) (out string) {
			app.extra = fmt.Sprintf(`  Version%[1]d: {Type: AWS::Lambda::Version, DeletionPolicy: Retain, Properties: {FunctionName: !Ref Api}}
  Live: {Type: AWS::Lambda::Alias, Properties: {Name: live, FunctionName: !Ref Api, FunctionVersion: !GetAtt Version%[1]d.Version}}
`, app.code)
			_, out = w.deployShop(app.template(), deploy.ExitDone)
			return out
		}
		release(withFeatures(1, "Audit"))
		run := startedRun.FindStringSubmatch(release(withFeatures(2)))[1]
		w.want("the version has the old variable", strings.Contains(w.json(w.Cloud.State().ServedBy(w.objects("AWS::Lambda::Alias")[0]).Frozen), "Audit"), "false")

		sent, _ := w.writesOf(deploy.ExitDone, "rollback", run, "--visibility-delay", "40s")
		w.want("writes", sent, fmt.Sprint([]string{putPolicy, "UpdateResource", putSettings, putCode}))
		w.want("the alias has waited", w.delayOf("UpdateResource") >= 40*time.Second, "true")
	})
}

func TestAnIndexLeavesAfterTheCode(t *testing.T) {
	t.Parallel()
	provisioned := strings.NewReplacer("BillingMode: PAY_PER_REQUEST", "ProvisionedThroughput: {ReadCapacityUnits: 1, WriteCapacityUnits: 1}",
		"Projection: {", "ProvisionedThroughput: {ReadCapacityUnits: 2, WriteCapacityUnits: 2}, Projection: {").Replace
	renamedIndex := withIndexes(2, "byDay").template()
	for name, c := range map[string]struct {
		from, to string
		flags    []string
		want     string
	}{
		"a rename":             {to: renamedIndex, want: "[Create code Delete]"},
		"a removal":            {to: withIndexes(2).template(), want: "[code Delete]"},
		"under --no-wait":      {to: renamedIndex, flags: []string{"--no-wait"}, want: "[Create code Delete]"},
		"a provisioned table":  {from: provisioned(withIndexes(1, "byUser").template()), to: provisioned(renamedIndex), want: "[Create code Delete]"},
		"nothing else changes": {to: withIndexes(1, "byDay").template(), want: "[Create Delete]"},
		"a new billing mode":   {to: provisioned(renamedIndex), want: "[Delete Create code]"},
	} {
		t.Run(name, func(t *testing.T) {
			if name != "a rename" {
				testtool.Long(t)
			}
			inWorld(t, func(w world) {
				w.deployShop(lists.Without([]string{c.from, withIndexes(1, "byUser").template()}, "")[0], deploy.ExitDone)
				w.deployShop(c.to, deploy.ExitDone, c.flags...)
				var order []string
				for _, r := range lists.Filter(w.Cloud.Log(), func(r awssim.Request) bool { return r.Executed }) {
					updates, _ := r.Params["GlobalSecondaryIndexUpdates"].([]any)
					switch {
					case r.Operation == putCode:
						order = append(order, "code")
					case len(updates) > 0:
						order = append(order, lists.SortedKeys(updates[0].(members))...)
					}
				}
				w.want("order", order, c.want)
			})
		})
	}
}

func TestARollbackReportsAValueThatItsFirstTurnHasLeft(t *testing.T) {
	testtool.Long(t)
	inWorld(t, func(w world) {
		global := func(a *featureApp) { a.tableType = globalTableType }
		w.deployShop(withIndexes(1).with(global).template(), deploy.ExitDone)
		limited := strings.Replace(withIndexes(2, "byUser").with(global).template(), "BillingMode:", "WriteOnDemandThroughputSettings: {MaxWriteRequestUnits: 1}, BillingMode:", 1)
		_, out := w.deployShop(limited, deploy.ExitDone)
		w.Cloud.AddFault(awssim.Fault{Operation: "UpdateResource", Kind: awssim.RolledBack})
		_, out = w.writesOf(deploy.ExitBlocked, "rollback", startedRun.FindStringSubmatch(out)[1])
		w.wantSays(out, words.RollbackValueStays)
		w.want("indexes", w.liveApp().indexes, "[]")
	})
}

func TestASavedPlanListsBothTurnsOfATableWhoseIndexStaysAfterAFailure(t *testing.T) {
	testtool.Long(t)
	inWorld(t, func(w world) {
		w.deployShop(withIndexes(1, "byUser").template(), deploy.ExitDone)
		saved := filepath.Join(w.Dir, "rename.plan")
		_, out := w.try(0, "plan", w.WriteFile("shop.yaml", withIndexes(2, "byDay").template()), "--out", saved, "--all")
		w.wantSays(out, words.IndexStays)
		w.want("the calls are in order", strings.Index(out, "add index byDay") < strings.Index(out, "remove index byUser"), "true")

		w.Cloud.AddFault(refusal(putCode, "Could not unzip uploaded file."))
		_, out = w.writesOf(deploy.ExitError, "deploy", saved)
		w.wantSays(out, words.IndexStayed)
		w.want("indexes", w.liveApp().indexes, "[byDay byUser]")
	})
}

func TestARollbackToAManualIndexRemovesTheOtherAfterTheCode(t *testing.T) {
	testtool.Long(t)
	inWorld(t, func(w world) {
		global := func(a *featureApp) { a.tableType = globalTableType }
		w.deployShop(withIndexes(1).with(global).template(), deploy.ExitDone)
		table := lists.Filter(w.Cloud.State().Resources, func(r *awssim.Resource) bool { return r.Type == globalTableType })[0]
		w.outside("UpdateResource", members{"TypeName": globalTableType, "Identifier": table.Model["TableName"], "PatchDocument": `[
			{"op": "add", "path": "/AttributeDefinitions/-", "value": {"AttributeName": "byUser", "AttributeType": "S"}},
			{"op": "add", "path": "/GlobalSecondaryIndexes", "value": [
				{"IndexName": "byUser", "KeySchema": [{"AttributeName": "byUser", "KeyType": "HASH"}], "Projection": {"ProjectionType": "ALL"}}]}]`})
		release := strings.Replace(withIndexes(2, "byUser", "byDay").with(global).template(), "BillingMode:", "TimeToLiveSpecification: {Enabled: false}, BillingMode:", 1)
		_, out := w.deployShop(release, deploy.ExitDone)
		sent, _ := w.writesOf(deploy.ExitDone, "rollback", startedRun.FindStringSubmatch(out)[1])
		w.want("the last write", sent[len(sent)-1], "UpdateResource")
		w.want("indexes", w.liveApp().indexes, "[byUser]")
	})
}
