package catalog_test

import (
	"fmt"
	"testing"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/providertest"
)

func TestEventSourceMapping(t *testing.T) {
	const typ, functions = "AWS::Lambda::EventSourceMapping", "arn:aws:lambda:eu-west-1:111122223333:function:"
	b := providertest.Sim(t)
	parent(t, b, "AWS::IAM::Role", params("RoleName", "reader", "AssumeRolePolicyDocument",
		`{"Version":"2012-10-17","Statement":[{"Effect":"Allow","Principal":{"Service":"lambda.amazonaws.com"},"Action":"sts:AssumeRole"}]}`))
	for _, name := range []string{"one", "two"} {
		parent(t, b, "AWS::Lambda::Function", params("FunctionName", name, "Role", "arn:aws:iam::111122223333:role/reader", "Runtime", "python3.13",
			"Handler", "index.handler", "Code", object("ZipFile", "pass")))
	}
	c := fullCase(typ, "GetEventSourceMapping", func(n int) value.Map {
		return params("FunctionName", functions+"one", "EventSourceArn", fmt.Sprint("arn:aws:sqs:eu-west-1:111122223333:orders-", n))
	})
	c.Changed["FunctionName"], c.Changed["FunctionResponseTypes"] = value.Of(functions+"two"), list()
	c.FilledIn = params("BatchSize", 10)
	c.Absent, c.ListOp, c.Page = resource.Key{"Id": "00000000-0000-4000-8000-000000000000"}, "ListEventSourceMappings", 1
	runFull(t, b, typ, c)
}
