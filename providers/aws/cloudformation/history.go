package cloudformation

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"reclaim/engine/input/cfn"
	"reclaim/engine/model/value"
	"reclaim/engine/words"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/session"
)

var _ cfn.Reader = (*Client)(nil)

// Stacks implements cfn.Reader.
func (c *Client) Stacks(ctx context.Context) (stacks []*cfn.Stack, err error) {
	listed, _, err := c.list(ctx, "ListStacks", "StackSummaries", map[string]any{})
	for _, item := range listed {
		if s := stackOf(item.Fields()); !s.IsAssetList() {
			stacks = append(stacks, s)
		}
	}
	return stacks, err
}

// Events implements cfn.Reader.
func (c *Client) Events(ctx context.Context, id, token string) (events []cfn.Event, next string, err error) {
	request := map[string]any{"StackName": id}
	if token != "" {
		request["NextToken"] = token
	}
	page, err := c.Call(ctx, "DescribeStackEvents", request)
	for _, item := range api.Items(page["StackEvents"]) {
		events = append(events, eventOf(item.Fields()))
	}
	next = page.Text("NextToken")
	if next != "" && next == token {
		return nil, "", session.Invalid("DescribeStackEvents", "the same page token came back twice")
	}
	return events, next, err
}

func eventOf(m value.Map) cfn.Event {
	e := cfn.Event{
		Resource:   resourceOf(m),
		LogicalID:  m.Text("LogicalResourceId"),
		Reason:     m.Text("ResourceStatusReason"),
		Properties: m.Text("ResourceProperties"),
		At:         timeOf(m.Text("Timestamp")),
	}
	// A nested stack's resource has the same type, and may have the same name.
	e.OfStack = e.Physical == m.Text("StackId")
	if strings.HasSuffix(m.Text("HookStatus"), "FAILED") && m.Text("HookFailureMode") != "WARN" {
		e.HookError = words.Join(": ", m.Text("HookType"), m.Text("HookStatusReason"))
	}
	return e
}

// timeOf returns zero for a text that is no time.
func timeOf(text string) time.Time {
	at, _ := time.Parse(time.RFC3339Nano, text)
	return at
}

// maxDescribed is the most resources that DescribeStackResources returns. The operation has no further pages.
const maxDescribed = 100

// Owner implements cfn.Reader. The response lists the resources of a stack that has the physical ID. A full response
// may have left the object out, so it is treated as a match.
func (c *Client) Owner(ctx context.Context, typ, physical string) (string, error) {
	out, err := c.Call(ctx, "DescribeStackResources", map[string]any{"PhysicalResourceId": physical})
	items := api.Items(out["StackResources"])
	isSame := func(item value.Value) bool { // A table and a function may share a name.
		r := resourceOf(item.Fields())
		return r.Type == typ && r.Physical == physical
	}
	mayBeLeftOut := len(items) >= maxDescribed && !slices.ContainsFunc(items, isSame)
	for _, item := range items {
		status := resourceOf(item.Fields()).Status
		isManaged := status != "DELETE_SKIPPED" && status != "DELETE_COMPLETE"
		if isManaged && (mayBeLeftOut || isSame(item)) {
			return item.Fields().Text("StackId"), nil
		}
	}
	return "", session.SkipGone(err)
}

// FailedChangeSets implements cfn.Reader.
func (c *Client) FailedChangeSets(ctx context.Context, id string) (failed []cfn.FailedChangeSet, err error) {
	listed, _, err := c.list(ctx, "ListChangeSets", "Summaries", map[string]any{"StackName": id})
	for _, item := range listed {
		m := item.Fields()
		if m.Text("Status") == "FAILED" && !cfn.ChangesNothing(m.Text("StatusReason")) {
			failed = append(failed, cfn.FailedChangeSet{
				ID:     m.Text("ChangeSetId"),
				Name:   m.Text("ChangeSetName"),
				Reason: m.Text("StatusReason"),
				At:     timeOf(m.Text("CreationTime")),
			})
		}
	}
	return failed, session.SkipGone(err)
}

// ValidationErrors implements cfn.Reader.
func (c *Client) ValidationErrors(ctx context.Context, changeSet string) (events []cfn.Event, err error) {
	request := map[string]any{"ChangeSetName": changeSet, "Filters": map[string]any{"FailedEvents": true}}
	listed, _, err := c.list(ctx, "DescribeEvents", "OperationEvents", request)
	for _, item := range listed {
		if m := item.Fields(); m.Text("EventType") == "VALIDATION_ERROR" {
			e := eventOf(m)
			e.Reason = cmp.Or(m.Text("ValidationStatusReason"), e.Reason)
			events = append(events, e)
		}
	}
	return events, err
}
