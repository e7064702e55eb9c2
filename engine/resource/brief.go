package resource

import "context"

type briefKey struct{}

// Briefly marks a read that needs only existence, readiness, outputs, and the identity or else the owner. A provider may skip other calls.
func Briefly(ctx context.Context) context.Context { return context.WithValue(ctx, briefKey{}, true) }

// Brief reports whether a read was marked by Briefly.
func Brief(ctx context.Context) bool { return ctx.Value(briefKey{}) != nil }
