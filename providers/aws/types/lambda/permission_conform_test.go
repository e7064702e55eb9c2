package lambda_test

import (
	"fmt"
	"testing"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/native"
	"reclaim/providers/aws/types/lambda"
	"reclaim/providers/providertest"
)

// plainFunction creates a function with little more than its name, and waits until it takes changes.
func plainFunction(t *testing.T, b *providertest.Backend, runs value.Value, name string) resource.Key {
	t.Helper()
	p := native.Open(b.Session, lambda.FunctionType)
	params, err := p.(resource.Expander).Expand(t.Context(),
		value.Map{"FunctionName": value.Of(name), "Role": runs, "Runtime": value.Of("python3.12"),
			"Handler": value.Of("index.handler"), "Code": object(map[string]any{"ZipFile": sourceCode})})
	if err != nil {
		t.Fatal(err)
	}
	key := resource.Key{"FunctionName": name}
	if _, err := p.Create(t.Context(), resource.Create{Key: key, Params: params}); err != nil {
		t.Fatalf("create function: %v", err)
	}
	providertest.AwaitReady(t, p, key)
	return key
}

// gatewayCase allows one API to invoke.
func gatewayCase(b *providertest.Backend) providertest.Case {
	return providertest.Case{
		Name:     b.Name + " service",
		Provider: native.Open(b.Session, lambda.PermissionType),
		Sample: func(n int) value.Map {
			return value.Map{
				"FunctionName":     value.Of("ledger"),
				"Action":           value.Of("lambda:InvokeFunction"),
				"Principal":        value.Of("apigateway.amazonaws.com"),
				"SourceArn":        value.Of(fmt.Sprintf("arn:aws:execute-api:eu-west-1:111122223333:api%03d/*/*/entries", n)),
				"SourceAccount":    value.Of("111122223333"),
				"EventSourceToken": value.Of("token.1"),
			}
		},
		Absent:   resource.Key{"FunctionName": "ledger", "Id": "reclaim-nobody"},
		CreateOp: "AddPermission", DeleteOp: "RemovePermission", ReadOp: "GetPolicy", ListOp: "GetPolicy", Page: 3,
		Backend: b,
	}
}

// organisationCase allows a whole organization.
func organisationCase(b *providertest.Backend) providertest.Case {
	c := gatewayCase(b)
	c.Name, c.ListOp = b.Name+" organization", ""
	c.Sample = func(int) value.Map {
		return value.Map{"FunctionName": value.Of("ledger"), "Action": value.Of("lambda:InvokeFunction"), "Principal": value.Of("*"),
			"PrincipalOrgID": value.Of("o-0a1b2c3d4e"), "InvokedViaFunctionUrl": value.Of(true)}
	}
	return c
}

// urlCase is an account that may call the function's URL, the account named by its root.
func urlCase(b *providertest.Backend) providertest.Case {
	c := gatewayCase(b)
	c.Name, c.ListOp = b.Name+" url", ""
	c.Sample = func(int) value.Map {
		return value.Map{"FunctionName": value.Of("arn:aws:lambda:eu-west-1:111122223333:function:ledger"),
			"Action":    value.Of("lambda:InvokeFunctionUrl"),
			"Principal": value.Of("arn:aws:iam::444455556666:root"), "FunctionUrlAuthType": value.Of("AWS_IAM")}
	}
	return c
}

func TestPermission(t *testing.T) {
	b := providertest.Sim(t)
	plainFunction(t, b, role(t, b, "ledger-worker"), "ledger")
	providertest.Run(t, gatewayCase(b), organisationCase(b), urlCase(b))
	providertest.CheckRequests(t, b.Sim.Log())
}
