// Package pace decides when a call to the cloud may be sent.
//
// A process has one [Control], which all its stacks and sessions share. It limits the calls that are under way (--parallel), and has
// a [Lane] for each operation, which slows down when the service throttles it. [Pause] is the rhythm of every poll.
//
// The calls of a team store never pass through here, so no queue of reads or uploads can hold up a commit or a check of the lock.
package pace

import (
	"context"
	"errors"
	"sync"
	"time"

	smithytime "github.com/aws/smithy-go/time"
	"golang.org/x/sync/semaphore"
)

// DefaultParallel is the default of --parallel. It lets ten small stacks read all their resources at once.
// It need not spare AWS, since a lane slows down when its service throttles.
const DefaultParallel = 128

// ErrQueued means that a call was not sent, because it had waited too long behind others. It may be tried again.
var ErrQueued = errors.New("not sent, because it waited too long behind other calls")

// Control paces the calls of one process. Set its fields before the first call; after that it is safe for concurrent use.
type Control struct {
	// OutageLimit is how long a call is retried after its first connection error or server error.
	OutageLimit time.Duration
	// OnOutage is called when calls to a service are retried because of an outage. limit is how long the reporting
	// call is retried, which its deadline can make shorter than OutageLimit. OnOutage may be nil.
	OnOutage func(service string, limit time.Duration)

	underWay *semaphore.Weighted
	ordinary *semaphore.Weighted // held by ordinary calls that are under way, or next in line

	mu       sync.Mutex
	lanes    map[Route]*Lane
	reached  map[string]bool      // the hosts that have responded
	reported map[string]time.Time // when each service's outage was last reported
}

// New returns a Control that lets at most parallel calls be under way.
func New(parallel int) *Control {
	return &Control{
		OutageLimit: defaultOutageLimit,
		underWay:    semaphore.NewWeighted(int64(parallel)),
		ordinary:    semaphore.NewWeighted(int64(parallel)),
		lanes:       map[Route]*Lane{},
		reached:     map[string]bool{},
		reported:    map[string]time.Time{},
	}
}

// Priority says how soon a call gets its turn.
type Priority int

const (
	// Ordinary calls go in the order of their arrival.
	Ordinary Priority = iota
	// Urgent calls pass all ordinary ones but those that are next in line. A journaled call is urgent, since its deadline runs already.
	Urgent
)

// Enter waits until one more call may be under way. The caller calls leave once it has read the answer; further calls of it do nothing.
func (c *Control) Enter(ctx context.Context, p Priority) (leave func(), err error) {
	ctx, cancel := whileQueued(ctx)
	defer cancel()
	leaveLine := func() {}
	if p == Ordinary {
		if err := take(ctx, c.ordinary); err != nil {
			return nil, err
		}
		leaveLine = func() { c.ordinary.Release(1) }
	}
	if err := take(ctx, c.underWay); err != nil {
		leaveLine()
		return nil, err
	}
	return sync.OnceFunc(func() {
		c.underWay.Release(1)
		leaveLine()
	}), nil
}

// whileQueued ends a wait with ErrQueued after half of the time that ctx has left.
// A change that is sent just before its deadline would be cut off, and nobody would know whether it took effect.
func whileQueued(ctx context.Context) (context.Context, context.CancelFunc) {
	deadline, ok := ctx.Deadline()
	if !ok {
		return ctx, func() {}
	}
	return context.WithTimeoutCause(ctx, time.Until(deadline)/2, ErrQueued)
}

// take waits for room in a semaphore, which serves its waiters in order. A call that need not wait is never refused.
func take(ctx context.Context, s *semaphore.Weighted) error {
	if s.TryAcquire(1) || s.Acquire(ctx, 1) == nil {
		return nil
	}
	return context.Cause(ctx)
}

// sleep waits for d. If ctx ends first, it returns the cause, such as ErrQueued.
func sleep(ctx context.Context, d time.Duration) error {
	if smithytime.SleepWithContext(ctx, d) != nil {
		return context.Cause(ctx)
	}
	return nil
}
