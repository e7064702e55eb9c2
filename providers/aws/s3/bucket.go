package s3

import (
	"context"
	"net/http"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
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

// EnsureBucket creates a bucket only if it is missing, so later callers need no permission to create buckets.
func (c *Client) EnsureBucket(ctx context.Context, bucket string) error {
	if _, _, err := c.Size(ctx, bucket, ""); !resource.Is(err, resource.NotFound) {
		return err
	}
	return c.CreateBucket(ctx, bucket)
}

// EncryptionHeader repeats a bucket's default encryption, which some policies demand on every upload.
// It is empty if the caller may not read the setting.
func (c *Client) EncryptionHeader(ctx context.Context, bucket string) map[string]string {
	out, _ := c.onBucket(ctx, "GetBucketEncryption", http.MethodGet, bucket, "encryption", nil)
	rule := out["Rule"].Get("ApplyServerSideEncryptionByDefault").Fields()
	header := map[string]string{}
	if algorithm := rule.Text("SSEAlgorithm"); algorithm != "" {
		header["X-Amz-Server-Side-Encryption"] = algorithm
	}
	if key := rule.Text("KMSMasterKeyID"); key != "" {
		header["X-Amz-Server-Side-Encryption-Aws-Kms-Key-Id"] = key
	}
	return header
}
