package inventory

import (
	"context"
	"errors"
	"net/http"
	"strconv"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/pace"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/session"
)

// taggingQuotas has AWS's limit of five changes a second.
func taggingQuotas(operation string) session.Quota {
	if operation == "GetResources" {
		return session.Quota{}
	}
	return session.Quota{Name: "changes", Ceiling: pace.Ceiling{PerSecond: 5, Burst: 5}}
}

// TagCalls returns the calls of the tagging API that change the ownership tags of the object with this ARN.
func TagCalls(s *session.Session, arn string, c resource.TagChange) (calls []resource.Call) {
	add := func(operation string, in value.Map) {
		run := func(ctx context.Context) error { return changeTags(ctx, s, operation, arn, in) }
		calls = append(calls, resource.Call{Name: operation, Detail: "ownership tags", Run: run})
	}
	if len(c.Set) > 0 {
		add("TagResources", value.Map{"Tags": value.Of(map[string]string(c.Set))})
	}
	if len(c.Remove) > 0 {
		add("UntagResources", value.Map{"TagKeys": value.Of(c.Remove)})
	}
	return calls
}

// changeTags sends one request for one object. It does not retry an internal error, because AWS also reports an
// unsupported type that way. The engine retries a throttled call.
func changeTags(ctx context.Context, s *session.Session, operation, arn string, in value.Map) error {
	client, err := openTagging(s)
	if err != nil {
		return &resource.Error{Kind: resource.Rejected, Op: operation, Executed: resource.No, Err: err}
	}
	in = in.With("ResourceARNList", value.ListOf(value.Of(arn)))
	out, reply, err := client.Call(ctx, api.Request{Operation: operation, Members: in, Once: true, Timeout: callTimeout})
	failures := out["FailedResourcesMap"].Fields()
	if err != nil || len(failures) == 0 {
		return err
	}
	failure := failures[failures.Keys()[0]].Fields()
	cause := errors.New(failure.Text("ErrorMessage"))
	relayed := session.Typed(client.EntryError(operation, failure.Text("ErrorCode"), reply, resource.No, cause))
	relayed.Relayed = true
	isForbidden := failure["StatusCode"].Reveal() == strconv.Itoa(http.StatusForbidden)
	if isForbidden && relayed.Kind == resource.Rejected { // Each service has its own code for a denial.
		relayed.Kind = resource.AccessDenied
	}
	return relayed
}
