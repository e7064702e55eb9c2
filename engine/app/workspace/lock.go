package workspace

import (
	"cmp"
	"context"
	"strings"
	"time"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/runevents"
	"reclaim/engine/support/command"
	"reclaim/engine/support/optional"
	"reclaim/engine/words"
)

// Lock is a stack's lock, and whether its process is alive.
type Lock struct {
	record.Lock
	Alive     resource.Tri `json:"alive"`
	LastWrite time.Time    `json:"lastWrite,omitzero"` // when its run last wrote to a team store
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
	messages := words.Messages{
		words.LockHeld.With(l.Stack, l.Verb, l.RunID, l.Owner.User, l.Owner.Host, l.Owner.PID, words.Stamp(l.Since), l.Liveness()),
	}
	if !l.LastWrite.IsZero() {
		messages = append(messages, words.LockLastWrite.With(words.Stamp(l.LastWrite)))
	}
	if l.Owner.Job != "" {
		messages = append(messages, words.LockJob.With(l.Owner.Job))
	}
	return append(messages, next.With(strings.Join(e.Next, "; "))).String()
}

// Unwrap returns the engine's error.
func (e *LockedError) Unwrap() error { return &record.LockedError{Lock: e.Lock.Lock} }

// Locked returns the error for a locked stack, with the command to run next.
func (ws *Workspace) Locked(ctx context.Context, lock *Lock) *LockedError {
	return &LockedError{lock, ws.Advice(ws.AfterLock(ctx, lock)).Next}
}

// Lock returns a stack's lock, or nil.
func (ws *Workspace) Lock(ctx context.Context, id record.StackID) (*Lock, error) {
	return ws.Read(ctx, func(v record.View) (*Lock, error) { return ws.LockOf(v, id) })
}

// CheckUnlocked returns a *LockedError if the stack is locked.
func (ws *Workspace) CheckUnlocked(ctx context.Context, id record.StackID) error {
	lock, err := ws.Lock(ctx, id)
	if lock == nil || err != nil {
		return err
	}
	return ws.Locked(ctx, lock)
}

// LockOf is like Lock, but reads from a view of the store that is already open.
func (ws *Workspace) LockOf(v record.View, id record.StackID) (*Lock, error) {
	h, locked, err := v.Lock(id)
	if !locked || err != nil {
		return nil, err
	}
	return ws.WithLiveness(h), nil
}

// IsRunAlive reports whether a lock's run continues. A live process does not prove that, because a UI outlives a run
// that could not release its lock, as after a team store's credentials have expired, or while a local store was busy.
func (ws *Workspace) IsRunAlive(h record.Lock) resource.Tri {
	alive := ws.IsAlive(h.Owner)
	st := ws.openedStore()
	if alive == resource.Yes && st != nil && optional.Value(runevents.HasLeftLock(st, h.RunID)) {
		return resource.No
	}
	return alive
}

// WithLiveness returns a stored lock together with whether the lock's run continues. For a team store, it also sets
// LastWrite.
func (ws *Workspace) WithLiveness(h record.Lock) *Lock {
	lock := &Lock{Lock: h, Alive: ws.IsRunAlive(h)}
	if st := ws.TeamStore(); st != nil {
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

// Locks returns the locks that match typed, which is a run ID or a stack name, or all locks if typed is "". An
// unreadable lock is an error only if typed is "" or matches that lock's stack.
func (ws *Workspace) Locks(ctx context.Context, typed string) ([]*Lock, error) {
	return ws.Read(ctx, func(v record.View) (locks []*Lock, _ error) {
		ids, err := v.Stacks()
		for _, id := range ids {
			matches := typed == "" || id.Matches(typed)
			switch lock, err := ws.LockOf(v, id); {
			case err != nil && matches:
				return nil, &UnreadableLockError{id, err}
			case lock != nil && (matches || lock.RunID == typed):
				locks = append(locks, lock)
			}
		}
		return locks, err
	})
}

// ClearLock removes a run's lock, or an unreadable lock if run is "". It returns the lock that the stack has afterwards.
func (ws *Workspace) ClearLock(ctx context.Context, id record.StackID, run string) (*Lock, error) {
	st, err := ws.Store()
	if err != nil {
		return nil, err
	}
	clearErr := st.ClearLock(ctx, id, run)
	left, err := ws.Lock(ctx, id)
	return left, cmp.Or(clearErr, err)
}

// NextAfterLock returns the command to suggest for a locked stack: "status --follow" if the run is known to be alive, and
// otherwise "recover --take-lock".
func NextAfterLock(stack string, lock *Lock) command.Suggestion {
	if lock.Alive == resource.Yes {
		return command.Words("status", stack, "--follow")
	}
	return command.Words("recover", stack, "--take-lock", lock.RunID)
}

// AfterLock is NextAfterLock with the stack's short name.
func (ws *Workspace) AfterLock(ctx context.Context, lock *Lock) command.Suggestion {
	return NextAfterLock(ws.ShortName(ctx, lock.Stack), lock)
}

// Runs reports whether run holds this lock and may still be running. l may be nil.
func (l *Lock) Runs(run *record.Run) bool {
	return l != nil && l.RunID == run.ID && l.Alive != resource.No
}
