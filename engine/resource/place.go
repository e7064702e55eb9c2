package resource

import "context"

type placeKey struct{}

// WithPlace is the context of a call that holds one of a run's places. leave gives the place up; it may be called more than once.
func WithPlace(ctx context.Context, leave func()) context.Context {
	return context.WithValue(ctx, placeKey{}, leave)
}

// LeavePlace says that the rest of a call only waits for what many calls wait for together: the next call may begin.
func LeavePlace(ctx context.Context) {
	if leave, ok := ctx.Value(placeKey{}).(func()); ok {
		leave()
	}
}

type runKey struct{}

// WithRun is the context of a call to a service: run is that of the whole run, without the call's deadline.
func WithRun(ctx, run context.Context) context.Context {
	return context.WithValue(ctx, runKey{}, run)
}

// Taken says that the service has taken the request on and carries it out in its own time, whatever becomes of this process. What is left
// of the call only waits: its place is given up, and the context that it goes on with ends with the run, not at the call's deadline.
func Taken(ctx context.Context) context.Context {
	LeavePlace(ctx)
	if run, ok := ctx.Value(runKey{}).(context.Context); ok {
		return run
	}
	return ctx
}

// InRun reports whether the engine makes the call, and so retries it when it is throttled.
func InRun(ctx context.Context) bool { return ctx.Value(runKey{}) != nil }
