package pace

import (
	"context"
	"time"

	"reclaim/engine/support/crash"
)

const defaultOutageLimit = 30 * time.Second

// MarkReached records that one of the cloud's hosts has responded to a call.
func (c *Control) MarkReached(host string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.reached[host] = true
}

// HasResponded reports whether a host has responded to any call of this process.
func (c *Control) HasResponded(host string) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.reached[host]
}

// WasReached reports whether the cloud has responded to any call of this process. Until then, a connection error is
// more likely a wrong endpoint or proxy than an outage.
func (c *Control) WasReached() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return len(c.reached) > 0
}

// ReportOutage calls OnOutage, at most once per OutageLimit for each service, because many calls fail together.
func (c *Control) ReportOutage(service string, limit time.Duration) {
	c.mu.Lock()
	isNew := time.Since(c.reported[service]) >= c.OutageLimit
	if isNew {
		c.reported[service] = time.Now()
	}
	c.mu.Unlock()
	if isNew && c.OnOutage != nil {
		c.OnOutage(service, limit)
	}
}

type (
	retryLimitKey struct{}
	interruptKey  struct{}
)

// WithRetryLimit limits the time in which calls are retried because of an outage. All calls that use the returned
// context share the limit, which starts now.
func WithRetryLimit(ctx context.Context, limit time.Duration) context.Context {
	return context.WithValue(ctx, retryLimitKey{}, time.Now().Add(limit))
}

// RetryDeadline returns the time of the last retry of a call that has just failed for the first time. That time leaves
// half of what remains of the context's deadline, so that the last retry is not cut off.
func (c *Control) RetryDeadline(ctx context.Context) time.Time {
	limit := crash.Scale(c.OutageLimit)
	if deadline, ok := ctx.Deadline(); ok {
		limit = min(limit, time.Until(deadline)/2)
	}
	if shared, ok := ctx.Value(retryLimitKey{}).(time.Time); ok {
		limit = min(limit, time.Until(shared))
	}
	return time.Now().Add(limit)
}

// WithInterrupt attaches a channel that is closed at the user's first interrupt. During a run, that interrupt does not
// cancel the context, because requests that were sent must still get their responses.
func WithInterrupt(ctx context.Context, interrupt <-chan struct{}) context.Context {
	return context.WithValue(ctx, interruptKey{}, interrupt)
}

// IsInterrupted reports whether the user has interrupted the command.
func IsInterrupted(ctx context.Context) bool {
	interrupt, _ := ctx.Value(interruptKey{}).(<-chan struct{})
	select {
	case <-interrupt:
		return true
	default:
		return false
	}
}

// AwaitRetry sleeps before a retry. It returns false if ctx ends or the user interrupts the command first.
func AwaitRetry(ctx context.Context, pause time.Duration) bool {
	interrupt, _ := ctx.Value(interruptKey{}).(<-chan struct{})
	select {
	case <-time.After(pause):
		return true
	case <-interrupt:
		return false
	case <-ctx.Done():
		return false
	}
}
