package custom

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"os"
	"strings"
	"time"

	"reclaim/engine/model/resource"
	"reclaim/engine/words"
	"reclaim/providers/aws/session"
)

const (
	// bucketVariable names an existing bucket to use instead of Reclaim's own.
	bucketVariable = "RECLAIM_ANSWER_BUCKET"

	// The prefixes of the keys in that bucket.
	answers = "answers/"
	secrets = "secrets/"

	answerDays  = 7             // a run that is killed on Friday finds its answer on Monday
	lambdaQueue = 6 * time.Hour // how long Lambda may keep an event
	callLimit   = time.Minute
)

func ownBucket(scope resource.Scope) string {
	return "reclaim-answers-" + scope.Account + "-" + scope.Region
}

// SecretObjects returns patterns of the form BUCKET/KEY for the objects that PutSecrets writes, in any scope.
func SecretObjects() []string {
	patterns := []string{ownBucket(resource.Scope{Account: "*", Region: "*"}) + "/" + secrets + "*"}
	if chosen := os.Getenv(bucketVariable); chosen != "" {
		patterns = append(patterns, chosen+"/"+secrets+"*")
	}
	return patterns
}

// bucket returns the bucket to use, and sets it up if it is Reclaim's own.
func (c *Client) bucket(ctx context.Context, name string) (string, error) {
	scope, err := c.session.Verify(ctx)
	if err != nil {
		return "", err
	}
	own := ownBucket(scope)
	name = cmp.Or(name, os.Getenv(bucketVariable), own)
	defer c.lock()()
	if c.ready[name] {
		return name, nil
	}
	if name == own {
		err = c.s3.EnsureScratchBucket(ctx, name, scope.Partition, answers, answerDays)
	} else {
		_, _, err = c.s3.Size(ctx, name, answers) // shows that the bucket is this account's
	}
	if err != nil {
		return "", fmt.Errorf("prepare bucket %s for the handler's response: %w. Set %s to use another bucket", name, err, bucketVariable)
	}
	c.ready[name] = true
	return name, nil
}

// Mailbox implements resource.Handler. A signed URL dies with its credentials, so they are renewed first if they would not last.
func (c *Client) Mailbox(ctx context.Context, bucket, requestID string, timeout time.Duration) (resource.Mailbox, error) {
	if err := c.session.AwaitRenewal(ctx, timeout*9/10); err != nil {
		return resource.Mailbox{}, err
	}
	ctx, cancel := context.WithTimeout(ctx, 2*callLimit) // The limit starts after the renewal, which may wait for a person.
	defer cancel()
	bucket, err := c.bucket(ctx, bucket)
	if err != nil {
		return resource.Mailbox{}, err
	}
	err = c.probeUpload(ctx, bucket, c.delete)
	if err != nil {
		return resource.Mailbox{}, words.CustomNotInvoked.With(err)
	}
	url, expires, err := c.s3.PresignPut(ctx, bucket, answers+requestID, timeout+lambdaQueue)
	return resource.Mailbox{Bucket: bucket, URL: url, Life: time.Until(expires)}, err
}

// PutSecrets implements resource.Handler.
func (c *Client) PutSecrets(ctx context.Context, name string, encrypted []byte) (string, error) {
	c.session.AwaitSignIn(ctx)
	ctx, cancel := context.WithTimeout(ctx, callLimit)
	defer cancel()
	bucket, err := c.bucket(ctx, "")
	if err != nil {
		return "", err
	}
	header := c.s3.EncryptionHeader(ctx, bucket)
	return "s3://" + bucket + "/" + secrets + name, c.s3.Put(ctx, bucket, secrets+name, bytes.NewReader(encrypted), header)
}

// GetSecrets implements resource.Handler.
func (c *Client) GetSecrets(ctx context.Context, location string) ([]byte, error) {
	bucket, key := splitLocation(location)
	return c.s3.Get(ctx, bucket, key, "")
}

// DeleteSecrets implements resource.Handler.
func (c *Client) DeleteSecrets(ctx context.Context, location string) error {
	bucket, key := splitLocation(location)
	return c.delete(ctx, bucket, key)
}

func (c *Client) delete(ctx context.Context, bucket, key string) error {
	ctx, cancel := context.WithTimeout(ctx, callLimit)
	defer cancel()
	return session.SkipGone(c.s3.Delete(ctx, bucket, key))
}

// splitLocation takes s3://BUCKET/KEY apart.
func splitLocation(location string) (bucket, key string) {
	bucket, key, _ = strings.Cut(strings.TrimPrefix(location, "s3://"), "/")
	return bucket, key
}
