package session

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/aws/ratelimit"
	"github.com/aws/aws-sdk-go-v2/aws/retry"
	"github.com/aws/smithy-go"
	"github.com/aws/smithy-go/middleware"

	"reclaim/engine/model/resource"
)

// retryer is the SDK's retryer with three changes. It retries a throttled read more often, because a large stack reads faster than some
// quotas allow. It leaves a throttled change to the engine, whose retries no call deadline cuts off (S40). And it does not retry
// after expired credentials, because the KeyCache would sign with the same keys until the call has ended.
type retryer struct {
	aws.RetryerV2
	unthrottled int // attempts for other errors
}

const (
	throttledAttempts = 12              // half a minute at the most
	longestPause      = 3 * time.Second // between two of them
)

// newRetryer follows AWS_RETRY_MODE and AWS_MAX_ATTEMPTS; zero values mean that they are not set.
func newRetryer(mode aws.RetryMode, attempts int) retryer {
	whenThrottled := attempts
	if attempts == 0 {
		attempts = retry.DefaultMaxAttempts
		whenThrottled = throttledAttempts
	}
	standard := func(o *retry.StandardOptions) {
		o.MaxAttempts = whenThrottled
		o.MaxBackoff = longestPause
		o.RateLimiter = ratelimit.None
	}
	if mode == aws.RetryModeAdaptive {
		adaptive := retry.NewAdaptiveMode(func(o *retry.AdaptiveModeOptions) {
			o.StandardOptions = append(o.StandardOptions, standard)
		})
		return retryer{RetryerV2: adaptive, unthrottled: attempts}
	}
	return retryer{RetryerV2: retry.NewStandard(standard), unthrottled: attempts}
}

func throttled(err error) bool {
	return retry.IsErrorThrottles(retry.DefaultThrottles).IsErrorThrottle(err) == aws.TrueTernary
}

// IsErrorRetryable implements aws.Retryer. RequestExpired is still retried, because it can mean a skewed clock.
func (r retryer) IsErrorRetryable(err error) bool {
	refusal, isAnswer := errors.AsType[smithy.APIError](err)
	hasExpired := isAnswer && slices.Contains([]string{"ExpiredToken", "ExpiredTokenException"}, refusal.ErrorCode())
	return !hasExpired && r.RetryerV2.IsErrorRetryable(err)
}

// GetRetryToken implements aws.Retryer: its error ends the retries.
func (r retryer) GetRetryToken(ctx context.Context, err error) (func(error) error, error) {
	if throttled(err) {
		if resource.InRun(ctx) && !reads(middleware.GetOperationName(ctx)) {
			return nil, err
		}
		if w, ok := ctx.Value(watchKey{}).(*watch); ok {
			w.throttle(err)
		}
	}
	return r.RetryerV2.GetRetryToken(ctx, err)
}

// RetryDelay implements aws.Retryer: its error ends the retries.
func (r retryer) RetryDelay(attempt int, err error) (time.Duration, error) {
	if attempt >= r.unthrottled && !throttled(err) {
		return 0, err
	}
	return r.RetryerV2.RetryDelay(attempt, err)
}
