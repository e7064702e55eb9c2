package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"reclaim/engine/deploy"
	"reclaim/engine/resource"
	"reclaim/ui/app"
)

// planOrResume plans a deploy. If a dead run has the lock and the user agrees, it recovers the stack first.
func (s *session) planOrResume(ctx context.Context, o *deployOptions, r app.PlanRequest) (*app.Change, error) {
	c, err := s.planAsking(ctx, r)
	locked, ok := errors.AsType[*app.LockedError](err)
	if !ok {
		return c, err
	}
	if err := s.approveResume(ctx, o, locked); err != nil {
		return nil, err
	}
	request := deploy.RecoverRequest{Stack: locked.Lock.Stack, TakeHold: locked.Lock.Execution, Auto: !o.Strict}
	s.rep.stack = request.Stack.String()
	result, err := s.execute(o.events, func(ctl app.Control) (app.Result, error) {
		result, err := s.app.Recover(ctx, request, ctl)
		if s.mayContinue(result) {
			result.Next = nil
		}
		return result, err
	})
	if err != nil {
		return nil, err
	}
	if !s.mayContinue(result) {
		return nil, app.WithExit(cmp.Or(result.Exit, s.interrupt.Code()), errors.New("the recovery stopped, so the deploy did not start"))
	}
	s.rep.text += "\n"
	s.nextStep()
	return s.app.Plan(ctx, r)
}

// mayContinue lets a deploy follow a recovery that left resources uncertain: the plan blocks those, and the rest can run.
func (s *session) mayContinue(r app.Result) bool {
	return s.interrupt.Code() == 0 && r.Exit != deploy.ExitStore && r.Exit != deploy.ExitHeld
}

// approveResume never takes the lock of a running process. One that this machine cannot see must be named (S33).
func (s *session) approveResume(ctx context.Context, o *deployOptions, locked *app.LockedError) error {
	lock := locked.Lock
	switch {
	case lock.Alive == resource.Yes, o.takeLock != "" && o.takeLock != lock.Execution:
		return locked
	case o.takeLock != "", o.resume && lock.Alive == resource.No:
		return s.checkUnattended(o.yes, lock.Stack.Scope, "")
	case lock.Alive != resource.No:
		return locked
	case o.yes || !s.interactive():
		s.note("add --resume to take the dead run's lock, recover and deploy in one step")
		return locked
	}
	if err := s.checkScope(lock.Stack.Scope); err != nil {
		return err
	}
	question := fmt.Sprintf("The %s of %s by %s on %s died. Take its lock, finish what is certain, and plan again?",
		lock.Verb, lock.Stack, lock.Owner.User, lock.Owner.Host)
	return s.require(ctx, question, "yes", locked)
}
