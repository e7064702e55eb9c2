package integration

import (
	"strings"
	"testing"

	"reclaim/engine/model/resource"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/session"
)

func TestARefusedBatchIsToldWithAllItsReasons(t *testing.T) {
	client, _ := serve(t, api.RESTXML, 400, `<?xml version="1.0"?>
		<InvalidChangeBatch xmlns="https://shelf"><Messages><Message>one exists</Message><Message>two is invalid</Message></Messages>
		<RequestId>1</RequestId></InvalidChangeBatch>`)
	_, _, err := client.Call(t.Context(), api.Request{Operation: "ChangeBooks", Once: true})
	if !resource.Is(err, resource.Rejected) || !resource.DefinitelyNotExecuted(err) || session.Typed(err).Code != "InvalidChangeBatch" {
		t.Fatalf("%v, want a refusal with the code InvalidChangeBatch", err)
	}
	if !strings.Contains(err.Error(), "one exists; two is invalid") {
		t.Errorf("%v, want both reasons", err)
	}
}

// S10
func TestAnErrorWithStatus200IsNoSuccess(t *testing.T) {
	const failure = "\n  <Error><Code>InternalError</Code><Message>try again</Message></Error>"
	client, _ := serve(t, api.RESTXML, 200, failure)
	_, _, err := client.Call(t.Context(), api.Request{Operation: "DropBooks", Once: true})
	if !resource.Is(err, resource.Uncertain) || resource.DefinitelyNotExecuted(err) || session.Typed(err).Code != "InternalError" {
		t.Errorf("%v, want an uncertain InternalError", err)
	}

	client, _ = serve(t, api.Bytes, 200, failure)
	got, _, err := client.Call(t.Context(), api.Request{Operation: "GetBook"})
	if err != nil || got.Text("Body") != failure {
		t.Errorf("an object that looks like an error: %v, %v; want its bytes", got, err)
	}
}

func TestAnAnswerWithoutEndOfNestingIsInvalid(t *testing.T) {
	const depth = 10_000
	client, _ := serve(t, api.RESTXML, 200, strings.Repeat("<a>", depth)+strings.Repeat("</a>", depth))
	if _, _, err := client.Call(t.Context(), api.Request{Operation: "GetBook", Once: true}); !resource.Is(err, resource.ReadInvalid) {
		t.Errorf("%v, want an invalid answer", err)
	}
}
