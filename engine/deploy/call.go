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

// inFlight is how many resources may be under way. Only calls take a place: one that waits for the store, for a window or for
// the service to settle leaves its place to another, and commits that are waited for together are made together. One place
// means one resource after another.
func (s *shared) inFlight() int {
	if n := cap(s.places); n > 1 {
		return max(n, min(32*n, mostInFlight))
	}
	return 1
}

// mostInFlight is less than the files that a process may have open.
const mostInFlight = 512

// call takes a place for the time of f.
func (s *shared) call(f func()) {
	s.places <- struct{}{}
	defer func() { <-s.places }()
	f()
}

// changing makes a changing call. note commits that it is about to be sent, and says when that was written down and whether it
// may be sent; send sends it, and is given what the former holder of a stack is waited out for (S33): the time that is left of
// the call's deadline since then. An error of send is the call's; without one it may not have been sent.
//
// What a service carries out has its place before the commit, so that nothing comes between that and the request, and keeps it until it
// is answered, or taken on (resource.Taken). A local call
// ends with its process and waits for its place after the commit: what many are about to do is then written down at once.
func (t *task) changing(ctx context.Context, op string, note func() (at time.Time, ok bool), send func(context.Context) error) error {
	leave := sync.OnceFunc(func() { <-t.places })
	if !t.provider.Schema().Local {
		t.places <- struct{}{}
		defer leave()
	}
	at, ok := note()
	if !ok {
		return nil
	}
	if t.provider.Schema().Local {
		t.places <- struct{}{}
		defer leave()
	}
	return t.within(resource.WithPlace(ctx, leave), op, at, send)
}

// fresh is how long after a local call was written down it is sent without reading the epoch again.
const fresh = 100 * time.Millisecond

// within sends a call unless what was read before it was written down is too old: a process that stalled sends nothing any more.
func (t *task) within(ctx context.Context, op string, at time.Time, send func(context.Context) error) error {
	schema := t.provider.Schema()
	since := t.env.Clock.Now().Sub(at)
	left := crash.Scale(schema.Deadlines.Call) - since
	if left <= 0 {
		return &resource.Error{Kind: resource.Busy, Op: op, Executed: resource.No,
			Err: words.RunSendTooLate.With(since.Round(time.Millisecond))}
	}
	if schema.Local && since > fresh {
		if err := t.journal.held(ctx); err != nil {
			return &resource.Error{Kind: resource.Rejected, Op: op, Executed: resource.No, Err: fmt.Errorf("not sent: %w", err)}
		}
	}
	call, cancel := context.WithTimeout(ctx, left)
	defer cancel()
	return send(resource.WithRun(call, ctx))
}
