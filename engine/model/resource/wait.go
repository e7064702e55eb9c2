package resource

import (
	"context"

	"reclaim/engine/model/value"
)

// Wait says what a deploy waits for after it has created or updated a resource of some type.
type Wait struct {
	Until     string `json:"until"`
	Skippable bool   `json:"skippable"`      // by --no-wait
	Full      string `json:"full,omitempty"` // what --full-wait adds to the visibility delay
}

// Patience tells a provider how long to wait in one resource's calls. The zero value is the default.
type Patience struct {
	// Enough, if set, lets a create return once it accepts the new object's output (Created.Running), and an update once it has begun.
	Enough func(output value.Map) bool
	// Full asks for Wait.Full.
	Full bool
}

type patienceKey struct{}

// WithPatience sets the patience of the calls that are made with the result.
func WithPatience(ctx context.Context, p Patience) context.Context {
	return context.WithValue(ctx, patienceKey{}, p)
}

// PatienceOf returns what WithPatience has set.
func PatienceOf(ctx context.Context) Patience {
	p, _ := ctx.Value(patienceKey{}).(Patience)
	return p
}
