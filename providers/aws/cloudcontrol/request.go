package cloudcontrol

import (
	"context"
	"errors"
	"math/rand/v2"
	"time"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/crash"
	"reclaim/engine/words"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/session"
	"reclaim/providers/aws/wire"
)

// status is one report on a request.
type status struct {
	event value.Map
	hooks []value.Value
	reply session.Reply
}

func (s status) over() bool {
	switch s.event.Text("OperationStatus") {
	case "SUCCESS", "FAILED", "CANCEL_COMPLETE":
		return true
	}
	return false
}

// poll reads the status of a request.
func (p *provider) poll(ctx context.Context, request string) (status, error) {
	if err := p.pace.read(ctx); err != nil {
		return status{}, err
	}
	in := value.Map{"RequestToken": value.Of(request)}
	answer, reply, err := p.client.Call(ctx, api.Request{Operation: "GetResourceRequestStatus", Members: in})
	switch {
	case err != nil:
		return status{}, err
	case answer["ProgressEvent"].Fields() == nil:
		return status{}, session.Invalid("GetResourceRequestStatus", words.NoRequest.With().String())
	}
	return status{answer["ProgressEvent"].Fields(), answer["HooksProgressEvent"].Items(), reply}, nil
}

// await polls until a request ends. An error means that the outcome is unknown and the request may still run.
func (p *provider) await(ctx context.Context, operation string, s status, limit time.Duration, enough func(status) bool) (status, error) {
	request, began := s.event.Text("RequestToken"), time.Now()
	if request == "" && !s.over() {
		return s, uncertain(operation, s.reply, words.NoRequest.With())
	}
	ctx, cancel := context.WithTimeout(ctx, crash.Scale(limit))
	defer cancel()
	for n := 0; !s.over() && (enough == nil || !enough(s)); n++ {
		select {
		case <-ctx.Done():
			return s, uncertain(operation, s.reply, words.StillRunning.With(request))
		case <-time.After(pause(n, time.Since(began), wire.Time(s.event["RetryAfter"]))):
		}
		next, err := p.poll(ctx, request)
		switch {
		case err == nil:
			s = next
		case session.Typed(err).Code == unknownRequest:
			return s, uncertain(operation, s.reply, words.RequestLost.With(request))
		case resource.Is(err, resource.Expired), resource.Is(err, resource.AccessDenied), resource.Is(err, resource.Rejected):
			return s, unanswered(err)
		} // other polling errors say nothing about the request
	}
	return s, nil
}

// unanswered marks a polling error as leaving the change's outcome unknown.
func unanswered(err error) error {
	e, ok := errors.AsType[*resource.Error](err)
	if !ok {
		return err
	}
	unsure := *e
	unsure.Executed = resource.Perhaps
	return &unsure
}

// pause follows the service's RetryAfter. Otherwise it grows by half from 1 s to 10 s, and is 30 s after ten minutes.
// Jitter keeps many requests from polling together.
func pause(n int, waited time.Duration, retryAfter time.Time) time.Duration {
	const first, longest, later, soon = time.Second, 10 * time.Second, 30 * time.Second, 20 * time.Millisecond
	d := first
	for range min(n, 10) {
		d = min(d*3/2, longest)
	}
	if waited > crash.Scale(10*time.Minute) {
		d = later
	}
	d = crash.Scale(d)
	switch wait := time.Until(retryAfter); {
	case retryAfter.IsZero() || wait > later || wait < -later: // ignore it if the clocks disagree
	case wait > 0:
		d = wait
	case n == 0:
		d = soon
	}
	return d + rand.N(d/5+1)
}

// Request implements resource.Requester.
func (p *provider) Request(ctx context.Context, name string) (resource.Request, error) {
	s, err := p.poll(ctx, name)
	if session.Typed(err).Code == unknownRequest {
		return resource.Request{State: resource.RequestUnknown}, nil
	}
	if err != nil {
		return resource.Request{}, err
	}
	r := resource.Request{State: resource.RequestRunning, ServedAt: s.reply.ServedAt}
	r.Key, _ = p.keyOf(s, nil)
	if s.over() {
		r.EndedAt = wire.Time(s.event["EventTime"])
	}
	switch {
	case !s.over():
	case s.event.Text("OperationStatus") == "SUCCESS":
		r.State = resource.RequestDone
	default:
		r.State, r.Err = resource.RequestFailed, p.createFailed(s)
		if resource.Is(r.Err, resource.AlreadyExists) {
			r.Key = nil // a stranger's
		}
	}
	return r, nil
}

// keyOf returns the key of a request's object. The known params help to split the identifier.
func (p *provider) keyOf(s status, known value.Map) (resource.Key, bool) {
	if model, err := value.ParseJSON([]byte(s.event.Text("ResourceModel"))); err == nil && model.Kind() == value.Object {
		known = model.Fields()
	}
	key, err := parseIdentifier(p.schema, s.event.Text("Identifier"), known)
	return key, err == nil
}
