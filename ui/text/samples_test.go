package text

import (
	"strings"
	"time"

	"reclaim/engine/app/workspace"
	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/recovery"
	"reclaim/engine/words"
	"reclaim/ui/text/describe"
)

var (
	noon  = time.Date(2026, 3, 5, 12, 0, 0, 0, time.UTC)
	stack = record.StackID{Name: "orders-prod", Scope: resource.Scope{Partition: "aws", Account: "123456789012", Region: "eu-west-1"}}
)

func samplePlan() *plan.Plan {
	p := &plan.Plan{Schema: 1, Fingerprint: strings.Repeat("7f3a91c2", 8), Stack: stack, Verb: plan.VerbDeploy,
		MadeAt: noon.Add(-38 * time.Second), Template: plan.TemplateRef{Path: "/srv/orders.yaml", SHA256: strings.Repeat("ab12", 16)},
		Notes:     []string{"record OrdersOld cannot be used: its key and body disagree on scope"},
		NoteCodes: []words.Code{words.BadRecord},
		Items: []plan.Item{
			{ID: "OrdersTick", Type: "AWS::Events::Rule", Action: action.Create, Gen: 1, Name: "orders-prod-OrdersTick-51c0aa01",
				Needs: []plan.Approval{plan.ApprovalChange},
				Desired: value.Map{"ScheduleExpression": value.Of("rate(5 minutes)"), "Password": value.Of("hunter2").AsSensitive(),
					"RoleArn": value.Wait("OrdersRole.Arn")}},
			{ID: "OrdersFn", Type: "AWS::Lambda::Function", Action: action.Update, Gen: 1, Physical: "orders-prod-OrdersFn-1d77ab02",
				Why: words.Messages{words.ChangesSettings.With("2 properties")}, Needs: []plan.Approval{plan.ApprovalChange},
				Calls: []string{"UpdateFunctionConfiguration"}, Fields: []diff.Field{
					{Path: "Timeout", Verdict: diff.Differs, Desired: value.Of(30), Observed: value.Of(10)},
					{Path: "Description", Verdict: diff.Differs, Desired: value.Of("orders intake"),
						Observed: value.Of("a text that is far too long to stand beside the one that config wants, so each gets a line")},
					{Path: "Environment.API_KEY", Verdict: diff.Unverified, Desired: value.HashOf("aa"), Reason: "not returned by this service"},
					{Path: "Runtime", Verdict: diff.Match, Desired: value.Of("go"), Observed: value.Of("go")},
					{Path: "Layers", Verdict: diff.Unverified, By: diff.ByCloud, Folded: true},
				}},
			{ID: "OrdersLogs", Type: "AWS::Logs::LogGroup", Action: action.Blocked, Reason: verdict.InvalidRead, Gen: 1,
				Physical: "/aws/lambda/orders", Why: words.Messages{words.ImpossibleValue.With()},
				Fields: []diff.Field{{Path: "RetentionInDays", Verdict: diff.Invalid, Desired: value.Of(14), Observed: value.Of(15),
					Reason: "not one of 1 3 5 7 14 30"}}},
			{ID: "OrdersTable", Type: "AWS::DynamoDB::Table", Action: action.Replace, Order: plan.DeleteFirst, Gen: 2, Physical: "orders",
				Why: words.Messages{words.Immutable.With("key")}, Cause: []value.Path{"KeySchema"}, OldFate: words.DeletedFirst.With("orders").String(),
				Loss: "items", Lost: words.Messages{words.LosesCountedData.With("items", 1204)},
				Needs: []plan.Approval{plan.ApprovalChange, plan.ApprovalReplace, plan.ApprovalDeleteFirst, plan.ApprovalDataLoss}},
			{ID: "OrdersRole", Type: "AWS::IAM::Role", Action: action.Noop, Gen: 1, Physical: "orders-prod-OrdersRole-7f3a9c21"},
		},
		Outputs: []plan.Output{{Name: "Url", Value: value.Wait("OrdersApi.ApiEndpoint")}},
	}
	return p
}

func sampleFinding() recovery.Finding {
	return recovery.Finding{Stack: stack, ID: "OrdersRole", Type: "AWS::IAM::Role", Gen: 1, Physical: "orders-prod-OrdersRole-7f3a9c21",
		Class: resource.Named, Status: record.Creating, Row: "2", Verdict: verdict.Ours, Summary: words.YoursByTag.With().String(),
		Auto: true, Default: action.Reclaim,
		Offered: []recovery.Option{
			{Choice: action.Reclaim, Physical: "orders-prod-OrdersRole-7f3a9c21", Call: "none", Loss: "nothing", Follows: "Keeps it."},
			{Choice: action.Delete, Physical: "orders-prod-OrdersRole-7f3a9c21", Call: "DeleteRole", Loss: "the role", Follows: "Deletes it.",
				Typed: "orders-prod-OrdersRole-7f3a9c21"},
		},
		Timeline: []recovery.Moment{{Seq: 118, At: noon.Add(-time.Hour), Text: "wrote down the create"},
			{At: noon.Add(-59 * time.Minute), Text: "process killed; no response recorded"}},
		Lines: []recovery.Line{{Side: recovery.For, Text: "tag reclaim:nonce is 5f0e…a1", Source: "ListRoleTags", At: noon.Add(-4 * time.Second)},
			{Side: recovery.For, Text: "absent before your request", Source: "GetRole", Seq: 118},
			{Side: recovery.Neutral, Text: "created within 5 min of your request", Source: "GetRole", At: noon.Add(-4 * time.Second)}},
		Candidates: []recovery.Candidate{{N: 1, Physical: "orders-prod-OrdersRole-7f3a9c21", CreatedAt: noon.Add(-time.Hour),
			How: []string{"nonce", "key"}}},
	}
}

func sampleLock() workspace.Lock {
	return workspace.Lock{Alive: resource.No, Lock: record.Lock{Stack: stack, RunID: "e-9c41", Epoch: 3, Verb: "deploy", Since: noon.Add(-time.Hour),
		Owner: record.Owner{User: "ops", Host: "ci-7", PID: 48213}, Template: "/srv/orders.yaml"}}
}

func sampleSchema() *resource.Schema {
	least := int64(1)
	return &resource.Schema{Type: "AWS::Logs::LogGroup", Doc: "A log group.", Identity: resource.Named, Space: resource.PerRegion,
		Key: []string{"LogGroupName"},
		Ref: "LogGroupName", Tags: resource.TagList, DataBearing: true, Data: "log events", Window: 10 * time.Second,
		Name: &resource.NameRule{Param: "LogGroupName", Max: 512},
		Params: []resource.Field{
			{Name: "LogGroupName", Type: resource.TString, Mode: resource.KeyParam, Min: &least, Pattern: "[a-z]+", Doc: "Its name."},
			{Name: "RetentionInDays", Type: resource.TInt, Mode: resource.Mutable, Ints: []int64{1, 3, 5}},
			{Name: "Tags", Type: resource.TList, Mode: resource.Mutable, ItemKey: "Key",
				Elem: &resource.Field{Type: resource.TObject, Fields: []resource.Field{
					{Name: "Key", Type: resource.TString, Required: true}, {Name: "Value", Type: resource.TString, Default: value.Of("")}}}},
		},
		Outputs: []resource.Output{{Name: "Arn", Doc: "Its ARN."}}, Unsupported: map[string]string{"FieldIndexPolicies": "not supported yet"}}
}

func alone(p *plan.Plan) *describe.Review { return describe.NewReview(describe.Alone(p)) }
