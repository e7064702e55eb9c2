package resource

import (
	"context"

	"reclaim/engine/model/value"
)

// Need says which parts of an object the caller wants to read. By default, a read returns all params and no obstacles.
type Need struct {
	// Param reports whether the caller uses a top-level param. A provider may skip the calls for the others.
	Param func(name string) bool
	// Obstacles asks for Observation.Obstacles.
	Obstacles bool
	// Brief asks only for existence, readiness, outputs, and the identity or else the owner.
	Brief bool
	// UntilReady says that the caller polls, and uses the params only if the object is ready.
	// While the object is not ready, a provider may treat the read as Brief.
	UntilReady bool
	// IndexStatus asks for Observation.Backfilling even if that takes another call, as it does for a global table.
	IndexStatus bool
	// Expected says that the object probably exists, and LastOutput has its outputs as they were recorded.
	// A provider may then send the calls for the object's parts without first waiting to see the object.
	Expected   bool
	LastOutput value.Map
}

// Obstacle is something outside an object's params that makes its delete fail (S42).
type Obstacle struct {
	Type string // the resource type that manages it; "" for the object's contents
	Name string // its physical ID
	Err  error  // what to tell the user
	// RemovedBy reports whether a delete removes the obstacle itself, as EmptyOnDelete removes images. It may be nil.
	RemovedBy func(Delete) bool
}

// ProtectedError refuses the delete of an object whose deletion protection is on.
type ProtectedError struct {
	Property string // the property that enables the protection
	Err      error  // what to tell the user
}

func (e ProtectedError) Error() string { return e.Err.Error() }

// Unwrap returns Err.
func (e ProtectedError) Unwrap() error { return e.Err }

type needKey struct{}

// Needing returns a context whose reads are limited to n.
func Needing(ctx context.Context, n Need) context.Context {
	return context.WithValue(ctx, needKey{}, n)
}

// Briefly adds Brief to the context's need.
func Briefly(ctx context.Context) context.Context {
	n := NeedOf(ctx)
	n.Brief = true
	return Needing(ctx, n)
}

// Expecting adds Expected to the context's need. lastOutput may be nil.
func Expecting(ctx context.Context, lastOutput value.Map) context.Context {
	n := NeedOf(ctx)
	n.Expected = true
	n.LastOutput = lastOutput
	return Needing(ctx, n)
}

// NeedOf returns the context's Need, or the default.
func NeedOf(ctx context.Context) Need {
	if n, ok := ctx.Value(needKey{}).(Need); ok {
		return n
	}
	return Need{Param: func(string) bool { return true }}
}
