package cloudcontrol

import (
	"context"
	"errors"
	"time"

	smithytime "github.com/aws/smithy-go/time"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/crash"
	"reclaim/engine/support/pace"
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

// over reports whether the request has ended, well or not.
func (s status) over() bool {
	switch s.event.Text("OperationStatus") {
	case "SUCCESS", "FAILED", "CANCEL_COMPLETE":
		return true
	}
	return false
}

// tell passes on what the handler says while it runs.
func (s status) tell(ctx context.Context) {
	if !s.over() {
		resource.TellStatus(ctx, s.event.Text("StatusMessage"))
	}
}

// poll reads the status of a request.
func (p *provider) poll(ctx context.Context, request string) (status, error) {
	in := value.Map{"RequestToken": value.Of(request)}
	answer, reply, err := p.client.Call(ctx, api.Request{Operation: "GetResourceRequestStatus", Members: in})
	switch {
	case err != nil:
		return status{}, err
	case answer["ProgressEvent"].Fields() == nil:
		return status{}, session.Invalid("GetResourceRequestStatus", words.NoRequest.With().String())
	}
	s := status{event: answer["ProgressEvent"].Fields(), hooks: answer["HooksProgressEvent"].Items(), reply: reply}
	s.tell(ctx)
	return s, nil
}

// await polls until a request ends, or until enough accepts its status; enough may be nil.
// An error means that the outcome is unknown and the request may still run.
func (p *provider) await(ctx context.Context, operation string, s status, limit time.Duration, enough func(status) bool) (status, error) {
	request := s.event.Text("RequestToken")
	if request == "" && !s.over() {
		return s, uncertain(operation, s.reply, words.NoRequest.With())
	}
	s.tell(ctx)
	ctx, cancel := context.WithTimeout(ctx, crash.Scale(limit))
	defer cancel()
	for n := 0; !s.over() && (enough == nil || !enough(s)); n++ {
		if smithytime.SleepWithContext(ctx, pause(n, wire.Time(s.event["RetryAfter"]))) != nil {
			return s, uncertain(operation, s.reply, words.StillRunning.With(request))
		}
		next, err := p.poll(ctx, request)
		switch {
		case err == nil:
			s = next
		case session.Typed(err).Code == unknownRequest:
			return s, uncertain(operation, s.reply, words.RequestLost.With(request))
		case endsPolling(ctx, err), resource.Is(err, resource.Rejected):
			return s, unanswered(err)
		default: // other errors of a poll say nothing about the request
		}
	}
	return s, nil
}

// endsPolling reports whether a failed poll is not worth repeating: the error will last, or the run has lost its store,
// as it does without a network, or the user has interrupted a run whose endpoint does not respond.
func endsPolling(ctx context.Context, err error) bool {
	if resource.IsUnanswered(err) && pace.IsInterrupted(ctx) {
		return true
	}
	return resource.Is(err, resource.Expired) || resource.Is(err, resource.AccessDenied) || resource.Halted(ctx)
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

// pause is the time until the next poll, after n earlier ones. It follows the service's RetryAfter, up to the longest pause of any poll.
func pause(n int, retryAfter time.Time) time.Duration {
	const soon = 20 * time.Millisecond
	wait := time.Until(retryAfter)
	switch {
	case wait > 0:
		return min(wait, pace.LongestPause)
	case n == 0 && !retryAfter.IsZero(): // it has passed while the answer was on its way
		return soon
	}
	return pace.Pause(n)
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
		r.State = resource.RequestFailed
		r.Err = p.createFailed(s)
		if resource.Is(r.Err, resource.AlreadyExists) {
			r.Key = nil // The key names an existing object, which this request did not create.
		}
	}
	return r, nil
}

// keyOf returns the key of a request's object. The known params help to split the identifier.
func (p *provider) keyOf(s status, known value.Map) (resource.Key, bool) {
	if p.rejectedOnlyCall(s) {
		return nil, false
	}
	if model, err := value.ParseJSON([]byte(s.event.Text("ResourceModel"))); err == nil && model.Kind() == value.Object {
		known = model.Fields()
	}
	key, err := parseIdentifier(p.schema, s.event.Text("Identifier"), known)
	return key, err == nil
}
