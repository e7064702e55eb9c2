package cloudformation

import (
	"bytes"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"reclaim/engine/input/asset"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/pace"
	"reclaim/engine/words"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/s3"
	"reclaim/providers/aws/session"
)

const (
	expandChangeSet = "expand"
	maxInlineBody   = 51200
)

// Transform implements macro.Service.
func (c *Client) Transform(ctx context.Context, stack string, body []byte, parameters, tags map[string]string) ([]byte, string, error) {
	var list []any
	for _, name := range slices.Sorted(maps.Keys(parameters)) {
		list = append(list, map[string]string{"ParameterKey": name, "ParameterValue": parameters[name]})
	}
	request := map[string]any{
		"StackName":     stack,
		"ChangeSetName": expandChangeSet,
		"ChangeSetType": "CREATE",
		"ClientToken":   stack,
		"Description":   "Reclaim reads the expanded template and deletes this stack. Do not execute.",
		"Parameters":    list,
	}
	if len(body) > maxInlineBody {
		defer c.unstage(context.WithoutCancel(ctx), stack)
	}
	tags = maps.Clone(tags)
	maps.DeleteFunc(tags, func(_, text string) bool { return text == "" }) // CloudFormation rejects an empty value.
	var created value.Map
	err := session.WithOptionalTags(tags, func(tagList value.Value) (err error) {
		members := maps.Clone(request)
		if tagList.IsSet() {
			members["Tags"] = tagList
		}
		created, err = c.createChangeSet(ctx, stack, body, members)
		return err
	})
	if err != nil {
		return nil, "", err
	}
	processed, err := c.processed(ctx, stack)
	return processed, created.Text("StackId"), err
}

// processed waits for the change set. One that failed after its macros ran still has the result: CloudFormation does not know
// Reclaim's exports, and finds the names of deployed resources taken.
func (c *Client) processed(ctx context.Context, stack string) ([]byte, error) {
	set, err := c.awaitExpansion(ctx, stack)
	if err != nil {
		return nil, err
	}
	out, err := c.Call(ctx, "GetTemplate", map[string]any{
		"StackName":     stack,
		"ChangeSetName": expandChangeSet,
		"TemplateStage": "Processed",
	})
	text := []byte(out.Text("TemplateBody"))
	if set.Text("Status") == "CREATE_COMPLETE" || isExpanded(text) {
		return text, err
	}
	failed := words.MacroFailed.With(set.Text("StatusReason"))
	if strings.Contains(set.Text("StatusReason"), "AWS::EarlyValidation") { // it has no code
		return nil, &resource.Error{Kind: resource.Busy, Op: "CreateChangeSet", Err: failed}
	}
	return nil, failed
}

// isExpanded reports whether text is a template with no macro left to run.
func isExpanded(text []byte) bool {
	t, err := value.ParseJSON(text)
	if err != nil || !t.Get("Resources").IsSet() {
		return false
	}
	return !t.Get("Transform").IsSet() && !bytes.Contains(text, []byte(`"Fn::Transform"`))
}

// awaitExpansion polls the change set until CloudFormation has finished with it.
func (c *Client) awaitExpansion(ctx context.Context, stack string) (value.Map, error) {
	for n := 0; ; n++ {
		set, err := c.Call(ctx, "DescribeChangeSet", map[string]any{"StackName": stack, "ChangeSetName": expandChangeSet})
		status := set.Text("Status")
		pending := status == "CREATE_PENDING" || status == "CREATE_IN_PROGRESS"
		if err != nil || !pending {
			return set, err
		}
		if err := pace.AwaitPoll(ctx, n); err != nil {
			return nil, fmt.Errorf("wait for the change set of %s: %w", stack, err)
		}
	}
}

// Discard implements macro.Service.
func (c *Client) Discard(ctx context.Context, stack string) (bool, error) {
	c.unstage(ctx, stack)
	out, err := c.Call(ctx, "DescribeStacks", map[string]any{"StackName": stack})
	for _, found := range api.Items(out["Stacks"]) {
		switch status := found.Fields().Text("StackStatus"); status {
		case "DELETE_IN_PROGRESS", "DELETE_COMPLETE":
		case "REVIEW_IN_PROGRESS":
			err = c.DeleteStack(ctx, found.Fields().Text("StackId"))
		default:
			err = words.MacroExecuted.With(status)
		}
	}
	return len(api.Items(out["Stacks"])) > 0, session.SkipGone(err)
}

// stage puts a large template into Reclaim's bucket and returns its URL.
func (c *Client) stage(ctx context.Context, stack string, body []byte) (string, error) {
	scope, err := c.api.Session.Verify(ctx)
	if err != nil {
		return "", err
	}
	objects := s3.Open(c.api.Session)
	bucket := asset.Bucket(scope)
	if err := objects.EnsureBucket(ctx, bucket); err != nil {
		return "", err
	}
	header := objects.EncryptionHeader(ctx, bucket)
	if err := objects.PutInOwnBucket(ctx, bucket, stack, bytes.NewReader(body), header); err != nil {
		return "", err
	}
	return objects.URL(bucket, stack)
}

// unstage removes a staged template. It ignores errors, because most templates are not staged, and the caller may then
// have no S3 permissions.
func (c *Client) unstage(ctx context.Context, stack string) {
	ctx, cancel := context.WithTimeout(ctx, 5*time.Second)
	defer cancel()
	scope, _ := c.api.Session.Verified()
	objects := s3.Open(c.api.Session)
	if _, staged, _ := objects.Size(ctx, asset.Bucket(scope), stack); staged {
		_ = objects.Delete(ctx, asset.Bucket(scope), stack)
	}
}
