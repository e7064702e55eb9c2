package forecast_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"reclaim/engine/enginetest/rig"
	"reclaim/engine/forecast"
	"reclaim/engine/input/cfn"
	"reclaim/engine/inspect"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

const jobsURL = "https://sqs.eu-west-1.amazonaws.com/123456789012/jobs"

func jobs(more string) string { return queue("Jobs", `"QueueName": "jobs"`+more) }

func exporting(template, value string) string {
	return with(template, "Outputs", fmt.Sprintf(`"O": {"Value": %s, "Export": {"Name": "shared"}}`, value))
}

func TestEachCauseOfAFailureIsForeseen(t *testing.T) {
	importIt := func(w *world) {
		w.must(w.cloud.BuildStack("user", nil, resources(parameter("P", `{"Fn::ImportValue": "shared"}`))))
	}
	deleteJobs := func(w *world) { w.do("DeleteQueue", "QueueUrl", jobsURL) }
	one := resources(jobs(""))
	token := func(name string) string {
		return resources(declare("Hook", "Custom::Hook", `"ServiceToken": "arn:aws:lambda:eu-west-1:123456789012:function:`+name+`"`))
	}
	for code, c := range map[words.Code]struct {
		before, after, id string
		meanwhile         func(*world)
	}{
		words.FailsStatus: {one, one, "shop", func(w *world) {
			w.must(w.cloud.Narrate("shop", awssim.StackEvent{Status: "UPDATE_ROLLBACK_FAILED"}))
		}},
		words.FailsFixedName: {
			resources(table("Orders", "id", `"TableName": "orders",`)), resources(table("Orders", "pk", `"TableName": "orders",`)), "Orders", nil,
		},
		words.FailsNameTaken: {one, resources(jobs(""), logs("Logs", "/theirs", 7)), "Logs", func(w *world) {
			w.do("CreateLogGroup", "logGroupName", "/theirs")
		}},
		words.FailsNewNameTaken: {resources(logs("Logs", "/shop", 7)), resources(logs("Logs", "/theirs", 7)), "Logs", func(w *world) {
			w.do("CreateLogGroup", "logGroupName", "/theirs")
		}},
		words.FailsOnlyCase: {
			resources(roleFor(ownAccount, `, "RoleName": "worker"`)), resources(roleFor(ownAccount, `, "RoleName": "Worker"`)), "Role", nil,
		},
		words.FailsKeyKind:      {resources(key("")), resources(key(`"MultiRegion": true`)), "Key", nil},
		words.FailsNameInUse:    {resources(logs("Logs", "/shop", 7)), resources(logs("Logs", "/new", 7), logs("Audit", "/shop", 7)), "Audit", nil},
		words.FailsNameOccupied: {resources(logs("Logs", "/shop", 7)), resources(logs("Audit", "/shop", 7)), "Audit", nil},
		words.FailsGoneNamed:    {one, resources(jobs(`, "DelaySeconds": 1`)), "Jobs", deleteJobs},
		words.FailsGone: {resources(queue("Jobs", "")), resources(queue("Jobs", `"DelaySeconds": 1`)), "Jobs", func(w *world) {
			w.do("DeleteQueue", "QueueUrl", w.forecast("").Item("Jobs", 0).Physical)
		}},
		words.FailsUsesGone:      {one, resources(jobs(""), parameter("Arn", att("Jobs", "Arn"))), "Arn", deleteJobs},
		words.FailsExportGoes:    {exporting(one, ref("Jobs")), one, "shared", importIt},
		words.FailsExportChanges: {exporting(one, ref("Jobs")), exporting(resources(queue("Jobs", `"QueueName": "work"`)), ref("Jobs")), "shared", importIt},
		words.FailsPolicy: {one, resources(jobs(`, "DelaySeconds": 1`)), "Jobs", func(w *world) {
			w.do("SetStackPolicy", "StackName", "shop", "StackPolicyBody", `{"Statement": [{"Effect": "Deny", "Action": "Update:*", "Resource": "*"}]}`)
		}},
		words.FailsExportTaken: {one, exporting(one, ref("Jobs")), "shared", func(w *world) {
			w.must(w.cloud.BuildStack("other", nil, exporting(resources(queue("Mail", "")), `"a"`)))
		}},
		words.FailsOtherType:  {one, resources(parameter("Jobs", `"1"`)), "Jobs", nil},
		words.FailsOtherToken: {token("a"), token("b"), "Hook", nil},
		words.FailsLacksValue: {one, resources(jobs(""), parameter("P", `{"Fn::ImportValue": "nothing"}`)), "P", nil},
	} {
		t.Run(string(code), func(t *testing.T) {
			inWorld(t, func(w *world) {
				w.build(c.before)
				w.rows(w.forecast(c.before))
				if c.meanwhile != nil {
					c.meanwhile(w)
				}
				w.says(w.forecast(c.after), c.id, code)
			})
		})
	}
}

func TestAnExportThatNobodyImportsMayChange(t *testing.T) {
	inWorld(t, func(w *world) {
		w.build(exporting(resources(jobs("")), `"a"`))
		p := w.forecast(exporting(resources(jobs("")), `"b"`))
		w.rows(p)
		if !p.Forecast.OnlyOutputs {
			w.Error("the output's edit is not noticed")
		}
	})
}

func TestANewExportReachesTheAppsLaterStacks(t *testing.T) {
	inWorld(t, func(w *world) {
		w.build(resources(jobs("")))
		shop, api := w.forecastApp(exporting(resources(jobs(""), queue("Mail", "")), ref("Mail")), resources(parameter("P", `{"Fn::ImportValue": "shared"}`)))
		w.rows(shop, "Mail create")
		w.rows(api, "P create")
	})
}

func TestDriftIsNoChange(t *testing.T) {
	inWorld(t, func(w *world) {
		timeout := func(seconds int, more string) string {
			return resources(jobs(fmt.Sprintf(`, "VisibilityTimeout": %d%s`, seconds, more)), logs("Logs", "/shop", 7))
		}
		w.build(timeout(30, ""))
		w.do("SetQueueAttributes", "QueueUrl", jobsURL, "Attributes", map[string]any{"VisibilityTimeout": "99"})
		w.do("DeleteLogGroup", "logGroupName", "/shop")
		wantFate := func(template string, want plan.DriftFate, rows ...string) {
			w.Helper()
			p := w.forecast(template)
			w.rows(p, rows...)
			got := lists.Map(p.Item("Jobs", 0).Outlook.Drift, func(d plan.Drifted) plan.DriftFate { return d.Fate })
			if !slices.Equal(got, []plan.DriftFate{want}) {
				w.Errorf("the drift %v, want %s", got, want)
			}
		}
		wantFate(timeout(30, ""), plan.DriftStays, "Jobs noop [drift]", "Logs noop [drift]")
		wantFate(timeout(60, ""), plan.DriftOverwritten, "Jobs update [drift]", "Logs noop [drift]")
		wantFate(timeout(30, `, "DelaySeconds": 1`), plan.DriftMayBeOverwritten, "Jobs update [drift]", "Logs noop [drift]")
		w.request.RevertDrift = true
		wantFate(timeout(30, ""), plan.DriftOverwritten, "Jobs update [drift]", "Logs create [drift]")
	})
}

func TestADeleteThatWouldFailLeavesItsResourceBehind(t *testing.T) {
	inWorld(t, func(w *world) {
		w.build(resources(jobs(""), declare("Role", "AWS::IAM::Role", `"RoleName": "worker", "AssumeRolePolicyDocument": {"Statement": [
			{"Effect": "Allow", "Principal": {"Service": "ec2.amazonaws.com"}, "Action": "sts:AssumeRole"}]}`)))
		w.do("CreateInstanceProfile", "InstanceProfileName", "theirs")
		w.do("AddRoleToInstanceProfile", "InstanceProfileName", "theirs", "RoleName", "worker")
		p := w.forecast(resources(jobs("")))
		w.rows(p, "Role delete [delete]")
		w.says(p, "Role", words.ForecastLeftBehind)
		if why := fmt.Sprint(p.Item("Role", 0).Why); !strings.Contains(why, "DeletionPolicy") {
			w.Errorf("it does not say which policy keeps it: %s", why)
		}
	})
}

// deletingFirst is a CloudFormation that deletes every type before it replaces it.
type deletingFirst struct{ cfn.Reader }

func (d deletingFirst) Replacing(typ string) cfn.Replacing {
	rules := d.Reader.Replacing(typ)
	rules.DeleteFirst = true
	return rules
}

func TestABlockedDeleteFailsIfItComesFirst(t *testing.T) {
	protected := func(key string) string { return resources(table("Carts", key, `"DeletionProtectionEnabled": true,`)) }
	inWorld(t, func(w *world) {
		w.build(protected("id"))
		a := rig.NewApp(w.dir, w.cloud)
		defer a.Close()
		env, err := a.Inspector(w.Context())
		w.must(err)
		env.Stacks = deletingFirst{env.Stacks}
		next, err := inspect.Parse("shop", []byte(protected("pk")))
		w.must(err)
		stack, err := forecast.Open(w.Context(), env, forecast.Request{Stack: "shop", Template: next})
		w.must(err)
		_, err = stack.Forecast(w.Context(), nil, nil) // This tells Compare what would be deleted.
		w.must(err)
		w.must(stack.Compare(w.Context()))
		p, err := stack.Forecast(w.Context(), nil, nil)
		w.must(err)
		w.says(p, "Carts", words.FailsBlocked)
	})
}

func TestWhatCannotExistTwiceFails(t *testing.T) {
	const statement = `"PolicyDocument": {"Statement": [{"Effect": "Allow", "Principal": {"AWS": "123456789012"}, "Action": "s3:GetObject", "Resource": "*"}]}`
	const grant = `"PolicyDocument": {"Statement": [{"Effect": "Allow", "Action": "s3:GetObject", "Resource": "*"}]}`
	base := []string{
		declare("Files", "AWS::S3::Bucket", ""), declare("Vpc", "AWS::EC2::VPC", `"CidrBlock": "10.0.0.0/16"`),
		declare("Role", "AWS::IAM::Role", `"AssumeRolePolicyDocument": {"Statement": [
			{"Effect": "Allow", "Principal": {"Service": "ec2.amazonaws.com"}, "Action": "sts:AssumeRole"}]}`),
	}
	bucketPolicy := func(id string) string {
		return declare(id, "AWS::S3::BucketPolicy", `"Bucket": {"Ref": "Files"}, `+statement)
	}
	inline := func(id, name string) string {
		return declare(id, "AWS::IAM::Policy", fmt.Sprintf(`"PolicyName": %q, "Roles": [{"Ref": "Role"}], %s`, name, grant))
	}
	subnet := func(zone, cidr string) string {
		return declare("New", "AWS::EC2::Subnet", fmt.Sprintf(`"VpcId": {"Ref": "Vpc"}, "AvailabilityZone": "eu-west-1%s", "CidrBlock": %q`, zone, cidr))
	}
	for name, c := range map[string]struct {
		before, after string
		fails         bool
	}{
		"a bucket's policy under another ID":  {bucketPolicy("Old"), bucketPolicy("New"), true},
		"an inline policy under another ID":   {inline("Old", "a"), inline("New", "a"), true},
		"but not under another name too":      {inline("Old", "a"), inline("New", "b"), false},
		"a subnet that moves with its range":  {subnet("a", "10.0.0.0/24"), subnet("b", "10.0.0.0/24"), true},
		"but not to another range":            {subnet("a", "10.0.0.0/24"), subnet("b", "10.0.1.0/24"), false},
		"nor a queue whose name is generated": {queue("Old", ""), queue("New", ""), false},
	} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, func(w *world) {
				w.build(resources(append(slices.Clone(base), c.before)...))
				outlook := w.forecast(resources(append(slices.Clone(base), c.after)...)).Item("New", 0).Outlook
				if outlook.WouldFail() != c.fails {
					w.Errorf("it fails for %q", outlook.Fails)
				}
			})
		})
	}
}

func TestOverwritingDriftMayLoseDataOrOpenAccess(t *testing.T) {
	inWorld(t, func(w *world) {
		template := func(days int) string {
			return resources(logs("Logs", "/shop", days), declare("Role", "AWS::IAM::Role", `"RoleName": "worker",
				"ManagedPolicyArns": ["arn:aws:iam::aws:policy/AdministratorAccess"], "AssumeRolePolicyDocument": {"Statement": [
				{"Effect": "Allow", "Principal": {"Service": "ec2.amazonaws.com"}, "Action": "sts:AssumeRole"}]}`))
		}
		w.build(template(7))
		w.do("PutRetentionPolicy", "logGroupName", "/shop", "retentionInDays", 365)
		w.do("DetachRolePolicy", "RoleName", "worker", "PolicyArn", "arn:aws:iam::aws:policy/AdministratorAccess")
		w.rows(w.forecast(template(14)), "Logs update [loss drift]", "Role noop [drift]")
		w.request.RevertDrift = true
		w.rows(w.forecast(template(7)), "Logs update [loss drift]", "Role update [access drift]")
	})
}

func TestATemplateThatNoDeployAcceptsHasNoForecast(t *testing.T) {
	inWorld(t, func(w *world) {
		w.build(resources(queue("A", ""), queue("B", "")))
		for _, template := range []string{
			resources(queue("A", "", `"DependsOn": "B"`), queue("B", "", `"DependsOn": "A"`)),
			resources(queue("A", "", `"DependsOn": "Nope"`), queue("B", "")),
			with(resources(queue("A", ""), queue("B", "")), "Outputs", `"O": {"Value": {"Ref": "Nope"}}`),
		} {
			w.request.Targets = []string{w.write("shop.json", template)}
			if _, whole := w.review(); whole.Steps[0].Err == nil {
				w.Errorf("there is a forecast of %s", template)
			}
		}
	})
}

func TestASecretVariableHidesNoOtherAndDoesNotChange(t *testing.T) {
	inWorld(t, func(w *world) {
		template := func(level string) string {
			return with(resources(
				declare("Role", "AWS::IAM::Role", `"AssumeRolePolicyDocument": {"Statement": [
					{"Effect": "Allow", "Principal": {"Service": "lambda.amazonaws.com"}, "Action": "sts:AssumeRole"}]}`),
				declare("Fn", "AWS::Lambda::Function", fmt.Sprintf(`"FunctionName": "fn", "Runtime": "python3.13", "Handler": "index.h", "Role": %s,
					"Code": {"ZipFile": "pass"}, "Environment": {"Variables": {"LEVEL": %q, "KEY": {"Ref": "Key"}}}`, att("Role", "Arn"), level)),
			), "Parameters", `"Key": {"Type": "String", "NoEcho": true}`)
		}
		w.must(w.cloud.BuildStack("shop", map[string]string{"Key": "secret"}, template("info")))
		time.Sleep(time.Minute)
		w.do("UpdateFunctionConfiguration", "FunctionName", "fn", "Environment",
			map[string]any{"Variables": map[string]any{"LEVEL": "info", "KEY": "secret", "HOTFIX": "1"}})
		time.Sleep(time.Minute)
		p := w.forecast(template("warn"))
		w.rows(p, "Fn update [drift]")
		if field := p.Item("Fn", 0).Fields[0]; field.Desired.HasUnknown() {
			w.Errorf("the secret seems to change: %+v", field)
		}
	})
}

func TestANewlyDeclaredPropertyIsWeighedAgainstTheObject(t *testing.T) {
	group := func(more string) string {
		return resources(declare("Logs", "AWS::Logs::LogGroup", `"LogGroupName": "/shop"`+more))
	}
	inWorld(t, func(w *world) {
		w.build(group(""))
		w.do("PutRetentionPolicy", "logGroupName", "/shop", "retentionInDays", 30)
		w.do("PutLogGroupDeletionProtection", "logGroupIdentifier", "/shop", "deletionProtectionEnabled", true)
		w.rows(w.forecast(group(`, "RetentionInDays": 30`)), "Logs update")
		w.rows(w.forecast(group(`, "RetentionInDays": 7`)), "Logs update [loss drift]")
		w.rows(w.forecast(group(`, "DeletionProtectionEnabled": false`)), "Logs update [access drift]")
	})
}

func TestAnEditRestoresAccessThatDriftHadClosed(t *testing.T) {
	const admin, viewer = "arn:aws:iam::aws:policy/AdministratorAccess", "arn:aws:iam::aws:policy/ReadOnlyAccess"
	role := func(policies string) string {
		return resources(declare("Role", "AWS::IAM::Role", `"RoleName": "worker", "ManagedPolicyArns": ["`+policies+`"],
			"AssumeRolePolicyDocument": {"Statement": [{"Effect": "Allow", "Principal": {"Service": "ec2.amazonaws.com"}, "Action": "sts:AssumeRole"}]}`))
	}
	inWorld(t, func(w *world) {
		w.build(role(admin + `", "` + viewer))
		w.do("DetachRolePolicy", "RoleName", "worker", "PolicyArn", admin)
		w.rows(w.forecast(role(admin)), "Role update [access drift]")
		w.rows(w.forecast(role(viewer)), "Role update")
	})
}

func TestAnAttributeMustExist(t *testing.T) {
	inWorld(t, func(w *world) {
		plain := table("Orders", "id", "")
		reader := parameter("Reader", att("Orders", "StreamArn"))
		w.build(resources(plain, jobs("")))
		w.rows(w.forecast(resources(plain, jobs(""), reader)), "Reader create [failure]")
		streaming := table("Orders", "id", `"StreamSpecification": {"StreamViewType": "KEYS_ONLY"},`)
		w.rows(w.forecast(resources(streaming, jobs(""), reader)), "Orders update", "Reader create")

		w.do("DeleteQueue", "QueueUrl", jobsURL)
		p := w.forecast(with(resources(plain, jobs("")), "Outputs", `"Arn": {"Value": `+att("Jobs", "Arn")+`}`))
		w.rows(p, "Jobs noop [drift]", "Outputs.Arn noop [failure]")
	})
}

func TestNothingIsAttachedToWhatIsGone(t *testing.T) {
	inWorld(t, func(w *world) {
		w.build(resources(jobs("")))
		w.do("DeleteQueue", "QueueUrl", jobsURL)
		policy := declare("Policy", "AWS::SQS::QueuePolicy", `"Queues": [{"Ref": "Jobs"}], `+toEveryone)
		p := w.forecast(resources(jobs(""), policy, parameter("Address", ref("Jobs"))))
		w.rows(p, "Address create", "Jobs noop [drift]", "Policy create [failure access]")
		w.says(p, "Policy", words.FailsParentGone)
	})
}

func TestTheCDKStartsAgainAfterAFailedFirstDeploy(t *testing.T) {
	inWorld(t, func(w *world) {
		one := resources(jobs(""))
		w.build(one)
		w.must(w.cloud.Narrate("shop", awssim.StackEvent{Status: "ROLLBACK_COMPLETE"}))
		w.says(w.forecast(one), "shop", words.FailsStatus)
		w.write("manifest.json", `{"version": "36.0.0", "artifacts": {"shop": {"type": "aws:cloudformation:stack",
			"environment": "aws://123456789012/eu-west-1", "properties": {"templateFile": "shop.json"}}}}`)
		w.request.Stack = ""
		w.request.Targets = []string{w.dir}
		if p := w.forecast(""); len(p.Forecast.Obstacles) > 0 {
			w.Errorf("it has the obstacles %+v", p.Forecast.Obstacles)
		}
	})
}

func TestRemovingWhatIsAbsentOverwritesNothing(t *testing.T) {
	inWorld(t, func(w *world) {
		const name = `"TableName": "visits",`
		full := resources(logs("Logs", "/shop", 7), table("Visits", "id", name+`"TimeToLiveSpecification": {"AttributeName": "at", "Enabled": true},`))
		w.build(full)
		w.rows(w.forecast(full), "Visits noop [drift]") // A simulated stack leaves the time to live off.
		bare := resources(declare("Logs", "AWS::Logs::LogGroup", `"LogGroupName": "/shop"`), table("Visits", "id", name))
		w.do("PutRetentionPolicy", "logGroupName", "/shop", "retentionInDays", 30)
		w.rows(w.forecast(bare), "Logs update [drift]", "Visits update")
		w.do("DeleteRetentionPolicy", "logGroupName", "/shop")
		w.rows(w.forecast(bare), "Logs update", "Visits update")
	})
}

func TestADeletionPolicyDoesNotKeepWhatIsReplaced(t *testing.T) {
	inWorld(t, func(w *world) {
		keyed := func(key string) string { return resources(table("Orders", key, "", `"DeletionPolicy": "Retain"`)) }
		w.build(keyed("id"))
		w.says(w.forecast(keyed("pk")), "Orders", words.ForecastOtherPolicy)
	})
}

func TestAPathsVariableCannotBeRenamedInOneUpdate(t *testing.T) {
	rest := func(id, part string) string {
		return resources(declare("Api", "AWS::ApiGateway::RestApi", `"Name": "shop"`), declare(id, "AWS::ApiGateway::Resource",
			fmt.Sprintf(`"RestApiId": %s, "ParentId": %s, "PathPart": %q`, ref("Api"), att("Api", "RootResourceId"), part)))
	}
	inWorld(t, func(w *world) {
		w.build(rest("Old", "{id}"))
		w.says(w.forecast(rest("New", "{petId}")), "New", words.FailsPlaceOccupied)
		w.says(w.forecast(rest("Old", "{petId}")), "Old", words.FailsOverlap)
		if w.forecast(rest("New", "pets")).Item("New", 0).Outlook.WouldFail() {
			w.Error("a fixed part fails beside a variable")
		}
	})
}
