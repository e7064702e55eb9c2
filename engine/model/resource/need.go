package resource

import "context"

// Need narrows a read. Without one, a read returns every param and no obstacles.
type Need struct {
	// Param reports whether the caller uses a top-level param. A provider may skip the calls for the others.
	Param func(name string) bool
	// Obstacles asks for Observation.Obstacles.
	Obstacles bool
	// Brief asks only for existence, readiness, outputs, and the identity or else the owner.
	Brief bool
}

// Obstacle is something outside an object's params that makes its delete fail (S42).
type Obstacle struct {
	Type string // the resource type that manages it; "" for the object's contents
	Name string // its physical ID
	Err  error  // what to tell the user
	// RemovedBy reports whether a delete removes the obstacle itself, as EmptyOnDelete removes images. It may be nil.
	RemovedBy func(Delete) bool
}

type needKey struct{}

// Needing narrows the reads that are made with the result.
func Needing(ctx context.Context, n Need) context.Context {
	return context.WithValue(ctx, needKey{}, n)
}

// Briefly adds Brief to the context's need.
func Briefly(ctx context.Context) context.Context {
	n := NeedOf(ctx)
	n.Brief = true
	return Needing(ctx, n)
}

// NeedOf returns what a read must find out.
func NeedOf(ctx context.Context) Need {
	if n, ok := ctx.Value(needKey{}).(Need); ok {
		return n
	}
	return Need{Param: func(string) bool { return true }}
}
