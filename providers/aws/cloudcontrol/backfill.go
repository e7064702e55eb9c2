package cloudcontrol

import (
	"context"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/native"
	"reclaim/providers/aws/session"
	"reclaim/providers/aws/types/dynamodb"
)

// A release adds an index to the CDK's TableV2, and code that queries it. Cloud Control's read lists the index at once, without
// a status, and AWS does not say that the handler waits until the index is filled. So this file asks DynamoDB (S98).

const globalTableType = "AWS::DynamoDB::GlobalTable"

// withIndexStatus makes the read of a global table not ready while DynamoDB fills an index in the stack's Region.
func (p *provider) withIndexStatus(ctx context.Context, o *resource.Observation) (*resource.Observation, error) {
	request := api.Request{Operation: "DescribeTable", Members: value.Map{"TableName": value.Of(o.Key["TableName"])}}
	answer, _, err := api.Open(p.session, native.Types[dynamodb.TableType].Service).Call(ctx, request)
	if session.Gone(err) { // Cloud Control has just shown the table, so this is no evidence that it is gone.
		o.Ready, o.NotReady = false, err.Error()
		return o, nil
	}
	if err != nil {
		return nil, err
	}
	for _, index := range answer["Table"].Get(globalIndexes).Items() {
		if index.Fields().Text("IndexStatus") == "CREATING" {
			o.Backfilling = index.Fields().Text("IndexName")
			o.Ready, o.NotReady = false, "index "+o.Backfilling+" is CREATING"
		}
	}
	return o, nil
}
