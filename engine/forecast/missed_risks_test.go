package forecast_test

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	"reclaim/engine/enginetest/rig"
	"reclaim/engine/forecast"
	"reclaim/engine/input/cfn"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

// These are harms that once passed every gate.

func TestAnSSMValueIsReadAgain(t *testing.T) {
	inWorld(t, func(w *world) {
		put := func(name, text string) {
			w.do("PutParameter", "Name", name, "Value", text, "Type", "String", "Overwrite", true)
			time.Sleep(time.Minute)
		}
		const tagged = `"Tags": [{"Key": "a", "Value": "b"}],`
		template := func(more string) string {
			return resources(table("Carts", "id", `"TableName": "{{resolve:ssm:/name}}-t",`+more),
				table("Pinned", "id", `"TableName": "{{resolve:ssm:/pinned:1}}-p",`+more),
				declare("Logs", "AWS::Logs::LogGroup", `"LogGroupName": "/shop", "RetentionInDays": "{{resolve:ssm:/days}}"`),
				queue("Jobs", `"Tags": [{"Key": "token", "Value": "{{resolve:ssm:/token}}"}]`))
		}
		put("/name", "one")
		put("/pinned", "one")
		put("/days", "365")
		put("/token", "old-secret")
		w.build(template(""))
		w.rows(w.forecast(template(tagged)), "Carts update", "Pinned update")

		put("/name", "two")
		put("/days", "1")
		put("/token", "new-secret")
		p := w.forecast(template(tagged))
		w.rows(p, "Carts replace [loss delete]", "Jobs update", "Logs update [loss]", "Pinned update")
		w.says(p, "Carts", words.ForecastResolvedAgain)
		printed, err := json.Marshal(p)
		w.must(err)
		if strings.Contains(string(printed), "-secret") {
			w.Errorf("a secret is shown: %s", printed)
		}
		w.rows(w.forecast(template("")), "Carts update? [loss delete]", "Jobs update", "Logs update [loss]")

		w.cloud.AddFault(awssim.Fault{Operation: "GetParameters", Kind: awssim.Denied, Times: -1})
		w.rows(w.forecast(template(tagged)), "Carts update? [loss delete]", "Pinned update")
	})
}

func TestTheCleanUpOfAMissingResourceDeletesAnotherOfItsName(t *testing.T) {
	inWorld(t, func(w *world) {
		w.build(resources(jobs("")))
		w.do("DeleteQueue", "QueueUrl", jobsURL)
		time.Sleep(2 * time.Minute)
		w.rows(w.forecast(resources(queue("Work", `"QueueName": "jobs"`))), "Jobs delete [loss delete]", "Work create")
		w.rows(w.forecast(resources(queue("Work", `"QueueName": "work"`))), "Jobs delete [delete]", "Work create")
	})
}

func TestAProblemOutsideTheResourcesHasARow(t *testing.T) {
	one := resources(jobs(""))
	output := func(value string) string { return with(one, "Outputs", `"X": {"Value": `+value+`}`) }
	rule := func(assert string) string {
		return with(with(one, "Parameters", `"N": {"Type": "String", "Default": "a"}`), "Rules", `"R": {"Assertions": [{"Assert": `+assert+`}]}`)
	}
	inWorld(t, func(w *world) {
		w.build(one)
		for template, id := range map[string]string{
			output(`{"Fn::ImportValue": "nope"}`): "Outputs.X",
			output(att("Jobs", "Nope")):           "Outputs.X",
			with(output(`{"Fn::FindInMap": ["M", "z", "b"]}`), "Mappings", `"M": {"a": {"b": "c"}}`): "Outputs.X",
			rule(`{"Fn::Equals": [{"Ref": "N"}, "b"]}`):                                              "Rules.R",
			rule(`{"Fn::Equals": [{"Fn::ValueOf": ["N", "VpcId"]}, "b"]}`):                           "Rules.R",
		} {
			w.rows(w.forecast(template), id+" noop [failure]")
		}
	})
}

func TestAProblemThatCloudFormationHasAcceptedHasNone(t *testing.T) {
	inWorld(t, func(w *world) {
		template := with(resources(jobs("")), "Outputs", `"X": {"Value": "x", "Novelty": 1}`)
		w.build(template)
		w.rows(w.forecast(template))
	})
}

func TestANestedStackTakesOnlyItsOwnParameters(t *testing.T) {
	parent := func(child int) string {
		return resources(declare("Db", "AWS::CloudFormation::Stack", fmt.Sprintf(`"TemplateURL": %q, "Parameters": {"K": "b"}`, awssim.NestedURL(child))))
	}
	child := resources(jobs(""))
	inWorld(t, func(w *world) {
		w.build(parent(1), with(child, "Parameters", `"K": {"Type": "String"}`), child, with(child, "Parameters", `"K": {"Type": "String"}, "L": {"Type": "String"}`))
		w.rows(w.forecast(parent(2)), "Db noop [failure]")
		w.rows(w.forecast(parent(3)), "Db/Parameters.L noop [failure]")
		w.says(w.forecast(strings.Replace(parent(1), "Db", "Data", 1)), "Data/Jobs", words.FailsNameOccupied)
	})
}

func TestADeniedReadPassesNoGate(t *testing.T) {
	one := resources(jobs(""))
	before := exporting(one, `"a"`)
	for _, c := range []struct {
		denied, after string
		want          []string
	}{
		{"GetStackPolicy", before, nil},
		{"GetStackPolicy", exporting(resources(jobs(`, "DelaySeconds": 1`)), `"a"`), []string{"Jobs update", "shop noop [failure]"}},
		{"ListImports", one, []string{"shared noop [failure]"}},
		{"ListExports", strings.Replace(before, "shared", "other", 1), []string{"other noop [failure]"}},
		{"ListExports", exporting(resources(jobs(""), parameter("P", `{"Fn::ImportValue": "x"}`)), `"a"`), []string{"P create", "shop noop [failure]"}},
		{"GetQueueAttributes", before, []string{"Jobs noop [drift]"}},
	} {
		t.Run(c.denied, func(t *testing.T) {
			inWorld(t, func(w *world) {
				w.build(before)
				w.cloud.AddFault(awssim.Fault{Operation: c.denied, Kind: awssim.Denied, Times: -1})
				w.rows(w.forecast(c.after), c.want...)
			})
		})
	}
}

// acting is a CloudFormation whose change sets have one action for all resources.
type acting struct {
	cfn.Reader
	action string
}

func (a acting) Proposal(ctx context.Context, stack, name string) (cfn.Proposal, error) {
	p, err := a.Reader.Proposal(ctx, stack, name)
	for i := range p.Changes {
		p.Changes[i].Action = a.action
	}
	return p, err
}

func TestEachActionOfAChangeSetCounts(t *testing.T) {
	inWorld(t, func(w *world) {
		w.build(resources(jobs("")))
		w.do("CreateLogGroup", "logGroupName", "/kept")
		w.do("CreateChangeSet", "StackName", "shop", "ChangeSetName", "next", "TemplateBody", resources(jobs(""), logs("Logs", "/kept", 7)))
		a := rig.NewApp(w.dir, w.cloud)
		defer a.Close()
		for action, want := range map[string]string{"Import": "Logs adopt", "Dynamic": "Logs create [failure access]"} {
			env, err := a.Inspector(w.Context())
			w.must(err)
			env.Stacks = acting{env.Stacks, action}
			stack, err := forecast.Open(w.Context(), env, forecast.Request{Stack: "shop", ChangeSet: "next"})
			w.must(err)
			w.must(stack.Compare(w.Context()))
			p, err := stack.Forecast(w.Context(), nil, nil)
			w.must(err)
			w.rows(p, want)
		}
	})
}

func TestAProtectedTableIsLeftBehindAndNotDeleted(t *testing.T) {
	const protected = `"DeletionProtectionEnabled": true,`
	inWorld(t, func(w *world) {
		w.build(resources(jobs(""), table("Carts", "id", protected), parameter("Name", ref("Carts"))))
		for _, template := range []string{resources(jobs("")), resources(jobs(""), table("Carts", "pk", protected))} {
			p := w.forecast(template)
			w.says(p, "Carts", words.ForecastLeftBehind)
			it := p.Item("Carts", 0)
			if it.OldFate != "" || (it.Loss != "" && !it.LeavesData) || !it.Outlook.Has("loss") {
				w.Errorf("%q, %q, %v", it.OldFate, it.Loss, it.Outlook.Risks)
			}
		}
	})
}

func TestAFailingReplacementKeepsItsRiskAndGetsAdviceThatFits(t *testing.T) {
	template := func(key, name, cidr string) string {
		return resources(table("Orders", key, `"TableName": "orders",`), declare("Logs", "AWS::Logs::LogGroup", name),
			declare("Vpc", "AWS::EC2::VPC", `"CidrBlock": "10.0.0.0/16"`),
			declare("Net", "AWS::EC2::Subnet", fmt.Sprintf(`"VpcId": {"Ref": "Vpc"}, "AvailabilityZone": "eu-west-1a", "CidrBlock": %q`, cidr)))
	}
	inWorld(t, func(w *world) {
		w.build(template("id", "", "10.0.0.0/24"))
		generated := w.forecast(template("id", "", "10.0.0.0/24")).Item("Logs", 0).Physical
		p := w.forecast(template("pk", fmt.Sprintf(`"LogGroupName": %q`, generated), "10.0.0.0/23"))
		w.rows(p, "Logs replace [failure loss delete]", "Net replace [failure delete]", "Orders replace [failure loss delete]")
		w.says(p, "Logs", words.FailsOwnName)
		w.says(p, "Net", words.FailsOverlap)
	})
}

func TestThePermissionOfANewStackIsNotGone(t *testing.T) {
	template := resources(worker(""), declare("Call", "AWS::Lambda::Permission",
		`"Action": "lambda:InvokeFunction", "Principal": "s3.amazonaws.com", "FunctionName": `+att("Worker", "Arn")))
	inWorld(t, func(w *world) {
		w.build(template)
		w.rows(w.forecast(template))
	})
}
