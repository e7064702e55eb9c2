package record

import "context"

// AmongRuns returns a context for the reads of a process that runs one stack after another. Those reads alternate with its
// commits, so a store gains nothing by copying itself for them, as it does for other readers.
func AmongRuns(ctx context.Context) context.Context {
	return context.WithValue(ctx, amongRunsKey{}, true)
}

type amongRunsKey struct{}

// IsAmongRuns reports whether ctx comes from AmongRuns.
func IsAmongRuns(ctx context.Context) bool { return ctx.Value(amongRunsKey{}) != nil }
