package s3

import (
	"context"
	"net/http"
	"net/url"
	"strings"
	"time"

	"reclaim/engine/model/resource"
	"reclaim/providers/aws/api"
)

// probeLife is the lifetime of a test URL. It allows for the clock skew that AWS tolerates.
const probeLife = 20 * time.Minute

// PresignPut returns a URL that accepts one object without credentials, and when the URL expires. query may be nil.
func (c *Client) PresignPut(ctx context.Context, bucket, key string, query url.Values,
	life time.Duration) (string, time.Time, error) {
	return c.raw.Presign(ctx, http.MethodPut, path(bucket, key)+"?"+query.Encode(), life)
}

// ProbePresignedPut uploads an object through a presigned URL, and returns the query that such URLs need for the
// bucket. The caller deletes the object.
//
// A policy may deny uploads that do not ask for encryption. The URL cannot sign that header, because its users would
// not send it. After a denial, the probe therefore tries the bucket's encryption as query parameters. If that fails
// too, it returns the first denial.
func (c *Client) ProbePresignedPut(ctx context.Context, bucket, key string) (url.Values, error) {
	plainErr := c.putPresigned(ctx, bucket, key, nil)
	if !resource.Is(plainErr, resource.AccessDenied) {
		return nil, plainErr
	}
	query := url.Values{}
	for name, text := range c.EncryptionHeader(ctx, bucket) {
		query.Set(strings.ToLower(name), text)
	}
	if len(query) == 0 {
		return nil, plainErr
	}
	if err := c.putPresigned(ctx, bucket, key, query); err != nil {
		return nil, plainErr
	}
	return query, nil
}

func (c *Client) putPresigned(ctx context.Context, bucket, key string, query url.Values) error {
	signed, _, err := c.PresignPut(ctx, bucket, key, query, probeLife)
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
