package cloudformation

import (
	"context"

	"reclaim/engine/input/cfn"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/api"
)

var _ cfn.AssetLists = (*Client)(nil)

// CreateStack implements cfn.AssetLists.
func (c *Client) CreateStack(ctx context.Context, name string, template []byte, tags map[string]string) error {
	return c.sendOnce(ctx, "CreateStack", map[string]any{"StackName": name, "TemplateBody": string(template), "Tags": listOf(tags, "Key", "Value")})
}

// UpdateStack implements cfn.AssetLists. The stack keeps its tags.
func (c *Client) UpdateStack(ctx context.Context, id string, template []byte) error {
	if template == nil {
		return c.sendOnce(ctx, "UpdateStack", map[string]any{"StackName": id, "UsePreviousTemplate": true})
	}
	return c.sendOnce(ctx, "UpdateStack", map[string]any{"StackName": id, "TemplateBody": string(template)})
}

// sendOnce does not repeat a request whose response is lost, because the caller reads the stack first.
func (c *Client) sendOnce(ctx context.Context, operation string, members map[string]any) error {
	_, err := c.send(ctx, api.Request{Operation: operation, Members: value.Of(members).Fields(), Once: true})
	return err
}
