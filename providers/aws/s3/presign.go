package s3

import (
	"context"
	"net/http"
	"time"

	"reclaim/providers/aws/api"
)

// probeLife is the lifetime of a test URL. It allows for the clock skew that AWS tolerates.
const probeLife = 20 * time.Minute

// PresignPut returns a URL that accepts one object without credentials, and when the URL expires.
func (c *Client) PresignPut(ctx context.Context, bucket, key string, life time.Duration) (string, time.Time, error) {
	return c.raw.Presign(ctx, http.MethodPut, path(bucket, key), life)
}

// ProbePresignedPut uploads an empty object through a presigned URL, as a handler would. The caller deletes the object.
func (c *Client) ProbePresignedPut(ctx context.Context, bucket, key string) error {
	signed, _, err := c.PresignPut(ctx, bucket, key, probeLife)
	if err != nil {
		return err
	}
	_, _, err = c.raw.Call(ctx, api.Request{
		Operation:    "PutObject",
		Method:       http.MethodPut,
		Path:         path(bucket, key),
		PresignedURL: signed,
	})
	return err
}
