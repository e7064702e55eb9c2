package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/runner"
	"reclaim/engine/app/workspace"
	"reclaim/engine/deploy"
	"reclaim/engine/model/resource"
	"reclaim/engine/support/command"
	"reclaim/ui/text/describe"
)

// planResuming plans again after taking each dead run's lock that stops it. For a deploy it also finishes what is certain.
func (s *session) planResuming(ctx context.Context, verb string, stacks *prepare.Selection) (*prepare.PlanSet, error) {
	if stacks.IsSaved() && (s.opt.resume || s.opt.takeLock != "") {
		return nil, s.refuseResumeOfSaved(ctx, stacks)
	}
	var taken string // the run whose lock was taken last
	for {
		r, err := s.planAsking(ctx, stacks)
		locked, ok := errors.AsType[*workspace.LockedError](err)
		if !ok || locked.Lock.RunID == taken || stacks.IsSaved() {
			return r, err
		}
		switch resumeErr := s.resume(ctx, locked, verb); {
		case errors.Is(resumeErr, locked): // the lock stays, and err names all stacks that have no plan
			s.suggestRetry(ctx, stacks, err)
			return r, err
		case resumeErr != nil:
			return r, resumeErr
		}
		taken = locked.Lock.RunID
	}
}

// refuseResumeOfSaved explains why a saved plan cannot take a lock. A run that is alive needs no recovery, so its lock is
// the error then.
func (s *session) refuseResumeOfSaved(ctx context.Context, stacks *prepare.Selection) error {
	next := s.app.Line("status")
	for _, m := range stacks.Members {
		lock, err := s.app.Lock(ctx, m.Saved.Stack)
		switch {
		case err != nil:
			return err
		case lock == nil:
		case lock.Alive == resource.Yes:
			return s.app.Locked(ctx, lock)
		case !stacks.OfApp:
			next = s.app.Locked(ctx, lock).Next[0]
		}
	}
	return fmt.Errorf("--resume and --take-lock need a template: a saved plan is stale after a recovery. "+
		"Recover first, then plan and review again. Next: %s", next)
}

// resume takes the lock of a dead run, if err is about one and the user agrees. Otherwise it returns err.
// For a deploy, it also does what is certain. Resources may stay uncertain: the next plan blocks those, and the rest can run.
func (s *session) resume(ctx context.Context, err error, verb string) error {
	locked, ok := errors.AsType[*workspace.LockedError](err)
	if !ok {
		return err
	}
	finish := (verb == command.Deploy || verb == command.Watch) && !s.opt.Strict
	if err := s.approveResume(ctx, locked, finish); err != nil {
		return err
	}
	s.rep.stack = locked.Lock.Stack.String()
	stopped := func(r runner.Result) bool {
		return s.interrupt.Code() != 0 || r.Exit == deploy.ExitStore || r.Exit == deploy.ExitLocked
	}
	request := deploy.RecoverRequest{Stack: locked.Lock.Stack, TakeLock: locked.Lock.RunID, Auto: finish,
		BeforeRollback: verb == command.Rollback}
	r, err := s.execute(func(ctl prepare.Control) (runner.Result, error) {
		r, err := s.app.Repair.Recover(ctx, request, ctl)
		if !stopped(r) {
			r.Advice = command.Advice{}
		}
		if !stopped(r) && !finish && r.Exit == deploy.ExitUncertain { // no failure: it was not asked to resolve anything
			r.Summary = "Took the lock. The plan below includes the uncertain resources."
		}
		return r, err
	})
	if err == nil && stopped(r) {
		err = workspace.WithExit(cmp.Or(r.Exit, s.interrupt.Code()), errors.New("the recovery stopped, so nothing else was started"))
	}
	if err == nil {
		s.nextStep()
	}
	return err
}

// approveResume never takes the lock of a running process. One that this machine cannot see must be named, by
// any of its runs (S33).
func (s *session) approveResume(ctx context.Context, locked *workspace.LockedError, finish bool) error {
	o := &s.opt
	lock := locked.Lock
	switch {
	case lock.Alive == resource.Yes, o.takeLock != "" && !s.app.StackInfo.IsLockOfProcess(ctx, lock.Lock, o.takeLock):
		return locked
	case o.takeLock != "", o.resume && lock.Alive == resource.No:
		return s.checkUnattended(o.Yes, lock.Stack.Scope, "")
	case lock.Alive != resource.No, o.Yes, !s.interactive():
		return locked // it names the next step
	}
	if err := s.checkScope(lock.Stack.Scope); err != nil {
		return err
	}
	offer := "Take its lock and show the plan?"
	if finish {
		offer = "Take its lock, recover what needs no decision, and plan again?"
	}
	question := fmt.Sprintf("The %s of %s by %s died. %s", lock.Verb, lock.Stack, describe.Who(lock.Owner), offer)
	return s.require(ctx, question, "yes", locked)
}
