package resource

import (
	"context"

	"reclaim/engine/model/value"
)

// Wait says what a deploy waits for after it has created or updated a resource of some type.
type Wait struct {
	Until     string `json:"until"`
	Skippable bool   `json:"skippable"`      // --no-wait skips the wait
	Full      string `json:"full,omitempty"` // what --full-wait adds to the visibility delay

	// UsableEarly means that AWS accepts a new resource's ID in other requests before the resource is ready.
	UsableEarly bool `json:"-"`
	// Relies says how ready a dependency must be before a resource of this type can be created.
	Relies Reliance `json:"-"`
}

// Reliance is how ready a resource needs its dependencies to be. It decides which waits --no-wait can skip.
type Reliance int

const (
	// OnUsable is the usual need: the other resource must be ready, or UsableEarly.
	OnUsable Reliance = iota
	// OnName is for a type that only needs the dependency's name, such as a policy.
	OnName
	// OnNameForNow is for a type whose create needs only the name, but that uses the dependency later, such as a
	// function.
	OnNameForNow
	// OnReady is for a type whose create runs the user's code, which may use any direct or indirect dependency.
	OnReady
)

// WaitOptions tells a provider how long to wait in one resource's calls. The zero value is the default.
type WaitOptions struct {
	// Enough, if set, ends waits early. An update returns once it has begun. A create returns, with Created.Running set,
	// once Enough accepts the new object's outputs.
	Enough func(output value.Map) bool
	// Full asks for Wait.Full.
	Full bool
	// ForUsers asks for Wait.Full too, because a dependent may need it. The provider skips that wait if it is denied.
	ForUsers bool
}

type waitOptionsKey struct{}

// WithWaitOptions returns a context whose calls wait as p says.
func WithWaitOptions(ctx context.Context, p WaitOptions) context.Context {
	return context.WithValue(ctx, waitOptionsKey{}, p)
}

// WaitOptionsOf returns what WithWaitOptions has set.
func WaitOptionsOf(ctx context.Context) WaitOptions {
	p, _ := ctx.Value(waitOptionsKey{}).(WaitOptions)
	return p
}

type listenerKey struct{}

// WithListener returns a context whose calls pass the status messages of running requests to listen.
func WithListener(ctx context.Context, listen func(status string)) context.Context {
	return context.WithValue(ctx, listenerKey{}, listen)
}

// TellStatus passes a running request's status message to the context's listener. The message may quote a secret.
func TellStatus(ctx context.Context, status string) {
	if listen, ok := ctx.Value(listenerKey{}).(func(string)); ok && status != "" {
		listen(status)
	}
}
