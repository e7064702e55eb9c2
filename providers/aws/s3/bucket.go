package s3

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/pace"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/session"
)

// CreateBucket creates a private, encrypted bucket in the session's region. It succeeds if the account already has it.
func (c *Client) CreateBucket(ctx context.Context, bucket string) error {
	err := session.WithOptionalTags(c.xml.Session.BucketTags(), func(tags value.Value) error {
		return retryWhile(ctx, isBusy, func() error {
			_, _, err := c.raw.Call(ctx, c.createRequest(bucket, tags))
			return err
		})
	})
	if resource.Is(err, resource.AlreadyExists) {
		return nil
	}
	return err
}

func (c *Client) createRequest(bucket string, tags value.Value) api.Request {
	configuration := value.Map{}
	if region := c.xml.Session.Region(); region != "us-east-1" {
		configuration["LocationConstraint"] = value.Of(region)
	}
	if tags.IsSet() {
		configuration["Tags"] = value.OfMap(value.Map{"Tag": tags})
	}
	r := api.Request{Operation: "CreateBucket", Method: http.MethodPut, Path: "/" + bucket}
	if len(configuration) > 0 {
		r.Body = api.XML("CreateBucketConfiguration", namespace, configuration)
	}
	return r
}

// configure replaces one of a bucket's settings, such as "policy".
func (c *Client) configure(ctx context.Context, operation, bucket, setting string, body []byte) error {
	return retryWhile(ctx, mayBeTooEarly, func() error {
		_, err := c.onBucket(ctx, operation, http.MethodPut, bucket, setting, body)
		return err
	})
}

// PutInOwnBucket is Put for one of Reclaim's own buckets, which this or another run may just have created.
func (c *Client) PutInOwnBucket(ctx context.Context, bucket, key string, body io.ReadSeeker, header map[string]string) error {
	return retryWhile(ctx, mayBeTooEarly, func() error {
		_, err := body.Seek(0, io.SeekStart)
		if err != nil {
			return err
		}
		return c.Put(ctx, bucket, key, body, header)
	})
}

// mayBeTooEarly reports whether S3 may have refused a change only because its bucket is new (S14).
func mayBeTooEarly(err error) bool { return isBusy(err) || resource.IsUnknownRefusal(err) }

// isBusy reports whether S3 has refused a change because of another change of the same bucket. That happens when
// parallel jobs deploy to an account for the first time, because each job sets up Reclaim's buckets.
func isBusy(err error) bool { return resource.Is(err, resource.Busy) }

// maxRetries limits the retries of a change to about 40 seconds.
const maxRetries = 40

// retryWhile repeats a change while its error may pass.
func retryWhile(ctx context.Context, mayPass func(error) bool, change func() error) error {
	for n := 0; ; n++ {
		err := change()
		if !mayPass(err) || n == maxRetries {
			return err
		}
		waitErr := pace.AwaitPoll(ctx, n)
		if waitErr != nil {
			return fmt.Errorf("%w after %w", waitErr, err)
		}
	}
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

// LacksWebsite reports whether S3 says that a bucket has no website configuration. After any other error it is false.
func (c *Client) LacksWebsite(ctx context.Context, bucket string) bool {
	_, err := c.onBucket(ctx, "GetBucketWebsite", http.MethodGet, bucket, "website", nil)
	refusal, isRefused := errors.AsType[*resource.Error](err)
	return isRefused && refusal.Code == "NoSuchWebsiteConfiguration"
}
