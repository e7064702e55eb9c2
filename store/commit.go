package store

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"runtime"
	"slices"
	"sync"
	"sync/atomic"

	bolt "go.etcd.io/bbolt"

	"reclaim/engine/model/record"
	"reclaim/engine/support/crash"
)

// job is one caller's transaction.
type job struct {
	ctx         context.Context
	stack       record.StackID // the stack that it changes
	run         string         // the run that has or takes the lock
	fence       *record.Fence  // nil for a write that needs no lock; then only the store's ID is checked
	crashPoints bool           // whether tests may kill the program just before and after its commit
	f           func(*tx) error

	taken    atomic.Bool // set by the committer when it starts the job, or by the caller who gives up first
	done     chan struct{}
	err      error
	panicked any
}

func (j *job) ok() bool { return j.err == nil }

// committer runs queued jobs in shared commits.
type committer struct {
	store *Store
	start sync.Once
	wake  chan struct{} // signalled by a new job and by stop
	ended chan struct{}

	mu      sync.Mutex
	queue   []*job
	stopped bool
}

func newCommitter(s *Store) *committer {
	return &committer{store: s, wake: make(chan struct{}, 1), ended: make(chan struct{})}
}

// do queues a job and waits for its result. ctx cancels it only before it starts, so a caller is never told of a failure
// while the write still goes on.
func (c *committer) do(j *job) error {
	if c.store.opts.ReadOnly {
		return fmt.Errorf("%w: %s: %w", record.ErrWrite, c.store.path, record.ErrReadOnly)
	}
	if err := j.ctx.Err(); err != nil {
		return err
	}
	if j.fence != nil {
		j.stack = j.fence.Stack
		j.run = j.fence.RunID
	}
	j.done = make(chan struct{})
	if !c.add(j) {
		return fmt.Errorf("write store: %w", ErrClosed)
	}
	select {
	case <-j.done:
	case <-j.ctx.Done():
		if j.taken.CompareAndSwap(false, true) {
			return j.ctx.Err()
		}
		<-j.done
	}
	if j.panicked != nil {
		panic(j.panicked)
	}
	return j.err
}

func (c *committer) add(j *job) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.stopped {
		return false
	}
	c.start.Do(func() { go c.loop() })
	c.queue = append(c.queue, j)
	c.signal()
	return true
}

func (c *committer) signal() {
	select {
	case c.wake <- struct{}{}:
	default:
	}
}

// take returns the queued jobs that were not cancelled.
func (c *committer) take() (group []*job, stopped bool) {
	// Let the callers who were just answered queue again, so that they share the next commit.
	for range 4 {
		runtime.Gosched()
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, j := range c.queue {
		if j.taken.CompareAndSwap(false, true) {
			group = append(group, j)
		}
	}
	c.queue = nil
	return group, c.stopped
}

// stop refuses new jobs and waits for the queued ones.
func (c *committer) stop() {
	c.mu.Lock()
	c.stopped = true
	c.mu.Unlock()
	c.start.Do(func() { close(c.ended) })
	c.signal()
	<-c.ended
}

func (c *committer) loop() {
	defer close(c.ended)
	defer panicOnFault()()
	for range c.wake {
		group, stopped := c.take()
		if team := c.store.team; team != nil {
			team.commit(group)
		} else {
			for len(group) > 0 {
				group = c.commitLocked(group)
			}
		}
		if stopped {
			return
		}
	}
}

// commitLocked keeps the file locked and commits group after group, for up to maxLocked. It returns the jobs that are left.
func (c *committer) commitLocked(group []*job) (rest []*job) {
	live := c.store.live
	db, err := live.enter()
	if err != nil {
		answer(group, fmt.Errorf("write store: %w", err))
		return nil
	}
	defer live.leave()
	for len(group) > 0 {
		err := c.commit(db, group)
		answer(group, err)
		if err != nil {
			live.markBroken(errors.Is(err, record.ErrDamaged))
			return nil
		}
		group, _ = c.take()
		if live.mustLeave() {
			break
		}
	}
	return group
}

// commit runs group in one durable transaction, and leaves each result in its job. An error means that db is unusable.
func (c *committer) commit(db *bolt.DB, group []*job) error {
	for slices.ContainsFunc(group, (*job).ok) {
		btx, err := begin(db, true, c.store.path)
		if err != nil {
			return err
		}
		b := &batch{btx: btx}
		usable := c.apply(b, group) && slices.ContainsFunc(group, (*job).ok)
		if !usable {
			b.undo()
			btx.Rollback()
			continue
		}
		passCrashPoint(group, crash.BeforeCommit)
		if err := commitTx(btx, c.store.path); err != nil {
			b.undo()
			return err
		}
		c.store.live.preallocate()
		passCrashPoint(group, crash.AfterCommit)
		break
	}
	return nil
}

// apply runs the jobs that have not failed yet, in order. It returns false if one fails after it has written.
// The caller must then roll back and apply the others again.
func (c *committer) apply(b *batch, group []*job) (clean bool) {
	for _, j := range group {
		if !j.ok() {
			continue
		}
		b.dirty = false
		j.err = c.call(b, j)
		if !j.ok() && b.dirty {
			return false
		}
	}
	return true
}

// call runs one job, and saves a panic for the job's caller.
func (c *committer) call(b *batch, j *job) (err error) {
	defer func() {
		if p := recover(); p != nil {
			j.panicked = p
			err = errors.New("panicked")
			b.dirty = true
		}
	}()
	t := &tx{view: view{tx: b.btx, path: c.store.path, caches: decodeCaches{lists: c.store.caches.lists}}, batch: b, fence: j.fence}
	if err := t.check(c.store); err != nil {
		return err
	}
	return j.f(t)
}

// answer gives each caller its job's result, or err if the whole commit failed.
func answer(group []*job, err error) {
	for _, j := range group {
		j.err = cmp.Or(err, j.err)
		close(j.done)
	}
}

func passCrashPoint(group []*job, point crash.Point) {
	for _, j := range group {
		if j.ok() && j.crashPoints {
			crash.At(j.ctx, point)
		}
	}
}
