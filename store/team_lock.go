package store

import (
	"context"
	"errors"
	"fmt"

	smithytime "github.com/aws/smithy-go/time"

	"reclaim/engine/model/record"
)

// confirmLock refreshes the whole copy after a lock was written, and starts the heartbeat.
// A move seals the store first and looks for locks second, so either it sees this lock or this sees its seal (S57).
func (t *team) confirmLock(ctx context.Context, h record.Lock) error {
	ctx = context.WithoutCancel(ctx) // the lock is written, and the caller must learn that
	t.startHeartbeat(h)
	err := t.refreshAll(ctx)
	if err == nil {
		return nil
	}
	defer t.stopHeartbeat(h.Stack) // only after ClearLock, because only a run may write to a sealed store
	// A lock that was taken over stays, so that the next run also waits for the calls of the one before.
	if h.Taken != nil {
		return fmt.Errorf("%w: run %s took the lock and cannot continue: %w", record.ErrWrite, h.RunID, err)
	}
	return errors.Join(err, t.store.ClearLock(ctx, h.Stack, h.RunID))
}

func (t *team) startHeartbeat(h record.Lock) {
	t.stopHeartbeat(h.Stack)
	t.with(h.Stack, func(s *teamStack) {
		if t.ctx.Err() != nil {
			return
		}
		ctx, stop := context.WithCancel(t.ctx)
		s.stopBeating = stop
		t.background.Go(func() { t.beat(ctx, h) })
	})
}

// beat writes heartbeats for as long as the run has the lock. They are only a hint for people, so failures do not matter.
func (t *team) beat(ctx context.Context, h record.Lock) {
	for smithytime.SleepWithContext(ctx, t.Heartbeat) == nil {
		_ = t.await(ctx, func(ctx context.Context) error { return t.refresh(ctx, h.Stack) }) // never overwrite a successor's heartbeat
		var now record.Lock
		err := t.store.live.read(func(v *view) (err error) { now, _, err = v.Lock(h.Stack); return err })
		if err == nil && now.Epoch != h.Epoch && ctx.Err() == nil {
			t.stopHeartbeat(h.Stack)
			return
		}
		_ = t.await(ctx, func(ctx context.Context) error { return t.log.Beat(ctx, h.Stack, h.RunID) })
	}
}

func (t *team) stopHeartbeat(id record.StackID) {
	t.with(id, func(s *teamStack) {
		if s.stopBeating != nil {
			s.stopBeating()
			s.stopBeating = nil
		}
	})
}

// refreshLock notes whether a stack is locked, and when the lock's run last showed a sign of life.
func (t *team) refreshLock(ctx context.Context, id record.StackID) error {
	var lock record.Lock
	var at position
	err := t.store.live.read(func(v *view) (err error) {
		lock, _, _ = v.Lock(id) // an unreadable lock is reported where it is used
		at, err = v.position(id)
		return err
	})
	if err != nil {
		return err
	}
	locked := lock.RunID != ""
	if running := len(t.ownLocks()) > 0; locked && !running { // a run has no use for heartbeats, and no time
		beat, err := t.log.LastBeat(ctx, id, lock.RunID)
		if err != nil {
			return err
		}
		if beat.After(at.LastWrite) {
			at.LastWrite = beat
		}
	}
	t.with(id, func(s *teamStack) {
		if at.Number >= s.missing {
			s.missing = 0
		}
		s.locked = locked
		if at.LastWrite.After(s.lastWrite) {
			s.lastWrite = at.LastWrite
		}
	})
	return nil
}

// ownLocks returns the stacks that this process has locked.
func (t *team) ownLocks() []record.StackID {
	return t.where(func(s *teamStack) bool { return s.stopBeating != nil })
}
