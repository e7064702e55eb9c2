package session

import (
	"context"
	"errors"
	"net/http"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/aws/retry"
	smithyhttp "github.com/aws/smithy-go/transport/http"

	"reclaim/engine/model/resource"
	"reclaim/engine/support/pace"
)

// Retryer returns the retryer for a single repeatable call to a service. Unless the user has set AWS_MAX_ATTEMPTS, the
// retryer outlasts a short outage.
func (s *Session) Retryer(ctx context.Context, service string) aws.Retryer {
	usual := newRetryer(s.cfg.RetryMode, s.cfg.RetryMaxAttempts)
	if s.cfg.RetryMaxAttempts != 0 {
		return usual
	}
	return &outageRetryer{retryer: usual, ctx: ctx, session: s, service: service}
}

// outageRetryer adds retries after connection errors and server errors. It limits them by time instead of by number,
// because a refused connection fails at once, while a lost packet takes a whole timeout.
type outageRetryer struct {
	retryer
	ctx     context.Context // the call's context, which the SDK does not pass to RetryDelay
	session *Session
	service string

	deadline time.Time // of the last additional attempt; zero before the outage
	added    int       // the number of additional attempts so far
}

// MaxAttempts implements aws.Retryer. Zero means no limit, which leaves the decision to RetryDelay.
func (*outageRetryer) MaxAttempts() int { return 0 }

// RetryDelay implements aws.Retryer: its error ends the retries.
func (r *outageRetryer) RetryDelay(attempt int, err error) (time.Duration, error) {
	isOutage := r.session.isOutage(err)
	if isOutage && r.deadline.IsZero() {
		r.deadline = r.session.pace.RetryDeadline(r.ctx)
	}
	usualAttempts := attempt - r.added
	switch {
	case isOutage && attempt >= r.unthrottled:
		r.added++
		return 0, r.pause(attempt, err)
	case usualAttempts >= throttledAttempts:
		return 0, err
	}
	return r.retryer.RetryDelay(usualAttempts, err)
}

// pause sleeps until the next additional attempt, or returns the error that ends the call. The SDK's own sleep would
// not end at an interrupt.
func (r *outageRetryer) pause(attempt int, failure error) error {
	remaining := time.Until(r.deadline)
	if remaining <= 0 {
		return failure
	}
	delay, err := r.RetryerV2.RetryDelay(attempt, failure)
	if err != nil {
		return errors.Join(failure, err)
	}
	r.session.pace.ReportOutage(r.service)
	hasSlept := pace.AwaitRetry(r.ctx, min(delay, remaining))
	switch {
	case r.ctx.Err() != nil:
		return &aws.RequestCanceledError{Err: r.ctx.Err()}
	case !hasSlept, resource.Halted(r.ctx):
		return failure
	}
	return nil
}

// isOutage reports whether a retryable error is a connection error or a server error that may pass within seconds.
func (s *Session) isOutage(err error) bool {
	if !s.pace.WasReached() || throttled(err) {
		return false
	}
	response, ok := errors.AsType[*smithyhttp.ResponseError](err)
	if !ok || response.HTTPStatusCode() < http.StatusInternalServerError {
		return retry.RetryableConnectionError{}.IsErrorRetryable(err) == aws.TrueTernary
	}
	// Emulators such as moto respond with status 500 to an operation that they do not implement.
	isAWS := customHost(s.sts.Options().BaseEndpoint) == ""
	return isAWS || response.HTTPStatusCode() != http.StatusInternalServerError
}
