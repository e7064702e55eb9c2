package api

import (
	"cmp"
	"context"
	"net/http"
	"strconv"
	"time"
)

// URL returns the address of an escaped path at the service.
func (c *Client) URL(path string) (string, error) {
	url, _, err := c.locate(&Request{Path: path})
	return url, err
}

// Presign returns a URL that works without credentials, and when it stops working: after life, or when the credentials that signed
// it expire. Only the host header is signed. The path may have a query.
func (c *Client) Presign(ctx context.Context, method, path string, life time.Duration) (url string, expires time.Time, err error) {
	url, err = c.URL(path)
	if err != nil {
		return "", expires, err
	}
	req, err := http.NewRequest(method, url, nil)
	if err != nil {
		return "", expires, err
	}
	query := req.URL.Query()
	query.Set("X-Amz-Expires", strconv.Itoa(int(life.Seconds())))
	req.URL.RawQuery = query.Encode()
	creds, err := c.Session.AWS().Credentials.Retrieve(ctx)
	if err != nil {
		return "", expires, err
	}
	expires = time.Now().Add(life)
	if creds.CanExpire && creds.Expires.Before(expires) {
		expires = creds.Expires
	}
	url, _, err = c.signer.PresignHTTP(ctx, creds, req, "UNSIGNED-PAYLOAD", cmp.Or(c.Signing, c.Host), c.Session.Region(), c.Session.Clock().Now())
	return url, expires, err
}
