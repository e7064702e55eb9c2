package resource

import (
	"context"

	"reclaim/engine/model/value"
)

// Releaser is a Provider whose objects hold on to something for a while after they are gone. What they depend on must stay until then.
type Releaser interface {
	// Held names what a deleted object with these params still holds, or returns "". It only reads.
	Held(ctx context.Context, key Key, params value.Map) (string, error)
}

// Held asks a provider that may be no Releaser.
func Held(ctx context.Context, p Provider, key Key, params value.Map) (string, error) {
	if r, ok := p.(Releaser); ok {
		return r.Held(ctx, key, params)
	}
	return "", nil
}
