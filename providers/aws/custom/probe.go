package custom

import (
	"context"
	"net/url"

	"reclaim/engine/model/resource"
	"reclaim/engine/support/optional"
	"reclaim/engine/words"
)

// probeKey is the key of the empty object with which Reclaim tests a presigned URL. No request has this ID.
const probeKey = answers + "probe"

// uploadQuery returns the query that a bucket's presigned URLs need. It tests one URL on first use, because the URLs
// are signed with the deployer's credentials and so are subject to the account's policies, unlike CloudFormation's.
// remove deletes the test object.
func (c *Client) uploadQuery(ctx context.Context, bucket string,
	remove func(ctx context.Context, bucket, key string) error) (url.Values, error) {
	defer c.lock()()
	if query, tested := c.queries[bucket]; tested {
		return query, nil
	}
	query, err := c.s3.ProbePresignedPut(ctx, bucket, probeKey)
	if resource.Is(err, resource.AccessDenied) {
		return nil, words.CustomUploadDenied.With(bucket, err)
	}
	if err != nil {
		return nil, words.CustomUploadUntested.With(bucket, err)
	}
	optional.Step(remove(ctx, bucket, probeKey)) // The next command's test removes an object that is left.
	c.queries[bucket] = query
	return query, nil
}
