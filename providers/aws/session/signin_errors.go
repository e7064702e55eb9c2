package session

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"time"

	"github.com/aws/smithy-go"
	smithyhttp "github.com/aws/smithy-go/transport/http"
)

// A SignInError is a failure to get keys that signing in with the AWS CLI would not fix.
type SignInError struct {
	Err      error
	Next     string // what the user should do
	IsOutage bool   // a service gave no definite response, so a retry may succeed
}

func (e *SignInError) Error() string { return e.Err.Error() }
func (e *SignInError) Unwrap() error { return e.Err }

const signInLimit = 2 * time.Minute

var errSignInTimeout = &SignInError{
	Err:  errors.New("the sign-in did not finish within two minutes"),
	Next: "try again, and answer any prompt in the terminal or the browser",
}

// inTime limits one step of a sign-in to signInLimit.
func inTime[T any](ctx context.Context, step func(context.Context) (T, error)) (T, error) {
	ctx, cancel := context.WithTimeout(ctx, signInLimit)
	defer cancel()
	result, err := step(ctx)
	if err != nil && errors.Is(ctx.Err(), context.DeadlineExceeded) {
		return result, errSignInTimeout
	}
	return result, err
}

// isUnavailable reports whether a service was unreachable, failed or throttled a request, rather than refusing it.
func isUnavailable(err error) bool {
	if _, isUnreachable := errors.AsType[*url.Error](err); isUnreachable || throttled(err) {
		return true
	}
	if api, ok := errors.AsType[smithy.APIError](err); ok && api.ErrorCode() == "SlowDownException" { // from SSO's token service
		return true
	}
	response, ok := errors.AsType[*smithyhttp.ResponseError](err)
	if !ok {
		return false
	}
	status := response.HTTPStatusCode()
	return status >= http.StatusInternalServerError || status == http.StatusTooManyRequests
}

// markOutage returns a SignInError if err shows that a service is unavailable, and otherwise err.
func markOutage(service string, err error) error {
	if err == nil || !isUnavailable(err) {
		return err
	}
	return &SignInError{
		Err:      fmt.Errorf("%s is unavailable: %w", service, err),
		Next:     "check your network, and try again",
		IsOutage: true,
	}
}

// rejectsKeys reports whether AWS has refused a request because its keys have expired or are unknown.
func rejectsKeys(err error) bool {
	api, ok := errors.AsType[smithy.APIError](err)
	if !ok {
		return false
	}
	switch api.ErrorCode() {
	case "ExpiredToken", "ExpiredTokenException", "InvalidClientTokenId", "UnrecognizedClientException",
		"InvalidAccessKeyId", "RequestExpired":
		return true
	}
	return false
}
