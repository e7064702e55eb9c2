package session

import (
	"cmp"
	"context"
	"errors"
	"net/http"

	"github.com/aws/aws-sdk-go-v2/aws"
	awshttp "github.com/aws/aws-sdk-go-v2/aws/transport/http"
	"github.com/aws/smithy-go"

	"reclaim/engine/model/resource"
	"reclaim/engine/support/pace"
)

// SimLimitsHeader is how a simulated cloud says that it has AWS's rate limits, so that calls to it are paced as those to AWS are.
const SimLimitsHeader = "X-Reclaim-Sim-Limits"

// An Attempt is one try of a call, as its lane sees it.
type Attempt struct {
	Service, Region, Operation string
	Quotas                     Quotas // may be nil
}

// Paced runs send when it is the attempt's turn in the lane of its service, and tells the lane how the service answered.
func (s *Session) Paced(ctx context.Context, a Attempt, send func() error) error {
	lane := s.lane(a)
	sentAt, err := lane.Wait(ctx)
	if err != nil {
		return unsentError{err}
	}
	err = send()
	refusal, refused := errors.AsType[smithy.APIError](err)
	switch {
	case refused && common[refusal.ErrorCode()] == resource.Throttled:
		lane.Throttled(sentAt)
	case refused, err == nil:
		lane.Accepted()
	}
	return err
}

// lane returns the lane of an attempt's quota. An operation without a quota gets its own lane, because most services
// count each operation separately.
func (s *Session) lane(a Attempt) *pace.Lane {
	var quota Quota
	if a.Quotas != nil && s.rateLimited.Load() {
		quota = a.Quotas(a.Operation)
	}
	route := pace.Route{Service: a.Service, Region: a.Region, Calls: cmp.Or(quota.Name, a.Operation)}
	return s.pace.Lane(route, quota.Ceiling)
}

// admitted sends a request only while fewer than --parallel are under way. A request is under way until its response is closed.
type admitted struct {
	next aws.HTTPClient
	pace *pace.Control
}

// Do implements aws.HTTPClient.
func (a admitted) Do(r *http.Request) (*http.Response, error) {
	ctx := r.Context()
	priority := pace.Ordinary
	if resource.InRun(ctx) {
		priority = pace.Urgent
	}
	leave, err := a.pace.Enter(ctx, priority)
	if err != nil {
		return nil, unsentError{err}
	}
	resp, err := a.next.Do(r)
	if err != nil {
		leave()
		if isNoSuchHost(err) && a.pace.HasResponded(r.URL.Host) {
			return nil, lostHostError{err}
		}
		return nil, err
	}
	if resp.StatusCode < http.StatusInternalServerError { // A proxy that cannot reach AWS sends a server error.
		a.pace.MarkReached(r.URL.Host)
	}
	resp.Body = afterClose{resp.Body, leave}
	return resp, nil
}

// keepingConnections lets a client keep a connection for each call that may be under way. The SDK keeps ten for a host,
// so most calls of each further burst would begin with a TLS handshake.
func keepingConnections(c aws.HTTPClient) aws.HTTPClient {
	buildable, ok := c.(*awshttp.BuildableClient)
	if !ok {
		return c
	}
	return buildable.WithTransportOptions(func(t *http.Transport) {
		t.MaxIdleConns = pace.DefaultParallel
		t.MaxIdleConnsPerHost = pace.DefaultParallel
	})
}

// unsentError ends an attempt that was still waiting for its turn.
type unsentError struct{ error }

func (e unsentError) Unwrap() error { return e.error }

// RetryableError keeps the SDK from retrying, which would use up the rest of the deadline.
func (unsentError) RetryableError() bool { return false }
