package session

import (
	"context"
	"errors"
	"net"
	"net/http"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/aws/retry"
	smithyhttp "github.com/aws/smithy-go/transport/http"

	"reclaim/engine/model/resource"
	"reclaim/engine/support/pace"
)

// Retryer returns the retryer for a single call to a service. Unless the user has set AWS_MAX_ATTEMPTS, the
// retryer outlasts a short outage.
func (s *Session) Retryer(ctx context.Context, service string) aws.RetryerV2 {
	usual := newRetryer(s.cfg.RetryMode, s.cfg.RetryMaxAttempts)
	if s.cfg.RetryMaxAttempts != 0 {
		return usual
	}
	return &outageRetryer{retryer: usual, ctx: ctx, session: s, service: service}
}

// WhileUnsent restricts a retryer for a call that is not safe to repeat. The call is retried only while none of its
// attempts has had a connection, because the service cannot have received it then (S10). ctx is the context that
// Service.Call passes on.
func WhileUnsent(ctx context.Context, r aws.RetryerV2) aws.RetryerV2 {
	w, isWatched := ctx.Value(watchKey{}).(*watch)
	if !isWatched {
		return aws.NopRetryer{}
	}
	return unsentRetryer{RetryerV2: r, watch: w}
}

type unsentRetryer struct {
	aws.RetryerV2
	watch *watch
}

// IsErrorRetryable implements aws.Retryer.
func (r unsentRetryer) IsErrorRetryable(err error) bool {
	r.watch.mu.Lock()
	defer r.watch.mu.Unlock()
	return r.watch.nothingWasSent() && r.RetryerV2.IsErrorRetryable(err)
}

// outageRetryer adds retries after connection errors and server errors. It limits them by time instead of by number,
// because a refused connection fails at once, while a lost packet takes a whole timeout.
type outageRetryer struct {
	retryer
	ctx     context.Context // the call's context, which the SDK does not pass to RetryDelay
	session *Session
	service string

	deadline time.Time     // of the last additional attempt; zero before the outage
	limit    time.Duration // from the first failure to the deadline
	added    int           // the number of additional attempts so far
}

// MaxAttempts implements aws.Retryer. Zero means no limit, which leaves the decision to RetryDelay.
func (*outageRetryer) MaxAttempts() int { return 0 }

// RetryDelay implements aws.Retryer: its error ends the retries.
func (r *outageRetryer) RetryDelay(attempt int, err error) (time.Duration, error) {
	isOutage := r.session.isOutage(err)
	if isOutage && r.deadline.IsZero() {
		r.deadline = r.session.pace.RetryDeadline(r.ctx)
		r.limit = time.Until(r.deadline)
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
	r.session.pace.ReportOutage(r.service, r.limit)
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
	if _, isLost := errors.AsType[lostHostError](err); isLost {
		return true
	}
	response, ok := errors.AsType[*smithyhttp.ResponseError](err)
	if !ok || response.HTTPStatusCode() < http.StatusInternalServerError {
		return retry.RetryableConnectionError{}.IsErrorRetryable(err) == aws.TrueTernary
	}
	// Emulators such as moto respond with status 500 to an operation that they do not implement.
	isAWS := customHost(s.sts.Options().BaseEndpoint) == ""
	return isAWS || response.HTTPStatusCode() != http.StatusInternalServerError
}

// lostHostError is "no such host" for a host that has responded before. Some resolvers report that while the network is
// down. For any other host, the error more likely means that the Region lacks the service, so the SDK does not retry it.
type lostHostError struct{ error }

func (e lostHostError) Unwrap() error { return e.error }

// RetryableError makes the SDK retry the call.
func (lostHostError) RetryableError() bool { return true }

func isNoSuchHost(err error) bool {
	lookup, ok := errors.AsType[*net.DNSError](err)
	return ok && lookup.IsNotFound
}
