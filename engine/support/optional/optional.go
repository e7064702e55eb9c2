// Package optional marks the reads that a command can do without.
//
// A read is optional only if its failure changes neither a plan, nor what is sent to AWS, nor whether a guard holds.
// Advice, warnings, display names, caches and prefetching are optional. Every other read returns its error.
package optional

// Value returns the result of an optional read, and discards the error. After a failure, the result is whatever the
// read returned with its error, which is usually the zero value:
//
//	runs := optional.Value(ws.Runs(ctx, stack))
func Value[T any](result T, _ error) T { return result }

// Step discards the error of an optional step that has no result, such as filling a cache.
func Step(error) {}
