// Package crash names the points at which tests can kill a run. Its functions do nothing unless the build tag "crash" has enabled them.
//
// An instance is written point@ID#n: the n-th time that a resource passed the point ("-" is the whole run). RECLAIM_CRASH_AT names the
// instance at which the process sends itself SIGKILL. RECLAIM_CRASH_RECORD names a file that collects every instance passed.
// RECLAIM_TIME_SCALE, such as 0.01, shortens windows, deadlines and delays.
package crash

import (
	"context"
	"time"
)

// Point is a kind of crash point.
type Point string

// The crash points. Points lists them for tests.
const (
	LockTaken     Point = "hold-taken"     // only the lock is committed
	BeforeCommit  Point = "before-commit"  // a transaction is ready, not committed
	AfterCommit   Point = "after-commit"   // a transaction is durable
	BeforeSend    Point = "before-send"    // a changing call is about to leave
	AfterExecuted Point = "after-executed" // the service executed it; the answer is not yet recorded
	FileStep      Point = "file-step"      // between the steps of a local write
	BeforeRelease Point = "before-release" // all is done, but the lock is not released
)

// Points returns every kind.
func Points() []Point {
	return []Point{LockTaken, BeforeCommit, AfterCommit, BeforeSend, AfterExecuted, FileStep, BeforeRelease}
}

// [Enable] replaces these.
var (
	at    = func(context.Context, Point) {}
	scale = func(d time.Duration) time.Duration { return d }
)

// At marks a point.
func At(ctx context.Context, p Point) { at(ctx, p) }

// Scale returns d, which only a crash build shortens.
func Scale(d time.Duration) time.Duration { return scale(d) }

type key struct{}

// With labels ctx with a resource's ID.
func With(ctx context.Context, id string) context.Context { return context.WithValue(ctx, key{}, id) }

// ID returns the label from With, or "-" if there is none.
func ID(ctx context.Context) string {
	if id, ok := ctx.Value(key{}).(string); ok && id != "" {
		return id
	}
	return "-"
}
