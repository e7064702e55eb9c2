package deploy

import (
	"context"
	"sync"
	"time"
)

// An interrupt lets changes that are under way finish, so a task goes on polling while AWS or a handler works on its change.
// Every other wait ends, since the next run would only repeat it. Cancelling the context ends them all.

// interruptGrace is how long a task that has changed something may still wait after an interrupt. Mostly that lets it end with a
// clear result, and it is less than CI systems allow before they kill a job.
const interruptGrace = 5 * time.Second

// interruption is the time at which a task first noticed an interrupt.
type interruption struct {
	once sync.Once
	at   time.Time
}

func (i *interruption) since(now time.Time) time.Time {
	i.once.Do(func() { i.at = now })
	return i.at
}

func (s *activeRun) interrupted() bool {
	select {
	case <-s.env.Drain:
		return true
	default:
		return false
	}
}

// sleep waits for a duration. It returns false if the run was stopped or interrupted first.
func (t *task) sleep(ctx context.Context, d time.Duration) bool {
	closesGap := t.deletedGen > 0 || t.deletesFirst // The stack lacks a resource until the successor exists.
	if t.env.Drain == nil || closesGap {
		return t.env.Clock.Sleep(ctx, d) == nil
	}
	until := t.now().Add(d)
	if !t.interrupted() {
		if t.sleepUntilInterrupt(ctx, d) {
			return true
		}
		if ctx.Err() != nil {
			return false
		}
	}
	t.halt.drain(whyInterrupted) // The run must know before the task reports its end.
	graceEnds := t.interruption.since(t.now()).Add(interruptGrace)
	return t.acted && !until.After(graceEnds) && t.env.Clock.Sleep(ctx, until.Sub(t.now())) == nil
}

// sleepUntilInterrupt sleeps for d, or until the run is interrupted or ctx is cancelled. It reports whether the whole
// duration has passed.
func (s *activeRun) sleepUntilInterrupt(ctx context.Context, d time.Duration) bool {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	go func() {
		select {
		case <-s.env.Drain:
			cancel()
		case <-ctx.Done():
		}
	}()
	return s.env.Clock.Sleep(ctx, d) == nil
}
