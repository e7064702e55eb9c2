package s3bucket

import (
	"errors"
	"fmt"
	"net/http"
	"net/url"

	"github.com/aws/smithy-go"
	smithyhttp "github.com/aws/smithy-go/transport/http"

	"reclaim/store/bucket"
)

// errNoBucket is not bucket.ErrNotFound: a deleted bucket must not read as a log with no new entries.
var errNoBucket = fmt.Errorf("%w: the bucket does not exist. Check its name, or create it with reclaim store init", bucket.ErrRejected)

// classify turns S3's definite answers into the port's errors. Everything else is worth a retry.
func (b *Bucket) classify(err error, permission, key string) error {
	if network, ok := errors.AsType[*url.Error](err); ok {
		return network.Err
	}
	api, isAPI := errors.AsType[smithy.APIError](err)
	response, answered := errors.AsType[*smithyhttp.ResponseError](err)
	if !isAPI || !answered {
		return err
	}
	switch api.ErrorCode() {
	case "NoSuchKey":
		return bucket.ErrNotFound
	case "NoSuchBucket":
		return errNoBucket
	case "ExpiredToken", "InvalidToken", "TokenRefreshRequired", "InvalidAccessKeyId", "SignatureDoesNotMatch", "InvalidTokenId":
		return b.badCredentials(api.ErrorCode())
	case "RequestTimeTooSkewed": // the SDK now knows the server's time
		return api
	case "ConditionalRequestConflict", "OperationAborted", "RequestTimeout", "IncompleteBody", "BadDigest": // a conflict names no winner yet
		return api
	}
	switch status := response.HTTPStatusCode(); {
	case status == http.StatusPreconditionFailed:
		return bucket.ErrTaken
	case status == http.StatusForbidden && b.owner != nil:
		return fmt.Errorf("%w: you need %s for %s/%s, and account %s must own the bucket", bucket.ErrDenied, permission, b.at, key, *b.owner)
	case status == http.StatusForbidden:
		return fmt.Errorf("%w: you need %s for %s/%s", bucket.ErrDenied, permission, b.at, key)
	case status == http.StatusTooManyRequests, status == http.StatusRequestTimeout, status >= 500 && status != http.StatusNotImplemented:
		return api
	}
	return fmt.Errorf("%w: %w", bucket.ErrRejected, api)
}

func (b *Bucket) badCredentials(why string) error {
	if b.signInCommand != "" {
		return fmt.Errorf("%w (%s). To sign in again, run: %s", bucket.ErrCredentials, why, b.signInCommand)
	}
	return fmt.Errorf("%w (%s). Sign in to AWS and try again", bucket.ErrCredentials, why)
}

// regionIn returns the bucket's region if an error response names it.
func regionIn(err error) string {
	if e, ok := errors.AsType[*smithyhttp.ResponseError](err); ok && e.Response != nil && e.Response.Response != nil {
		return e.Response.Header.Get("X-Amz-Bucket-Region")
	}
	return ""
}
