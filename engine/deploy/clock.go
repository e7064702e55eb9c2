package deploy

import (
	"context"
	"time"

	smithytime "github.com/aws/smithy-go/time"

	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/support/crash"
	"reclaim/engine/words"
)

// Clock is the engine's time.
type Clock interface {
	Now() time.Time
	// Sleep returns early with the context's error.
	Sleep(ctx context.Context, d time.Duration) error
}

// WallClock is the real clock.
func WallClock() Clock { return wall{} }

type wall struct{}

func (wall) Now() time.Time { return time.Now() }

func (wall) Sleep(ctx context.Context, d time.Duration) error {
	return smithytime.SleepWithContext(ctx, d)
}

func earlier(a, b time.Time) time.Time {
	if a.Before(b) {
		return a
	}
	return b
}

func later(a, b time.Time) time.Time {
	if a.After(b) {
		return a
	}
	return b
}

// windowEnd returns the time from which reads are certain to show the record's last write (S12).
func windowEnd(rec *record.Record, s *resource.Schema) time.Time {
	return rec.TouchedAt.Add(crash.Scale(s.Window))
}

func (s *activeRun) now() time.Time { return s.env.Clock.Now() }

// sleepUntil reports why the task is waiting, and sleeps until the given time. It ends the task if the run is stopped
// meanwhile.
func (t *task) sleepUntil(ctx context.Context, until time.Time, why words.Message) ending {
	if !until.After(t.now()) {
		return proceed
	}
	t.phase("wait", why.String(), until)
	if !t.sleep(ctx, until.Sub(t.now())) {
		return ends(event.Skipped, words.RunStopped.With())
	}
	return proceed
}
