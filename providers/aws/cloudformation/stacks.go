package cloudformation

import (
	"context"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"reclaim/engine/input/cfn"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/session"
)

var _ cfn.Service = (*Client)(nil)

// Describe implements cfn.Service.
func (c *Client) Describe(ctx context.Context, stack string) (*cfn.Stack, error) {
	s, err := c.Find(ctx, stack)
	if s == nil || s.Deleted() {
		return nil, err
	}
	return s, nil
}

// Find implements cfn.Reader.
func (c *Client) Find(ctx context.Context, stack string) (*cfn.Stack, error) {
	out, err := c.Call(ctx, "DescribeStacks", map[string]any{"StackName": stack})
	if err != nil {
		return nil, session.SkipGone(err)
	}
	found := api.Items(out["Stacks"])
	if len(found) != 1 {
		return nil, session.Invalid("DescribeStacks", "the response does not describe exactly one stack")
	}
	return stackOf(found[0].Fields()), nil
}

func stackOf(m value.Map) *cfn.Stack {
	rollback := m["RollbackConfiguration"].Fields()
	minutes, _ := strconv.Atoi(rollback["MonitoringTimeInMinutes"].Reveal()) // It is absent for none.
	return &cfn.Stack{
		Triggers:       slices.Sorted(maps.Keys(pairs(rollback["RollbackTriggers"], "Arn", "Type"))),
		MonitoringTime: time.Duration(minutes) * time.Minute,

		Description: m.Text("Description"),

		RootID:     m.Text("RootId"),
		Resolved:   pairs(m["Parameters"], "ParameterKey", "ResolvedValue"),
		ID:         m.Text("StackId"),
		Name:       m.Text("StackName"),
		ParentID:   m.Text("ParentId"),
		Status:     m.Text("StackStatus"),
		Reason:     m.Text("StackStatusReason"),
		Protected:  m["EnableTerminationProtection"].IsTrue(),
		Parameters: pairs(m["Parameters"], "ParameterKey", "ParameterValue"),
		Tags:       pairs(m["Tags"], "Key", "Value"),
		Outputs:    pairs(m["Outputs"], "OutputKey", "OutputValue"),
		Exports:    slices.Sorted(maps.Keys(pairs(m["Outputs"], "ExportName", "OutputValue"))),
	}
}

// Deployed reports whether a stack exists and keeps resources. It takes a name or an ID.
// It does not retry, since a deploy can go on without the answer.
func (c *Client) Deployed(ctx context.Context, stack string) (bool, error) {
	out, err := c.send(ctx, api.Request{
		Operation: "DescribeStacks",
		Members:   value.Map{"StackName": value.Of(stack)},
		Once:      true,
	})
	status, found := pairs(out["Stacks"], "StackName", "StackStatus")[stack]
	if !found {
		status, found = pairs(out["Stacks"], "StackId", "StackStatus")[stack]
	}
	isAssetList := slices.ContainsFunc(api.Items(out["Stacks"]), func(described value.Value) bool {
		s := stackOf(described.Fields())
		return s.IsAssetList() && s.Tags[resource.TagStore] != ""
	})
	empty := []string{"REVIEW_IN_PROGRESS", "ROLLBACK_COMPLETE", "DELETE_IN_PROGRESS", "DELETE_COMPLETE"}
	return found && !isAssetList && !slices.Contains(empty, status), session.SkipGone(err)
}

// pairs turns a list into a map, by the members of its items that hold the key and the text.
func pairs(list value.Value, key, text string) map[string]string {
	out := map[string]string{}
	for _, item := range api.Items(list) {
		if m := item.Fields(); m.Text(key) != "" {
			out[m.Text(key)] = m.Text(text)
		}
	}
	return out
}

// list returns a member's items from all pages, and the last page.
func (c *Client) list(ctx context.Context, operation, member string, request map[string]any) (all []value.Value, page value.Map, err error) {
	err = session.Pages(operation, "NextToken", value.Of(request).Fields(), func(in value.Map) (string, error) {
		page, err = c.send(ctx, api.Request{Operation: operation, Members: in})
		all = append(all, api.Items(page[member])...)
		return page.Text("NextToken"), err
	})
	return all, page, err
}

// Inspect implements cfn.Service.
func (c *Client) Inspect(ctx context.Context, s *cfn.Stack) (err error) {
	s.Resources, err = c.Resources(ctx, s.ID)
	if err != nil {
		return err
	}
	s.Importers = map[string][]string{}
	for _, export := range s.Exports {
		s.Importers[export], err = c.Importers(ctx, export)
		if err != nil {
			return err
		}
	}
	s.Template, err = c.Template(ctx, s.ID)
	if err != nil {
		return err
	}
	return c.readPolicy(ctx, s)
}

// readPolicy keeps a denial in the stack, since an import can go on without the policy.
func (c *Client) readPolicy(ctx context.Context, s *cfn.Stack) error {
	body, err := c.getPolicy(ctx, s.ID)
	switch {
	case resource.Is(err, resource.AccessDenied):
		s.PolicyErr = err
	case err != nil:
		return session.SkipGone(err)
	default:
		s.Policy, s.PolicyErr = cfn.ParsePolicy(body)
	}
	return nil
}

// Policy implements cfn.Reader.
func (c *Client) Policy(ctx context.Context, id string) (*cfn.Policy, error) {
	body, err := c.getPolicy(ctx, id)
	if err != nil {
		return nil, session.SkipGone(err)
	}
	return cfn.ParsePolicy(body)
}

func (c *Client) getPolicy(ctx context.Context, id string) (body string, _ error) {
	out, err := c.Call(ctx, "GetStackPolicy", map[string]any{"StackName": id})
	return out.Text("StackPolicyBody"), err
}

// Resources implements cfn.Reader. DescribeStackResources would stop at 100 resources without saying so.
func (c *Client) Resources(ctx context.Context, id string) (map[string]cfn.Resource, error) {
	listed, _, err := c.list(ctx, "ListStackResources", "StackResourceSummaries", map[string]any{"StackName": id})
	if err != nil {
		return nil, err
	}
	resources := map[string]cfn.Resource{}
	for _, item := range listed {
		resources[item.Fields().Text("LogicalResourceId")] = resourceOf(item.Fields())
	}
	return resources, nil
}

func resourceOf(m value.Map) cfn.Resource {
	return cfn.Resource{
		Type:     m.Text("ResourceType"),
		Physical: m.Text("PhysicalResourceId"),
		Status:   m.Text("ResourceStatus"),
	}
}

// Template implements cfn.Reader.
func (c *Client) Template(ctx context.Context, id string) ([]byte, error) {
	out, err := c.Call(ctx, "GetTemplate", map[string]any{"StackName": id, "TemplateStage": "Processed"})
	return []byte(out.Text("TemplateBody")), err
}

// Importers implements cfn.Reader.
func (c *Client) Importers(ctx context.Context, export string) ([]string, error) {
	all, _, err := c.list(ctx, "ListImports", "Imports", map[string]any{"ExportName": export})
	// An export without importers is an error that has no code of its own.
	if session.Typed(err).Code == "ValidationError" && strings.Contains(err.Error(), "is not imported") {
		return nil, nil
	}
	return texts(all), session.SkipGone(err)
}

func texts(list []value.Value) (out []string) {
	for _, v := range list {
		out = append(out, v.Reveal())
	}
	return out
}

// DeleteStack implements cfn.Service.
func (c *Client) DeleteStack(ctx context.Context, id string) error {
	_, err := c.Call(ctx, "DeleteStack", map[string]any{"StackName": id})
	return err
}
