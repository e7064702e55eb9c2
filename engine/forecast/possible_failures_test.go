package forecast_test

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"reclaim/engine/enginetest/rig"
	"reclaim/engine/forecast"
	"reclaim/engine/input/cfn"
	"reclaim/engine/words"
)

func (w *world) deny(update string) {
	w.do("SetStackPolicy", "StackName", "shop", "StackPolicyBody", fmt.Sprintf(`{"Statement": [
		{"Effect": "Allow", "Action": "Update:*", "Resource": "*"}, {"Effect": "Deny", "Action": %q, "Resource": "*"}]}`, update))
}

func TestAPossibleReplacementThatWouldFailHasThatRisk(t *testing.T) {
	tables := func(key string) string {
		return resources(table("Carts", key, ""), table("Orders", key, `"TableName": "orders",`))
	}
	inWorld(t, func(w *world) {
		w.build(tables("id"))
		p := w.forecast(strings.ReplaceAll(tables("id"), `"S"`, `"N"`))
		w.rows(p, "Carts update? [loss delete]", "Orders update? [failure loss delete]")
		w.says(p, "Orders", words.ForecastMayFail)

		w.do("CreateChangeSet", "StackName", "shop", "ChangeSetName", "next", "TemplateBody", tables("pk"))
		w.request.ChangeSet = "next"
		w.request.Targets = nil
		p = w.forecast("")
		w.rows(p, "Carts update? [loss delete]", "Orders update? [failure loss delete]")
		if row := p.Item("Carts", 0).Why.Row(); row != "" {
			w.Errorf("%q takes the place of the possible replacement", row)
		}

		w.deny("Update:Replace")
		w.rows(w.forecast(""), "Carts update? [failure loss delete]", "Orders update? [failure loss delete]")
	})
}

func TestTheStacksTagsReachWhatTakesNoUpdate(t *testing.T) {
	inWorld(t, func(w *world) {
		both := resources(jobs(""), queue("Mail", ""))
		w.build(both)
		w.do("DeleteQueue", "QueueUrl", jobsURL)
		w.request.Tags = []string{"team=a"}
		w.rows(w.forecast(both), "Jobs noop [failure drift]")
		w.deny("Update:Modify")
		w.rows(w.forecast(both), "Jobs noop [failure drift]", "Mail noop [failure]")
	})
}

func TestAFailureHidesNoLoss(t *testing.T) {
	inWorld(t, func(w *world) {
		w.build(resources(table("Carts", "id", ""), jobs("")))
		w.deny("Update:*")
		p := w.forecast(resources(table("Carts", "pk", "")))
		w.says(p, "Carts", words.ForecastLosesLater)
		w.says(p, "Jobs", words.ForecastLosesLater)
	})
}

func TestDriftThatTheTemplateTakesOverIsNone(t *testing.T) {
	template := func(seconds int, tag string) string {
		return resources(jobs(fmt.Sprintf(`, "VisibilityTimeout": "%d", "Tags": [{"Key": "a", "Value": "1"}%s]`, seconds, tag)))
	}
	const added = `, {"Key": "b", "Value": "2"}`
	inWorld(t, func(w *world) {
		w.build(template(30, ""))
		w.do("SetQueueAttributes", "QueueUrl", jobsURL, "Attributes", map[string]any{"VisibilityTimeout": "99"})
		w.rows(w.forecast(template(99, "")), "Jobs update")
		w.do("TagQueue", "QueueUrl", jobsURL, "Tags", map[string]any{"b": "2"})
		w.rows(w.forecast(template(99, added)), "Jobs update")
		w.rows(w.forecast(template(60, added)), "Jobs update [drift]")
		w.rows(w.forecast(template(99, `, {"Key": "b", "Value": "3"}`)), "Jobs update [drift]")
		w.rows(w.forecast(template(99, `, {"Key": "c", "Value": "2"}`)), "Jobs update [drift]")
	})
}

// reverting is a CloudFormation whose change sets are drift-aware.
type reverting struct {
	cfn.Reader
	changes []cfn.Change
}

func (r reverting) Proposal(ctx context.Context, stack, name string) (cfn.Proposal, error) {
	p, err := r.Reader.Proposal(ctx, stack, name)
	p.RevertsDrift = true
	p.Changes = r.changes
	return p, err
}

func TestAChangeSetRevertsTheDriftThatItLists(t *testing.T) {
	template := func(days int) string {
		return resources(jobs(""), logs("Listed", "/listed", 7), logs("Other", "/other", 7), logs("Synced", "/synced", days))
	}
	inWorld(t, func(w *world) {
		w.build(template(7))
		w.do("DeleteQueue", "QueueUrl", jobsURL)
		for _, name := range []string{"/listed", "/other", "/synced"} {
			w.do("PutRetentionPolicy", "logGroupName", name, "retentionInDays", 365)
		}
		w.do("CreateChangeSet", "StackName", "shop", "ChangeSetName", "next", "TemplateBody", template(365))
		a := rig.NewApp(w.dir, w.cloud)
		defer a.Close()
		env, err := a.Inspector(w.Context())
		w.must(err)
		env.Stacks = reverting{env.Stacks, []cfn.Change{
			{ID: "Jobs", Action: "Add"}, {ID: "Listed", Action: "Modify", Replacement: "False"}, {ID: "Synced", Action: "SyncWithActual"},
		}}
		stack, err := forecast.Open(w.Context(), env, forecast.Request{Stack: "shop", ChangeSet: "next"})
		w.must(err)
		w.must(stack.Compare(w.Context()))
		p, err := stack.Forecast(w.Context(), nil, nil)
		w.must(err)
		w.rows(p, "Jobs create [drift]", "Listed update [loss drift]", "Other noop [drift]", "Synced update")
	})
}

func TestANameThatIsNotEditedIsNotCalledWrittenOut(t *testing.T) {
	rule := func(more string) string {
		return resources(declare("Daily", "AWS::Events::Rule", `"Name": "daily", "ScheduleExpression": "rate(1 day)"`+more))
	}
	inWorld(t, func(w *world) {
		w.build(rule(""))
		w.do("PutRule", "Name", "daily", "ScheduleExpression", "rate(1 day)")
		w.says(w.forecast(rule(`, "EventBusName": "default"`)), "Daily", words.FailsFixedName)
	})
}

func TestATemplateWithoutResourcesFails(t *testing.T) {
	inWorld(t, func(w *world) {
		w.build(resources(jobs("")))
		w.rows(w.forecast(resources()), "Jobs delete [loss delete]", "shop noop [failure]")
	})
}

func worker(more string) string {
	role := declare("Role", "AWS::IAM::Role", `"AssumeRolePolicyDocument": {"Version": "2012-10-17", "Statement": [
		{"Effect": "Allow", "Principal": {"Service": "lambda.amazonaws.com"}, "Action": "sts:AssumeRole"}]}`)
	return role + "," + declare("Worker", "AWS::Lambda::Function",
		more+`"Runtime": "python3.12", "Handler": "index.run", "Code": {"ZipFile": "pass"}, "Role": `+att("Role", "Arn"))
}

func TestAnotherVersionOfAnUnchangedFunctionMayFail(t *testing.T) {
	version := func(id string) string { return declare(id, "AWS::Lambda::Version", `"FunctionName": `+ref("Worker")) }
	inWorld(t, func(w *world) {
		w.build(resources(worker(""), version("V1")))
		w.rows(w.forecast(resources(worker(""), version("V1"))))
		w.says(w.forecast(resources(worker(""), version("V2"))), "V2", words.ForecastSameVersion)
		w.rows(w.forecast(resources(worker(`"ReservedConcurrentExecutions": 5,`), version("V2"))),
			"V1 delete", "V2 create after V1 [failure]", "Worker update")
		w.rows(w.forecast(resources(worker(`"MemorySize": 256,`), version("V2"))), "V1 delete", "V2 create after V1", "Worker update")
	})
	inWorld(t, func(w *world) {
		w.build(resources(worker("")))
		w.rows(w.forecast(resources(worker(""), version("V1"))), "V1 create")
	})
}
