package s3

import (
	"context"
	"net/http"

	"reclaim/engine/resource"
	"reclaim/engine/value"
	"reclaim/providers/aws/api"
)

// CreateBucket creates a private, encrypted bucket in the session's region. It succeeds if the account already has it.
func (c *Client) CreateBucket(ctx context.Context, bucket string) error {
	r := api.Request{Operation: "CreateBucket", Method: http.MethodPut, Path: "/" + bucket}
	if region := c.xml.Session.Region(); region != "us-east-1" {
		r.Body = api.XML("CreateBucketConfiguration", namespace, value.Map{"LocationConstraint": value.Of(region)})
	}
	if _, _, err := c.raw.Call(ctx, r); !resource.Is(err, resource.AlreadyExists) {
		return err
	}
	return nil
}
