package deploy

import (
	"context"
	"fmt"
	"sync"
	"time"

	"reclaim/engine/crash"
	"reclaim/engine/resource"
	"reclaim/engine/words"
)

// inFlight is how many tasks may run. It exceeds --parallel, so that waiting tasks free their slots and share commits.
func (s *shared) inFlight() int {
	if n := cap(s.slots); n > 1 {
		return max(n, min(32*n, maxInFlight))
	}
	return 1
}

// maxInFlight stays below the usual limit on open files.
const maxInFlight = 512

// call runs f in one of the --parallel slots.
func (s *shared) call(f func()) {
	s.slots <- struct{}{}
	defer func() { <-s.slots }()
	f()
}

// journaledCall journals a call with note and, if that succeeds, sends it. It returns only the error of send.
//
// A cloud call takes its slot before the commit, so that no wait uses up its deadline (S33).
// A local call takes it afterwards, so that many files share one commit.
func (t *task) journaledCall(ctx context.Context, op string, note func() (at time.Time, ok bool), send func(context.Context) error) error {
	leave := sync.OnceFunc(func() { <-t.slots })
	if !t.provider.Schema().Local {
		t.slots <- struct{}{}
		defer leave()
	}
	at, ok := note()
	if !ok {
		return nil
	}
	if t.provider.Schema().Local {
		t.slots <- struct{}{}
		defer leave()
	}
	return t.sendInTime(resource.WithPlace(ctx, leave), op, at, send)
}

// fresh is how long a journaled local call may wait before the lock is checked again.
const fresh = 100 * time.Millisecond

// sendInTime sends a call unless its deadline has passed, so that a stalled process sends nothing (S33).
func (t *task) sendInTime(ctx context.Context, op string, at time.Time, send func(context.Context) error) error {
	schema := t.provider.Schema()
	since := t.env.Clock.Now().Sub(at)
	left := crash.Scale(schema.Deadlines.Call) - since
	if left <= 0 {
		return &resource.Error{Kind: resource.Busy, Op: op, Executed: resource.No,
			Err: words.RunSendTooLate.With(since.Round(time.Millisecond))}
	}
	if schema.Local && since > fresh {
		if err := t.journal.checkLock(ctx); err != nil {
			return &resource.Error{Kind: resource.Rejected, Op: op, Executed: resource.No, Err: fmt.Errorf("not sent: %w", err)}
		}
	}
	call, cancel := context.WithTimeout(ctx, left)
	defer cancel()
	return send(resource.WithRun(call, ctx))
}
