package s3bucket

import (
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"strings"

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
	case status == http.StatusForbidden:
		return b.denied(permission, key, api.ErrorMessage())
	case status == http.StatusTooManyRequests, status == http.StatusRequestTimeout, status >= 500 && status != http.StatusNotImplemented:
		return api
	}
	return fmt.Errorf("%w: %w", bucket.ErrRejected, api)
}

// denied names the permission that a request needs. It keeps S3's explanation, which says what kind of policy has
// denied the request.
func (b *Bucket) denied(permission, key, explanation string) error {
	err := fmt.Errorf("%w: you need %s for %s/%s", bucket.ErrDenied, permission, b.at, key)
	if b.owner != nil {
		err = fmt.Errorf("%w, and account %s must own the bucket", err, *b.owner)
	}
	if explanation != "" {
		err = fmt.Errorf("%w (S3 responded: %s)", err, strings.TrimSuffix(explanation, "."))
	}
	return err
}

func (b *Bucket) badCredentials(why string) error {
	if b.signInCommand != "" {
		return fmt.Errorf("%w (%s). To sign in again, run: %s", bucket.ErrCredentials, why, b.signInCommand)
	}
	return fmt.Errorf("%w (%s). Sign in to AWS and try again", bucket.ErrCredentials, why)
}

// signInError is a bucket.ErrCredentials that has its own explanation and next step.
type signInError struct{ error }

func (e signInError) Unwrap() []error { return []error{e.error, bucket.ErrCredentials} }

// regionIn returns the bucket's region if an error response names it.
func regionIn(err error) string {
	if e, ok := errors.AsType[*smithyhttp.ResponseError](err); ok && e.Response != nil && e.Response.Response != nil {
		return e.Response.Header.Get("X-Amz-Bucket-Region")
	}
	return ""
}
