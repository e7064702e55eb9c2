// Package s3 reads and writes objects in buckets of the caller's own account.
//
// Bucket names are global, so every request names the owner that it expects.
package s3

import (
	"context"
	"crypto/md5"
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"github.com/aws/smithy-go/encoding/httpbinding"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/session"
)

const namespace = "http://s3.amazonaws.com/doc/2006-03-01/"

// A missing bucket or key is NotFound; the error's Code tells which.
var codes = map[string]resource.Kind{
	"NoSuchBucket":            resource.NotFound,
	"NoSuchKey":               resource.NotFound,
	"NoSuchVersion":           resource.NotFound,
	"BucketAlreadyOwnedByYou": resource.AlreadyExists,
	"OperationAborted":        resource.Busy,
	"PermanentRedirect":       resource.Rejected,
}

// Client calls S3.
type Client struct{ xml, raw *api.Client }

// Open returns a client. It calls nothing.
func Open(s *session.Session) *Client {
	return &Client{
		xml: api.Open(s, api.Service{ID: "S3", Host: "s3", Speaks: api.RESTXML, Codes: codes}),
		raw: api.Open(s, api.Service{ID: "S3", Host: "s3", Speaks: api.Bytes, Codes: codes}),
	}
}

// Version is one version of an object, or a delete marker.
type Version struct {
	Key, ID string
	Marker  bool
}

func path(bucket, key string) string { return httpbinding.EscapePath("/"+bucket+"/"+key, false) }

// call sends a request that names the expected owner, with the checksum that S3 requires of some bodies.
func call(ctx context.Context, c *api.Client, r api.Request) (value.Map, error) {
	scope, err := c.Session.Verify(ctx)
	if err != nil {
		return nil, err
	}
	header := map[string]string{"X-Amz-Expected-Bucket-Owner": scope.Account}
	if len(r.Body) > 0 {
		sum := md5.Sum(r.Body)
		header["Content-MD5"] = base64.StdEncoding.EncodeToString(sum[:])
	}
	maps.Copy(header, r.Header)
	r.Header = header
	out, _, err := c.Call(ctx, r)
	return out, err
}

// onBucket sends an operation on the bucket itself.
func (c *Client) onBucket(ctx context.Context, operation, method, bucket, query string, body []byte) (value.Map, error) {
	return call(ctx, c.xml, api.Request{
		Operation: operation,
		Method:    method,
		Path:      "/" + url.PathEscape(bucket) + "?" + query,
		Body:      body,
	})
}

// Put uploads an object. S3 checks its SHA-256, so it arrives whole or not at all.
func (c *Client) Put(ctx context.Context, bucket, key string, body io.ReadSeeker, header map[string]string) error {
	sum := sha256.New()
	size, err := io.Copy(sum, body)
	if err != nil {
		return err
	}
	if _, err := body.Seek(0, io.SeekStart); err != nil {
		return err
	}
	all := map[string]string{"X-Amz-Checksum-Sha256": base64.StdEncoding.EncodeToString(sum.Sum(nil))}
	maps.Copy(all, header)
	_, err = call(ctx, c.raw, api.Request{
		Operation: "PutObject",
		Method:    http.MethodPut,
		Path:      path(bucket, key),
		Header:    all,
		Stream:    body,
		Size:      size,
	})
	return err
}

// Get returns a version of an object, or the current one if version is empty.
func (c *Client) Get(ctx context.Context, bucket, key, version string) ([]byte, error) {
	at := path(bucket, key)
	if version != "" {
		at += "?versionId=" + url.QueryEscape(version)
	}
	out, err := call(ctx, c.raw, api.Request{Operation: "GetObject", Method: http.MethodGet, Path: at})
	return []byte(out.Text("Body")), err
}

// listQuery asks for URL encoding, because a key may have characters that XML cannot hold.
func listQuery(prefix string) string { return "encoding-type=url&prefix=" + url.QueryEscape(prefix) }

// listedKey decodes a key of a page. Some servers ignore the request to encode it.
func listedKey(page value.Map, key value.Value) string {
	decoded, err := url.QueryUnescape(key.Reveal())
	if err != nil || page.Text("EncodingType") != "url" {
		return key.Reveal()
	}
	return decoded
}

// Size returns the size of an object, if it exists. It lists, because HeadObject cannot tell a missing key from a missing bucket.
func (c *Client) Size(ctx context.Context, bucket, key string) (size int64, exists bool, err error) {
	out, err := c.onBucket(ctx, "ListObjectsV2", http.MethodGet, bucket, "list-type=2&max-keys=1&"+listQuery(key), nil)
	for _, o := range api.Items(out["Contents"]) {
		if listedKey(out, o.Get("Key")) == key {
			size, err = strconv.ParseInt(o.Fields().Text("Size"), 10, 64)
			return size, true, err
		}
	}
	return 0, false, err
}

// FirstVersions returns the first page of a bucket's versions and delete markers, as S3 sends it.
func (c *Client) FirstVersions(ctx context.Context, bucket string) (value.Map, error) {
	return c.onBucket(ctx, "ListObjectVersions", http.MethodGet, bucket, "versions&"+listQuery(""), nil)
}

// FirstUploads returns the first page of a bucket's unfinished multipart uploads, as S3 sends it.
func (c *Client) FirstUploads(ctx context.Context, bucket string) (value.Map, error) {
	return c.onBucket(ctx, "ListMultipartUploads", http.MethodGet, bucket, "uploads&"+listQuery(""), nil)
}

// Versions calls visit with each page of the versions and delete markers under a prefix.
func (c *Client) Versions(ctx context.Context, bucket, prefix string, visit func([]Version) error) error {
	return session.Pages("ListObjectVersions", "markers", nil, func(in value.Map) (string, error) {
		query := "versions&" + listQuery(prefix) + in.Text("markers")
		out, err := c.onBucket(ctx, "ListObjectVersions", http.MethodGet, bucket, query, nil)
		if err != nil {
			return "", err
		}
		var page []Version
		for _, kind := range []string{"Version", "DeleteMarker"} {
			for _, v := range api.Items(out[kind]) {
				page = append(page, Version{
					Key:    listedKey(out, v.Get("Key")),
					ID:     v.Fields().Text("VersionId"),
					Marker: kind == "DeleteMarker",
				})
			}
		}
		if err := visit(page); err != nil || !out["IsTruncated"].IsTrue() {
			return "", err
		}
		markers := url.Values{
			"key-marker":        {listedKey(out, out["NextKeyMarker"])},
			"version-id-marker": {out.Text("NextVersionIdMarker")},
		}
		return "&" + markers.Encode(), nil
	})
}

// Delete deletes an object. A versioned bucket keeps its versions.
func (c *Client) Delete(ctx context.Context, bucket, key string) error {
	_, err := call(ctx, c.raw, api.Request{Operation: "DeleteObject", Method: http.MethodDelete, Path: path(bucket, key)})
	return err
}

// DeleteVersions deletes versions for good.
func (c *Client) DeleteVersions(ctx context.Context, bucket string, versions []Version) error {
	var together []Version
	for _, v := range versions {
		if !strings.ContainsFunc(v.Key, outsideXML) {
			together = append(together, v)
			continue
		}
		at := path(bucket, v.Key) + "?versionId=" + url.QueryEscape(v.ID)
		request := api.Request{Operation: "DeleteObject", Method: http.MethodDelete, Path: at}
		if _, err := call(ctx, c.raw, request); err != nil {
			return err
		}
	}
	return c.deleteInBatches(ctx, bucket, together)
}

// outsideXML reports whether XML 1.0 cannot hold a character. A batch would name another key in its place.
func outsideXML(r rune) bool {
	control := r < ' ' && !strings.ContainsRune("\t\n\r", r)
	return control || r == 0xFFFE || r == 0xFFFF
}

// deleteInBatches deletes as many versions in a call as S3 takes.
func (c *Client) deleteInBatches(ctx context.Context, bucket string, versions []Version) error {
	for batch := range slices.Chunk(versions, 1000) {
		objects := make([]value.Value, len(batch))
		for i, v := range batch {
			objects[i] = value.Of(map[string]string{"Key": v.Key, "VersionId": v.ID})
		}
		body := api.XML("Delete", namespace, value.Map{"Object": value.ListOf(objects...), "Quiet": value.Of(true)})
		out, err := c.onBucket(ctx, "DeleteObjects", http.MethodPost, bucket, "delete", body)
		if err != nil {
			return err
		}
		if failed := api.Items(out["Error"]); len(failed) > 0 { // these come inside a 200
			first := failed[0].Fields()
			// The error reaches the store and a trace, where the keys of users' objects do not belong.
			reason := strings.ReplaceAll(first.Text("Message"), "/"+first.Text("Key"), "/…")
			return &resource.Error{
				Kind:     resource.Rejected,
				Op:       "DeleteObjects",
				Code:     first.Text("Code"),
				Executed: resource.Perhaps,
				Err:      fmt.Errorf("delete an object in s3://%s: %s", bucket, reason),
			}
		}
	}
	return nil
}

// URL returns the unsigned address of an object.
func (c *Client) URL(bucket, key string) (string, error) {
	return c.raw.URL(path(bucket, key))
}
