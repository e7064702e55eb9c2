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

	// UsableEarly means that AWS accepts a new resource's ID in other requests before the resource is ready.
	UsableEarly bool `json:"-"`
	// Relies says what the type needs of a resource that it refers to and that is not waited for.
	Relies Reliance `json:"-"`
}

// Reliance is what a resource needs of another one that it refers to.
type Reliance int

const (
	// OnUsable is the usual need: the other resource must be ready, or UsableEarly.
	OnUsable Reliance = iota
	// OnName is for a type that is complete once it names the other resource, as a policy is.
	OnName
	// OnNameForNow is for a type that is created with the name alone, but uses the other resource once it runs, as a function does.
	OnNameForNow
	// OnReady is for a type that runs its user's code when it is created, which may use anything that it is built on.
	OnReady
)

// WaitOptions tells a provider how long to wait in one resource's calls. The zero value is the default.
type WaitOptions struct {
	// Enough, if set, lets a create return once it accepts the new object's output (Created.Running), and an update once it has begun.
	Enough func(output value.Map) bool
	// Full asks for Wait.Full.
	Full bool
}

type waitOptionsKey struct{}

// WithWaitOptions sets the patience of the calls that are made with the result.
func WithWaitOptions(ctx context.Context, p WaitOptions) context.Context {
	return context.WithValue(ctx, waitOptionsKey{}, p)
}

// WaitOptionsOf returns what WithWaitOptions has set.
func WaitOptionsOf(ctx context.Context) WaitOptions {
	p, _ := ctx.Value(waitOptionsKey{}).(WaitOptions)
	return p
}

type listenerKey struct{}

// WithListener lets listen hear what services say about the requests that are waited for with the result.
func WithListener(ctx context.Context, listen func(status string)) context.Context {
	return context.WithValue(ctx, listenerKey{}, listen)
}

// TellStatus passes on a service's own words about a request that is still running. They may quote a secret of the request.
func TellStatus(ctx context.Context, status string) {
	if listen, ok := ctx.Value(listenerKey{}).(func(string)); ok && status != "" {
		listen(status)
	}
}
