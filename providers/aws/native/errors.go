package native

import (
	"context"
	"time"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/session"
	"reclaim/providers/aws/wire"
)

// Retype returns an edited copy of err if the service refused the request with code. Other errors pass through.
func Retype(err error, code string, change func(*resource.Error)) error {
	e := session.Typed(err)
	if e.Code != code || e.Executed != resource.No {
		return err
	}
	c := *e
	change(&c)
	return &c
}

// busyIfChanging turns an unknown refusal of a write into Busy if the object is changing. The engine then waits until
// the object is ready, which may take longer than a minute (S14).
func (p *Provider) busyIfChanging(ctx context.Context, err error, key resource.Key) error {
	if p.Ready == nil || !resource.IsUnknownRefusal(err) {
		return err
	}
	o, readErr := p.Read(resource.Briefly(ctx), key)
	if readErr != nil || !o.IsChanging() {
		return err
	}
	return Retype(err, session.Typed(err).Code, func(e *resource.Error) { e.Kind = resource.Busy })
}

// Rejected is the error of a call that is invalid and was not sent.
func Rejected(operation, why string) error { return session.NotSent(resource.Rejected, operation, why) }

// explain applies the type's knowledge to the error of a create or a write, and hides secrets in it.
func (t *Type) explain(ctx context.Context, err error, reply session.Reply, params value.Map) error {
	if err != nil && t.Refused != nil {
		err = t.Refused(ctx, err, reply.Status, params)
	}
	return wire.Conceal(err, params)
}

// MissingAt is the error of a successful read that did not list the object.
func MissingAt(served time.Time, operation, why string) error {
	e := session.NotSent(resource.NotFound, operation, why)
	e.ServedAt = served
	return e
}
