package cloudformation

import (
	"context"
	"slices"
	"strconv"

	"reclaim/engine/input/cfn"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/session"
)

// Propose implements cfn.Receiver. It gives no RoleARN, because the stack would keep that role for every later update.
func (c *Client) Propose(ctx context.Context, d cfn.Draft) (changeSet, stack string, err error) {
	request := map[string]any{"StackName": d.Stack, "ChangeSetName": d.Name, "ChangeSetType": "UPDATE", "ClientToken": d.Name}
	if len(d.Parameters) > 0 {
		request["Parameters"] = listOf(d.Parameters, "ParameterKey", "ParameterValue")
	}
	if len(d.Tags) > 0 {
		request["Tags"] = listOf(d.Tags, "Key", "Value")
	}
	if len(d.Imports) > 0 {
		request["ChangeSetType"] = "IMPORT"
		request["ResourcesToImport"] = lists.Map(d.Imports, importOf)
	}
	if len(d.Template) > maxInlineBody {
		defer c.unstage(context.WithoutCancel(ctx), d.Name) // CloudFormation reads it during the call.
	}
	out, err := c.createChangeSet(ctx, d.Name, d.Template, request)
	return out.Text("Id"), out.Text("StackId"), err
}

// listOf is the reverse of pairs.
func listOf(m map[string]string, key, text string) []any {
	return lists.Map(lists.SortedKeys(m), func(name string) any { return map[string]any{key: name, text: m[name]} })
}

// importOf spells the identifier out as the query protocol writes a map.
func importOf(im cfn.Import) any {
	entries := map[string]any{}
	for i, entry := range listOf(im.Identifier, "key", "value") {
		entries[strconv.Itoa(i+1)] = entry
	}
	return map[string]any{"LogicalResourceId": im.ID, "ResourceType": im.Type, "ResourceIdentifier": map[string]any{"entry": entries}}
}

// FindChangeSet implements cfn.Receiver.
func (c *Client) FindChangeSet(ctx context.Context, stack, name string) (*cfn.ChangeSet, error) {
	set, err := c.describeChangeSet(ctx, map[string]any{"StackName": stack, "ChangeSetName": name})
	if session.Gone(err) || session.Typed(err).Code == "ChangeSetNotFound" {
		return nil, nil
	}
	return &set, err
}

// Protect implements cfn.Receiver.
func (c *Client) Protect(ctx context.Context, id string, on bool) error {
	_, err := c.Call(ctx, "UpdateTerminationProtection", map[string]any{"StackName": id, "EnableTerminationProtection": on})
	return err
}

var secretsManager = api.Service{ID: "Secrets Manager", Host: "secretsmanager", Speaks: api.JSON("1.1", "secretsmanager")}

// SecretVersion implements cfn.Receiver. It is "" for a secret without a value.
func (c *Client) SecretVersion(ctx context.Context, secret string) (string, error) {
	request := api.Request{Operation: "DescribeSecret", Members: value.Map{"SecretId": value.Of(secret)}}
	out, _, err := api.Open(c.api.Session, secretsManager).Call(ctx, request)
	for version, stages := range out["VersionIdsToStages"].Fields() {
		if slices.Contains(texts(stages.Items()), "AWSCURRENT") {
			return version, nil
		}
	}
	return "", err
}
