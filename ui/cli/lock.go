package cli

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"reclaim/engine/app/workspace"
	"reclaim/engine/deploy"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
)

var lockCommand = spec{use: "lock", short: "Show or clear a stack's lock", subcommands: []spec{lockShowCommand, lockClearCommand}}

type lockedJSON struct {
	Lock *workspace.Lock `json:"hold"`
	Next []string        `json:"next"`
}

type clearedJSON struct {
	Removed *workspace.Lock `json:"removed"`
	Lock    *workspace.Lock `json:"hold"` // the stack's lock afterwards
}

var lockShowCommand = spec{
	use:       "show [RUN|STACK]",
	short:     "Show who has the lock, and whether that process is running",
	completes: "LOCK|STACK",
	run:       (*session).lockShow,
}

func (s *session) lockShow(ctx context.Context) error {
	typed := s.arg(0)
	locks, err := s.app.Locks(ctx, typed)
	if bad, ok := errors.AsType[*workspace.UnreadableLockError](err); ok {
		return workspace.WithExit(deploy.ExitLocked, fmt.Errorf("%w. Next: %s", bad, s.app.Line("lock", "clear", bad.Stack.String())))
	}
	switch {
	case err != nil:
		return err
	case len(locks) > 0:
	case typed == "":
		s.rep.text = "No stack is locked.\n"
	default:
		id, err := s.stack(ctx, typed)
		if err != nil {
			return fmt.Errorf("%s has no lock: the run has ended, or the name is wrong. Next: %s", typed, s.app.Line("status"))
		}
		s.printf("%s is not locked.", id)
	}
	list := []lockedJSON{}
	for _, lock := range locks {
		next := s.app.Locked(ctx, lock).Next
		list = append(list, lockedJSON{lock, next})
		s.rep.text += s.page().Lock(*lock, s.Owner(), next)
	}
	s.rep.result = list
	return nil
}

var lockClearCommand = spec{
	use:   "clear RUN",
	short: "Remove a dead run's lock without recovering",
	long: `Removes the lock and nothing else: uncertain resources stay uncertain. After a
crash you usually want "reclaim recover STACK" instead.

If the process is running or on another machine, it may still change things.
In that case, type the run's ID or use --force. If a lock cannot be read, pass
its STACK instead of RUN.`,
	flags:     "force",
	completes: "LOCK",
	writes:    true,
	run:       (*session).lockClear,
}

func (s *session) lockClear(ctx context.Context) error {
	run := s.arg(0)
	force := s.opt.force
	locks, err := s.app.Locks(ctx, run)
	if bad, ok := errors.AsType[*workspace.UnreadableLockError](err); ok {
		s.rep.stack = bad.Stack.String()
		if err := s.confirmClear(ctx, force, bad.Error()+". Its run may still be changing things", s.rep.stack); err != nil {
			return err
		}
		return s.removeLock(ctx, bad.Stack, "", nil)
	}
	if err != nil {
		return err
	}
	i := slices.IndexFunc(locks, func(l *workspace.Lock) bool { return l.RunID == run })
	if i < 0 && len(locks) == 1 {
		return fmt.Errorf("%s is locked: specify the run, not the stack. Next: %s", locks[0].Stack, s.app.Line("lock", "clear", locks[0].RunID))
	}
	if i < 0 {
		return fmt.Errorf("no run %s has a lock. Next: %s", run, s.app.Line("lock", "show"))
	}
	lock := locks[i]
	s.rep.stack = lock.Stack.String()
	s.rep.result = clearedJSON{Lock: lock}
	s.rep.text = s.page().Lock(*lock, s.Owner(), nil)
	risk := fmt.Sprintf("%s may still be changing things: its process (pid %d on %s) is %s",
		run, lock.Owner.PID, lock.Owner.Host, lock.Liveness())
	if err := s.confirmClear(ctx, force || lock.Alive == resource.No, risk, run); err != nil {
		return err
	}
	return s.removeLock(ctx, lock.Stack, run, lock)
}

// confirmClear has the user type a name before a lock is removed whose run may be alive, unless that is allowed already.
func (s *session) confirmClear(ctx context.Context, allowed bool, risk, name string) error {
	if allowed {
		return nil
	}
	refused := fmt.Errorf("%s. The lock stays. Once you know that the run has ended: %s", risk, s.app.Line("lock", "clear", name, "--force"))
	return s.require(ctx, risk+". Remove the lock anyway?", name, workspace.WithExit(deploy.ExitLocked, refused))
}

func (s *session) removeLock(ctx context.Context, id record.StackID, run string, lock *workspace.Lock) error {
	left, err := s.app.ClearLock(ctx, id, run)
	j := clearedJSON{Lock: left}
	if err == nil && (left == nil || left.RunID != run) {
		j.Removed = lock
		s.printf("Removed the lock of %s. Its records are unchanged.", id)
		s.printf("next: %s", s.app.Line("recover", id.String()))
	}
	if left != nil {
		s.rep.problem(Problem{Exit: deploy.ExitLocked, Message: fmt.Sprintf("%s is still locked, by run %s", id, left.RunID)})
	}
	s.rep.result = j
	return err
}
