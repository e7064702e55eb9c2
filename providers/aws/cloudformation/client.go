// Package cloudformation calls the CloudFormation service, for the few things that only it can do: it runs macros
// (transform.go), reads a stack and its history (stacks.go, history.go), takes a stack over or hands one back by change sets
// (changesets.go, receive.go), and writes the stacks that list assets (asset_lists.go).
// It only translates. Whether a stack may be changed or deleted is for its callers to decide.
package cloudformation

import (
	"context"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/session"
)

// Service describes CloudFormation's API.
var Service = api.Service{ID: "CloudFormation", Host: "cloudformation", Speaks: api.Query("2010-05-15")}

// Client calls CloudFormation.
type Client struct{ api *api.Client }

// Open returns a client. It calls nothing.
func Open(s *session.Session) *Client { return &Client{api.Open(s, Service)} }

// Call sends one operation. A stack that does not exist is an error of kind NotFound.
func (c *Client) Call(ctx context.Context, operation string, members map[string]any) (value.Map, error) {
	return c.send(ctx, api.Request{Operation: operation, Members: value.Of(members).Fields()})
}

func (c *Client) send(ctx context.Context, r api.Request) (value.Map, error) {
	out, _, err := c.api.Call(ctx, r)
	// CloudFormation has no error code for a missing stack.
	if e := session.Typed(err); e.Code == "ValidationError" && strings.Contains(e.Error(), "does not exist") {
		e.Kind = resource.NotFound
	}
	return out, err
}
