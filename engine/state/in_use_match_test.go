package state_test

import (
	"encoding/json"
	"testing"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/state"
)

// S95
func TestOnlyAReferenceThatWouldBreakIsAUse(t *testing.T) {
	const arn = "arn:aws:dynamodb:eu-west-1:123456789012:table/orders"
	schemas := func(typ string) (*resource.Schema, bool) {
		if typ == "AWS::DynamoDB::Table" {
			return &resource.Schema{Type: typ, Name: &resource.NameRule{Param: "TableName"}}, true
		}
		return &resource.Schema{Type: typ}, true
	}
	table := func(name string) state.Ending {
		return state.Ending{Record: &record.Record{Type: "AWS::DynamoDB::Table", Physical: name,
			Params: value.Map{"TableName": value.Of(name)}, Output: value.Map{"Arn": value.Of(arn)}}}
	}
	orders, long := table("orders"), table("orders-of-the-shop")
	recreated := state.Ending{Record: orders.Record, NextNames: []string{"orders"}}
	api := state.Ending{Record: &record.Record{Type: "AWS::ApiGateway::RestApi", Physical: "a1b2c3d4e5"}}
	deployment := state.Ending{Record: &record.Record{Type: "AWS::ApiGateway::Deployment", Physical: "154753|a1b2c3d4e5",
		Output: value.Map{"DeploymentId": value.Of("154753")}}}
	group := state.Ending{Record: &record.Record{Type: "AWS::EC2::SecurityGroup", Physical: "sg-0a1b2c3d",
		Stack:  record.StackID{Scope: resource.Scope{Account: "123456789012"}},
		Output: value.Map{"OwnerId": value.Of("123456789012"), "RuleId": value.Of("8080")}}}
	policy := state.Ending{Record: &record.Record{Type: "AWS::S3::BucketPolicy", Physical: "uploads-of-the-shop",
		Params: value.Map{"Bucket": value.Of("uploads-of-the-shop")}}}
	reader := &resource.Schema{Type: "AWS::Lambda::Function", Name: &resource.NameRule{Param: "FunctionName"}}
	for _, c := range []struct {
		ending   state.Ending
		property value.Path
		json     string
		isUse    bool
	}{
		{orders, "Variables", `{"TABLE": "orders"}`, true},
		{orders, "Variables", `{"SERVICE": "orders"}`, false},
		{orders, "Variables", `{"TABLE": "orders-2"}`, false},
		{orders, "Variables", `{"SOURCE": "` + arn + `/index/by-day"}`, true},
		{orders, "Variables", `{"SOURCE": "` + arn + `-2"}`, false},
		{orders, "Environment", `[{"Name": "TABLE", "Value": "orders"}]`, true},
		{orders, "DefinitionString", `"{\"TableName\": \"orders\"}"`, true},
		{orders, "Description", `"` + arn + `"`, false},
		{orders, "Tags", `[{"Key": "table", "Value": "orders"}]`, false},
		{orders, "Policy", `{"Statement": [{"Resource": "` + arn + `"}]}`, false},
		{orders, "Dimensions", `[{"Name": "TableName", "Value": "orders"}]`, false},
		{orders, "RedrivePolicy", `{"target": "` + arn + `"}`, true},
		{recreated, "Variables", `{"TABLE": "` + arn + `"}`, false},
		{long, "Variables", `{"SOURCE": "orders-of-the-shop"}`, true},
		{long, "FunctionName", `"orders-of-the-shop"`, false},
		{long, "Variables", `{"SOURCE": "https://sqs.eu-west-1.amazonaws.com/123456789012/orders-of-the-shop"}`, false},
		{long, "Variables", `{"SOURCE": "arn:aws:sns:eu-west-1:123456789012:orders-of-the-shop"}`, false},
		{api, "Variables", `{"URL": "https://a1b2c3d4e5.execute-api.eu-west-1.amazonaws.com/prod"}`, true},
		{deployment, "DeploymentId", `"154753"`, true},
		{deployment, "Variables", `{"LIMIT": "154753"}`, false},
		{group, "SourceSecurityGroupOwnerId", `"123456789012"`, false},
		{group, "TargetGroupPort", `"8080"`, false},
		{policy, "Variables", `{"BUCKET": "uploads-of-the-shop"}`, false},
	} {
		var v value.Value
		if err := json.Unmarshal([]byte(c.json), &v); err != nil {
			t.Fatal(err)
		}
		if got := c.ending.IsReferredToAt(c.property, v, reader, schemas); got != c.isUse {
			t.Errorf("%s: %s uses %s: got %v", c.property, c.json, c.ending.Record.Physical, got)
		}
	}
}
