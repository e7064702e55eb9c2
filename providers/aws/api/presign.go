package api

import (
	"cmp"
	"context"
	"net/http"
	"strconv"
	"strings"
	"time"
)

// URL returns the address of an escaped path at the service.
func (c *Client) URL(ctx context.Context, path string) (string, error) {
	at, _, err := c.locate(ctx, &Request{})
	return strings.TrimSuffix(at, "/") + path, err
}

// Presign returns a URL that works without credentials, and when it stops working: after life, or when the credentials that signed
// it expire. Only the host header is signed.
func (c *Client) Presign(ctx context.Context, method, path string, life time.Duration) (url string, expires time.Time, err error) {
	if url, err = c.URL(ctx, path+"?X-Amz-Expires="+strconv.Itoa(int(life.Seconds()))); err != nil {
		return "", expires, err
	}
	req, err := http.NewRequest(method, url, nil)
	if err != nil {
		return "", expires, err
	}
	creds, err := c.Session.AWS().Credentials.Retrieve(ctx)
	if err != nil {
		return "", expires, err
	}
	now := time.Now()
	if expires = now.Add(life); creds.CanExpire && creds.Expires.Before(expires) {
		expires = creds.Expires
	}
	url, _, err = c.signer.PresignHTTP(ctx, creds, req, "UNSIGNED-PAYLOAD", cmp.Or(c.Signing, c.Host), c.Session.Region(), now)
	return url, expires, err
}
