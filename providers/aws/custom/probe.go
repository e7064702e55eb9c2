package custom

import (
	"context"

	"reclaim/engine/model/resource"
	"reclaim/engine/support/optional"
	"reclaim/engine/words"
)

// probeKey is the key of the empty object with which Reclaim tests a presigned URL. No request has this ID.
const probeKey = answers + "probe"

// probeUpload tests one presigned URL on the first use of a bucket. The URLs are signed with the deployer's
// credentials and so are subject to the account's policies, unlike CloudFormation's. remove deletes the test object.
func (c *Client) probeUpload(ctx context.Context, bucket string,
	remove func(ctx context.Context, bucket, key string) error) error {
	defer c.lock()()
	if c.probed[bucket] {
		return nil
	}
	err := c.s3.ProbePresignedPut(ctx, bucket, probeKey)
	if resource.Is(err, resource.AccessDenied) {
		return words.CustomUploadDenied.With(bucket, err)
	}
	if err != nil {
		return words.CustomUploadUntested.With(bucket, err)
	}
	optional.Step(remove(ctx, bucket, probeKey)) // The next command's test removes an object that is left.
	c.probed[bucket] = true
	return nil
}
