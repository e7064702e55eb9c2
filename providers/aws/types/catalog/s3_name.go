package catalog

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"regexp"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lazy"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/native"
	"reclaim/providers/aws/session"
)

// bucketNameRules are S3's rules for the name of a new bucket, each with what breaks it.
var bucketNameRules = []struct{ broken, text string }{
	{`[^a-z0-9.-]`, "may have only lower-case letters, digits, dots and hyphens"},
	{`^.{1,2}$|^.{64}`, "must have 3 to 63 characters"},
	{`^[.-]|[.-]$`, "must begin and end with a letter or digit"},
	{`\.\.`, "cannot have two dots in a row"},
	{`^\d{1,3}(\.\d{1,3}){3}$`, "cannot have the form of an IP address"},
	{`^(xn--|sthree-)|(-s3alias|--ol-s3)$`, "cannot begin with xn-- or sthree-, or end with -s3alias or --ol-s3"},
}

// legacyBucketName matches what us-east-1 allowed until 2018. Such a bucket may exist, and must stay manageable.
var legacyBucketName = lazy.Regexp(`^[\w.-]{3,255}$`)

// checkBucketName never quotes the name, which may be sensitive. A name that an old bucket can have gets only a warning.
func checkBucketName(params value.Map) []resource.Problem {
	name := params["BucketName"]
	if !name.IsScalar() || name.HasReference() {
		return nil
	}
	for _, rule := range bucketNameRules {
		if broken, _ := regexp.MatchString(rule.broken, name.Reveal()); broken {
			mayExist := legacyBucketName().MatchString(name.Reveal())
			return []resource.Problem{{
				Param:   "BucketName",
				Text:    "the name of a bucket " + rule.text,
				Hint:    "Choose another name, or leave BucketName out for a generated one",
				Warning: mayExist,
				Unsure:  mayExist,
			}}
		}
	}
	return nil
}

var errNameTaken = errors.New("the name is taken: another account has a bucket of this name. " +
	"Choose another name, or leave BucketName out for a generated one")

// whoseBucket explains a read that S3 denied or redirected. It does both for another account's bucket and for ours, so the
// account's own list decides. If that cannot be read, the error stays as it is.
func whoseBucket(c *api.Client) func(context.Context, error, resource.Key) error {
	return func(ctx context.Context, refusal error, key resource.Key) error {
		code := session.Typed(refusal).Code
		if code != "AccessDenied" && code != "PermanentRedirect" {
			return refusal
		}
		ours, err := ownBucket(ctx, c, key["BucketName"])
		if err != nil {
			return refusal
		}
		return native.Retype(refusal, code, func(e *resource.Error) {
			region := ours.Text("BucketRegion")
			switch {
			case ours == nil:
				e.Kind = resource.AlreadyExists
				e.Err = errNameTaken
			case region != "" && region != c.Session.Region():
				e.Kind = resource.AlreadyExists
				e.Err = fmt.Errorf("the name is taken: this account has a bucket of this name in %s. Choose another name", region)
			}
		})
	}
}

// ownBucket returns the account's bucket of a name in any region, or nil. The list is sorted, so its first page has the exact name.
func ownBucket(ctx context.Context, c *api.Client, name string) (value.Map, error) {
	page, _, err := c.Call(ctx, api.Request{
		Operation: "ListBuckets",
		Method:    http.MethodGet,
		Path:      "/?prefix=" + url.QueryEscape(name),
	})
	if err != nil {
		return nil, err
	}
	if !page["Buckets"].IsSet() {
		return nil, session.Invalid("ListBuckets", "the response has no Buckets")
	}
	return native.First(page["Buckets"].Get("Bucket"), func(bucket value.Map) bool {
		return bucket.Text("Name") == name
	}), nil
}

// takenMeanwhile explains a refused create. It stays a plain refusal, because such a bucket cannot be ours.
func takenMeanwhile(_ context.Context, err error, _ int, _ value.Map) error {
	return native.Retype(err, "BucketAlreadyExists", func(e *resource.Error) { e.Err = errNameTaken })
}
