package app

import (
	"cmp"
	"context"
	"strings"
	"time"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/words"
)

// Lock is a stack's lock, and whether its process is alive.
type Lock struct {
	record.Lock
	Alive     resource.Tri `json:"alive"`
	LastWrite time.Time    `json:"lastWrite,omitzero"` // of its run, in a team store
}

// Liveness says whether the lock's process is alive.
func (l Lock) Liveness() string {
	switch l.Alive {
	case resource.Yes:
		return words.LockRunning.With().String()
	case resource.No:
		return words.LockDead.With().String()
	default:
		return words.LockMaybeDead.With().String()
	}
}

// LockedError means that another run has locked the stack.
type LockedError struct {
	Lock *Lock
	Next []string
}

// Error says who has the lock and what to do.
func (e *LockedError) Error() string {
	l := e.Lock
	next := words.LockNext
	if l.Alive == resource.Perhaps {
		next = words.LockNextIfEnded
	}
	facts := words.Facts{
		words.LockHeld.With(l.Stack, l.Verb, l.Execution, l.Owner.User, l.Owner.Host, l.Owner.PID, words.Stamp(l.Since), l.Liveness()),
	}
	if !l.LastWrite.IsZero() {
		facts = append(facts, words.LockLastWrite.With(words.Stamp(l.LastWrite)))
	}
	if l.Owner.Job != "" {
		facts = append(facts, words.LockJob.With(l.Owner.Job))
	}
	return append(facts, next.With(strings.Join(e.Next, "; "))).String()
}

// Unwrap returns the engine's error.
func (e *LockedError) Unwrap() error { return &record.LockedError{Lock: e.Lock.Lock} }

// Locked returns the error for a lock.
func (a *App) Locked(ctx context.Context, lock *Lock) *LockedError {
	return &LockedError{lock, a.advice(a.afterLock(ctx, lock)).Next}
}

// Lock returns a stack's lock, or nil.
func (a *App) Lock(ctx context.Context, id record.StackID) (*Lock, error) {
	return read(ctx, a, func(v record.View) (*Lock, error) { return a.lockOf(v, id) })
}

// CheckUnlocked returns a *LockedError if the stack is locked.
func (a *App) CheckUnlocked(ctx context.Context, id record.StackID) error {
	lock, err := a.Lock(ctx, id)
	if lock == nil || err != nil {
		return err
	}
	return a.Locked(ctx, lock)
}

func (a *App) lockOf(v record.View, id record.StackID) (*Lock, error) {
	h, locked, err := v.Lock(id)
	if !locked || err != nil {
		return nil, err
	}
	return a.withLiveness(h), nil
}

func (a *App) withLiveness(h record.Lock) *Lock {
	lock := &Lock{Lock: h, Alive: a.alive(h.Owner)}
	if st := a.teamStore(); st != nil {
		lock.LastWrite = st.LastWrite(h.Stack)
	}
	return lock
}

// UnreadableLockError means that a stack's lock is damaged, so its owner is unknown.
type UnreadableLockError struct {
	Stack record.StackID
	Err   error
}

// Error names the stack and the damage.
func (e *UnreadableLockError) Error() string {
	return words.LockUnreadable.With(e.Stack, e.Err).String()
}

// Locks returns the locks of a run or stack, or all locks if typed is "". Another stack's unreadable lock is no error.
func (a *App) Locks(ctx context.Context, typed string) ([]*Lock, error) {
	return read(ctx, a, func(v record.View) (locks []*Lock, _ error) {
		ids, err := v.Stacks()
		for _, id := range ids {
			matches := typed == "" || id.Matches(typed)
			switch lock, err := a.lockOf(v, id); {
			case err != nil && matches:
				return nil, &UnreadableLockError{id, err}
			case lock != nil && (matches || lock.Execution == typed):
				locks = append(locks, lock)
			}
		}
		return locks, err
	})
}

// ClearLock removes a run's lock, or an unreadable lock if run is "". It returns the lock that the stack has afterwards.
func (a *App) ClearLock(ctx context.Context, id record.StackID, run string) (*Lock, error) {
	st, err := a.Store()
	if err != nil {
		return nil, err
	}
	clearErr := st.ClearLock(ctx, id, run)
	left, err := a.Lock(ctx, id)
	return left, cmp.Or(clearErr, err)
}
