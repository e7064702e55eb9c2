package scenarios

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

const (
	putPolicy   = "PutRolePolicy"
	putSettings = "UpdateFunctionConfiguration"
	putCode     = "UpdateFunctionCode"
)

// writesOf runs a command, and returns the changes that AWS has executed.
func (w world) writesOf(wantExit int, args ...string) (operations []string, out string) {
	w.Helper()
	before := len(w.Cloud.Log())
	exit, out := w.try(0, slices.Concat(args, unattended)...)
	if exit != wantExit {
		w.Fatalf("exit %d, want %d:\n%s", exit, wantExit, out)
	}
	for _, r := range w.Cloud.LogAfter(before) {
		if r.Changing && r.Executed {
			operations = append(operations, r.Operation)
		}
	}
	return operations, out
}

func (w world) deployShop(template string, wantExit int, flags ...string) (operations []string, out string) {
	w.Helper()
	return w.writesOf(wantExit, append([]string{"deploy", w.WriteFile("shop.yaml", template)}, flags...)...)
}

func TestOnlyARemovalBesideAnotherChangeAddsWrites(t *testing.T) {
	testtool.Long(t)
	t.Parallel()
	swapped := withFeatures(2, "Orders", "Carts").template()
	edit := func(from, to string) string { return strings.Replace(swapped, from, to, 1) }
	revokesAtOnce := []string{putPolicy, putSettings, putCode, putSettings}
	for name, c := range map[string]struct {
		template string
		want     []string
	}{
		"code":           {template: withFeatures(2, "Orders", "Audit").template(), want: []string{putCode}},
		"an addition":    {template: withFeatures(2, "Orders", "Audit", "Carts").template(), want: []string{putPolicy, putSettings, putCode}},
		"a removal":      {template: withFeatures(2, "Orders").template(), want: []string{putCode, putSettings, putPolicy}},
		"a swap":         {template: swapped, want: []string{putPolicy, putSettings, putCode, putSettings, putPolicy}},
		"a new Deny":     {template: edit("Statement: [{Sid: Logs", `Statement: [{Effect: Deny, Action: "s3:*", Resource: "*"}, {Sid: Logs`), want: revokesAtOnce},
		"a new trust":    {template: edit("lambda.amazonaws.com", "[lambda.amazonaws.com, ec2.amazonaws.com]"), want: append([]string{"UpdateAssumeRolePolicy"}, revokesAtOnce...)},
		"a plain revoke": {template: strings.Replace(withFeatures(1, "Orders", "Audit").template(), "table/Audit-0", "table/Orders-0", 1), want: []string{putPolicy}},
	} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, func(w world) {
				w.deployShop(withFeatures(1, "Orders", "Audit").template(), deploy.ExitDone)
				sent, _ := w.deployShop(c.template, deploy.ExitDone)
				w.want("writes", sent, fmt.Sprint(c.want))
			})
		})
	}
}

func TestAFunctionKeepsItsTableWhileThatIsReplaced(t *testing.T) {
	testtool.Long(t)
	inWorld(t, func(w world) {
		withKey := func(key string) string {
			app := featureApp{tables: map[string]int{"Orders": 0}}
			app.extra = fmt.Sprintf(`  Table:
    Type: AWS::DynamoDB::Table
    Properties: {BillingMode: PAY_PER_REQUEST, AttributeDefinitions: [{AttributeName: %[1]s, AttributeType: S}], KeySchema: [{AttributeName: %[1]s, KeyType: HASH}]}
`, key)
			return strings.NewReplacer(`"arn:aws:dynamodb:eu-west-1:123456789012:table/Orders-0"`, "!GetAtt Table.Arn", "Orders-0", "!Ref Table").Replace(app.template())
		}
		w.deployShop(withKey("id"), deploy.ExitDone)
		sent, _ := w.deployShop(withKey("sku"), deploy.ExitDone, "--allow-replace", "Table", "--allow-data-loss", "Table")
		w.want("writes", sent, fmt.Sprint([]string{"CreateTable", putPolicy, putSettings, putPolicy, "DeleteTable"}))
		w.want("tables in the first write", strings.Count(w.json(w.sent(putPolicy)[1].Params), "table/"), "2")
	})
}

func TestASavedPlanSaysThatAccessStaysAndItsRunSettlesThePolicyOnce(t *testing.T) {
	inWorld(t, func(w world) {
		w.deployShop(withFeatures(1, "Audit").template(), deploy.ExitDone)
		saved := filepath.Join(w.Dir, "swap.plan")
		_, out := w.try(0, "plan", w.WriteFile("shop.yaml", withFeatures(2, "Carts").template()), "--out", saved, "--all")
		w.wantSays(out, words.AccessStays)
		w.want("planned policy calls", strings.Count(out, putPolicy), "2")

		sent, out := w.writesOf(deploy.ExitDone, "deploy", saved)
		w.want("writes", sent, fmt.Sprint([]string{putPolicy, putSettings, putCode, putSettings, putPolicy}))
		w.wantText(out, "Policy: It waits for Api.")
		w.want("results of the policy", strings.Count(out, "done       update  Policy"), "1")
	})
}

func TestARunThatKeepsAccessSaysSoAndItsAutomaticRollbackRemovesTheNewGrant(t *testing.T) {
	testtool.Long(t)
	inWorld(t, func(w world) {
		w.deployShop(withFeatures(1, "Audit").template(), deploy.ExitDone)
		w.Cloud.AddFault(awssim.Fault{Operation: putCode, Kind: awssim.Denied, Times: -1})
		_, out := w.deployShop(withFeatures(2, "Carts").template(), deploy.ExitError)
		w.wantSays(out, words.AccessStayed)
		policies, _ := w.grantsAndVariables()
		w.wantIn(policies, "Audit-0", "Carts-0")

		w.deployShop(withFeatures(2, "Carts").template(), deploy.ExitError, "--on-failure", "rollback")
		policies, variables := w.grantsAndVariables()
		w.want("variables", variables, "map[Audit:Audit-0]")
		w.want("tables", strings.Count(policies, "table/"), "1")
		w.wantIn(policies, "Audit-0")
	})
}

// Two functions share a role, so its policy does not wait with either of them (S61).
func TestAFunctionThatIsHeldBackKeepsItsGrant(t *testing.T) {
	testtool.Long(t)
	t.Parallel()
	sharingRole := func(app featureApp, name string) string {
		app.extra = `  Other:
    Type: AWS::Lambda::Function
    Properties: {FunctionName: other, Role: !GetAtt Role.Arn, Runtime: python3.13, Handler: index.run, Code: {ZipFile: pass}}
`
		return strings.Replace(app.template(), "{Role: !GetAtt", "{FunctionName: "+name+", Role: !GetAtt", 1)
	}
	for reason, name := range map[string]string{"its replacement lacks an approval": "renamed", "its new name is taken": "other"} {
		t.Run(reason, func(t *testing.T) {
			inWorld(t, func(w world) {
				w.deployShop(sharingRole(withFeatures(1, "Audit"), "api"), deploy.ExitDone)
				withoutAudit := sharingRole(withFeatures(2), name)
				sent, out := w.deployShop(withoutAudit, deploy.ExitBlocked)
				w.want("writes", sent, "[]")
				w.wantSays(out, words.AccessStayed)
			})
		})
	}
}

func TestAGrantThatWasRevokedByHandDoesNotReturn(t *testing.T) {
	testtool.Long(t)
	inWorld(t, func(w world) {
		w.deployShop(withFeatures(1, "Audit", "Orders").template(), deploy.ExitDone)
		role := w.Cloud.State().Roles[0]
		w.outside(putPolicy, members{"RoleName": role.Name, "PolicyName": "app", "PolicyDocument": strings.Replace(role.Inline["app"], "Audit-0", "Orders-0", 1)})
		before := len(w.Cloud.Log())
		w.deployShop(withFeatures(2, "Carts").template(), deploy.ExitDone)
		for _, r := range w.Cloud.LogAfter(before) {
			if r.Operation == putPolicy && strings.Contains(w.json(r.Params), "Audit-0") {
				w.Errorf("the grant has returned: %v", r.Params)
			}
		}
	})
}

func TestPoliciesAndVariablesThatDoNotFitTogetherAreSwappedAtOnce(t *testing.T) {
	testtool.Long(t)
	inWorld(t, func(w world) {
		large := func(code int, feature string) string {
			template := withFeatures(code, feature).template()
			template = strings.Replace(template, "table/"+feature+"-0", "table/"+feature+strings.Repeat("0", 6000), 1)
			return strings.Replace(template, feature+": "+feature, feature+": "+strings.Repeat("x", 3000), 1)
		}
		w.deployShop(large(1, "Audit"), deploy.ExitDone)
		sent, out := w.deployShop(large(2, "Carts"), deploy.ExitDone)
		w.want("writes", sent, fmt.Sprint([]string{putPolicy, putSettings, putCode}))
		w.wantSays(out, words.NoRoomForOldAccess)
	})
}

// An alias or a service runs the old code until it has switched, which comes after the function or the task definition.
func TestARevokeWaitsForWhatSelectsARevision(t *testing.T) {
	testtool.Long(t)
	t.Parallel()
	for name, extra := range map[string]string{
		"an alias": `  Version%[1]d: {Type: AWS::Lambda::Version, Properties: {FunctionName: !Ref Api}}
  Live: {Type: AWS::Lambda::Alias, Properties: {Name: live, FunctionName: !Ref Api, FunctionVersion: !GetAtt Version%[1]d.Version}}
`,
		"a service": `  Cluster: {Type: AWS::ECS::Cluster}
  Task:
    Type: AWS::ECS::TaskDefinition
    Properties: {Family: web, TaskRoleArn: !GetAtt Role.Arn, ContainerDefinitions: [{Name: web, Image: "web:%d", Memory: 128}]}
  Live: {Type: AWS::ECS::Service, Properties: {Cluster: !Ref Cluster, TaskDefinition: !Ref Task, DesiredCount: 2}}
`,
	} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, func(w world) {
				release := func(app featureApp) string {
					app.extra = fmt.Sprintf(extra, app.code)
					return app.template()
				}
				w.deployShop(release(withFeatures(1, "Orders", "Audit")), deploy.ExitDone)
				w.Cloud.AddFault(awssim.Fault{Operation: "UpdateResource", Kind: awssim.Denied, Times: -1})
				w.deployShop(release(withFeatures(2, "Orders")), deploy.ExitError)
				policies, _ := w.grantsAndVariables()
				w.wantIn(policies, "Audit-0")

				w.Cloud.ClearFaults()
				sent, _ := w.deployShop(release(withFeatures(2, "Orders")), deploy.ExitDone)
				switched := slices.Index(sent, "UpdateResource")
				if switched < 0 || slices.Index(sent, putPolicy) < switched {
					w.Errorf("the revoke does not follow the switch: %v", sent)
				}
			})
		})
	}
}

const errorAlarm = `  Errors:
    Type: AWS::CloudWatch::Alarm
    Properties: {Namespace: Shop, MetricName: Errors, Statistic: Sum, Period: 60, EvaluationPeriods: 1, Threshold: 0, ComparisonOperator: GreaterThanThreshold}
`

func TestTheRevokeComesBeforeTheAlarmWatchEnds(t *testing.T) {
	testtool.Long(t)
	inWorld(t, func(w world) {
		project := w.WriteFile("reclaim.yaml", "stacks: {shop: {template: shop.yaml, alarms: [Errors], alarm-time: 10m}}")
		release := func(app featureApp) {
			app.extra = errorAlarm
			w.WriteFile("shop.yaml", app.template())
			w.writesOf(deploy.ExitDone, "deploy", project)
		}
		release(withFeatures(1, "Orders", "Audit"))
		release(withFeatures(2, "Orders"))
		revoke := w.sent(putPolicy)[1]
		checks := w.sent("DescribeAlarms")
		w.want("the revoke follows the code", revoke.N > w.sent(putCode)[0].N, "true")
		w.want("the watch outlasts the revoke", checks[len(checks)-1].At.Sub(revoke.At).Minutes() > 9, "true")
	})
}
