package stackinfo

import (
	"cmp"
	"context"
	"slices"

	"reclaim/engine/app/workspace"
	"reclaim/engine/deploy"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/release"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
)

// This file finds the run that is live in a stack, and the interrupted release that still needs the user.

// addLive sets s.Live and s.LiveIsMixed.
func (s *Status) addLive(runs []record.Execution) {
	at := liveBefore(runs, len(runs))
	if at < 0 {
		return
	}
	s.Live = &runs[at]
	leftUpdates := !s.Live.Complete() && s.Live.ChangesLeft
	s.LiveIsMixed = leftUpdates || slices.ContainsFunc(runs[at+1:], mayHaveChangedStack)
}

// liveBefore returns the index of the run that was live before runs[at], or -1. It skips a rollback that was cut off,
// which is the next rollback's target but may have restored nothing.
func liveBefore(runs []record.Execution, at int) int {
	at = record.CompleteBefore(runs, at)
	for at >= 0 && IsCutOff(runs[at]) {
		at = record.CompleteBefore(runs, at)
	}
	return at
}

// IsCutOff reports whether a run of a plan has no end, or was stopped by a signal.
func IsCutOff(run record.Execution) bool {
	return run.Plan != "" && (run.Ended.IsZero() || run.Exit == deploy.ExitInterrupted)
}

// hasFailedOrUnknownResult reports whether a run of a plan has ended with an error, or with a change that got no result.
// The exit code alone does not tell, because "blocked" outranks "failed".
func hasFailedOrUnknownResult(run record.Execution) bool {
	hasSuchItem := run.Counts[string(event.Failed)]+run.Counts[string(event.Uncertain)] > 0
	return run.Plan != "" && (run.Exit == deploy.ExitError || hasSuchItem)
}

// mayHaveChangedStack reports whether a run has applied some of a plan, other than the removal of orphans.
func mayHaveChangedStack(run record.Execution) bool {
	return run.Plan != "" && !run.Refused && !IsCleanUp(&run)
}

// IsCleanUp reports whether a run deletes only selected resources, such as orphans.
func IsCleanUp(run *record.Execution) bool {
	return run.Verb == record.VerbDestroy && len(run.Only) > 0
}

// addInterrupted sets s.Interrupted, s.NotReached and s.AutomaticRollback. stopped is a run of the app's unfinished
// request, or nil.
func (si *Reader) addInterrupted(v record.View, s *Status, runs []record.Execution, stopped *record.Execution) error {
	own := s.ownInterruptedRun(runs)
	rollback, err := rollbackStoppedBefore(v, s.ID, runs)
	if err != nil {
		return err
	}
	known := cmp.Or(own, rollback, stopped)
	if known == nil {
		return nil
	}
	members, err := si.membersOf(v, known)
	if err != nil || slices.ContainsFunc(members, member.isRunning) {
		return err
	}
	isEmpty := s.Lock == nil && len(s.Counts) == 0
	if isEmpty && len(members) == 1 && !hasFailedOrUnknownResult(*known) { // Nothing is live, and no cause is to be shown.
		return nil
	}
	s.Interrupted = own
	everyRunSucceeded := true
	for _, m := range members {
		unfinished := lastUnfinished(m.runs)
		if unfinished != nil && IsSameRelease(unfinished, known) {
			s.Interrupted = cmp.Or(s.Interrupted, unfinished)
		}
		if m.run != nil && m.run.HasStoppedShort() {
			everyRunSucceeded = false
		}
	}
	if everyRunSucceeded && len(s.Pending) > 0 { // The release stopped between two stacks.
		s.Interrupted = cmp.Or(s.Interrupted, stopped)
	}
	isRecovered := s.Lock == nil && len(s.Uncertain) == 0
	if s.Interrupted != nil && isRecovered && wasRolledBackWithout(members, s.Interrupted.Stack) {
		s.Interrupted = nil
	}
	if s.Interrupted != nil && s.Interrupted.Verb == record.VerbDeploy {
		s.Attempt = optional.Value(release.SpanOf(v, s.Interrupted)).Attempt
	}
	s.NotReached = s.Interrupted != nil && (s.IsPending() || known == rollback)
	at := slices.IndexFunc(members, func(m member) bool { return m.Stack == s.ID })
	if s.Interrupted != nil && at >= 0 {
		s.AutomaticRollback, err = members[at].readRollback(v)
	}
	return err
}

// RunWithOpenSteps returns the run whose steps say what is unfinished in the stack, or nil. An automatic rollback makes
// the steps of its deploy outdated.
func (s *Status) RunWithOpenSteps() *record.Execution {
	switch {
	case s.AutomaticRollback == nil:
		return s.Interrupted
	case s.AutomaticRollback.HasRestoredStack():
		return nil
	}
	return s.AutomaticRollback.Run
}

// rollbackStoppedBefore returns the run in which a rollback of the stack's last release stopped before it reached
// the stack, or nil.
func rollbackStoppedBefore(v record.View, stack record.StackID, runs []record.Execution) (*record.Execution, error) {
	deployed := record.LastDeploy(runs)
	if deployed == nil {
		return nil, nil
	}
	deployed = release.OriginOf(deployed, runs)
	if deployed.Release == nil {
		return nil, nil
	}
	for _, other := range deployed.Release.Stacks {
		theirs, err := v.Executions(other.Stack)
		if err := record.SkipDamaged(err); err != nil {
			return nil, err
		}
		unfinished := lastUnfinished(theirs)
		if unfinished == nil || !unfinished.Release.IsRollback() {
			continue
		}
		pending, err := release.StillPending(v, unfinished)
		if err != nil {
			return nil, err
		}
		if slices.Contains(pending, stack) {
			return unfinished, nil
		}
	}
	return nil, nil
}

// wasRolledBackWithout reports whether the whole release was rolled back, and that rollback had nothing to do in one
// stack. Such a stack gets no run that would end its interruption.
func wasRolledBackWithout(members []member, stack record.StackID) bool {
	return slices.ContainsFunc(members, func(m member) bool {
		return m.run != nil && slices.ContainsFunc(m.runs[m.at+1:], func(run record.Execution) bool {
			return run.Release.IsRollback() && finishesStack(&run) && !run.Release.IsPending(stack)
		})
	})
}

// ownInterruptedRun returns the stack's run that failed, was cut off, or has left a resource uncertain. It may return nil.
func (s *Status) ownInterruptedRun(runs []record.Execution) *record.Execution {
	unfinished := lastUnfinished(runs)
	if unfinished != nil || len(s.Uncertain) == 0 {
		return unfinished
	}
	for i, run := range slices.Backward(runs) {
		if run.Plan != "" && run.Exit == deploy.ExitUncertain && !run.Refused {
			return &runs[i]
		}
	}
	return nil
}

// lastUnfinished returns the newest run that failed or was cut off, or nil if a later run has finished the stack.
//
// An automatic rollback stands for its deploy. A failure applies only until the next run that changes the stack, because
// that run may have fixed the cause. A clean-up is no release, so it applies only until its recovery.
func lastUnfinished(runs []record.Execution) *record.Execution {
	isNewest := true
	for i, run := range slices.Backward(runs) {
		undone := undoneAutomaticallyBy(&run, runs)
		hasFailed := undone != nil || hasFailedOrUnknownResult(run)
		wasCancelled := run.Plan != "" && run.Exit == deploy.ExitBlocked && deploy.WasCancelled(&run)
		isCurrentFailure := isNewest && (hasFailed || wasCancelled)
		wasCutOffEarly := IsCutOff(run) && !finishesStack(&run)
		isEarlierCleanUp := IsCleanUp(&run) && i < len(runs)-1
		switch {
		case isEarlierCleanUp:
		case isCurrentFailure, wasCutOffEarly:
			return cmp.Or(undone, &runs[i])
		case finishesStack(&run):
			return nil
		}
		isNewest = isNewest && !mayHaveChangedStack(run)
	}
	return nil
}

// finishesStack reports whether a run has brought the whole stack into the state that the user asked for. The run
// may have left resources whose deletes were not approved.
func finishesStack(run *record.Execution) bool {
	removes := run.Verb == record.VerbRollback || run.Verb == record.VerbDestroy
	ranToItsEnd := !run.Ended.IsZero() && (run.Exit == deploy.ExitDone || run.Exit == deploy.ExitBlocked)
	hasRemoved := removes && ranToItsEnd && !run.Refused && len(run.Only) == 0
	return run.WentLive() || run.HandsOver() || hasRemoved
}

// IsSameRelease reports whether two runs belong to one command. Either may be nil.
func IsSameRelease(a, b *record.Execution) bool {
	switch {
	case a == nil || b == nil:
		return false
	case a.Release == nil || b.Release == nil:
		return a.ID == b.ID
	}
	return a.Release.ID == b.Release.ID
}

// member is one stack of a release, with its history.
type member struct {
	record.Member
	runs     []record.Execution
	run      *record.Execution // its run in the release, or nil
	at       int               // the index of run in runs
	rollback *record.Execution // the automatic rollback of run, or nil
	lock     *workspace.Lock   // nil unless run or rollback still has the lock
}

func (m member) isRunning() bool { return m.lock != nil && m.lock.Alive == resource.Yes }

// membersOf returns the stacks of a run's release. An automatic rollback shares the release of its deploy, so only runs
// with the same verb count. Damaged runs and locks are skipped.
func (si *Reader) membersOf(v record.View, of *record.Execution) ([]member, error) {
	members := []member{{Member: record.Member{Path: of.Stack.Name, Stack: of.Stack}}}
	if of.Release != nil && len(of.Release.Stacks) > 1 {
		members = lists.Map(of.Release.Stacks, func(m record.Member) member { return member{Member: m} })
	}
	for i := range members {
		m := &members[i]
		runs, runErr := v.Executions(m.Stack)
		lock, lockErr := si.LockOf(v, m.Stack)
		if err := cmp.Or(record.SkipDamaged(runErr), record.SkipDamaged(lockErr)); err != nil {
			return nil, err
		}
		m.runs = runs
		for at := range runs {
			if run := &runs[at]; run.Verb == of.Verb && IsSameRelease(run, of) {
				m.run = run
				m.at = at
				m.rollback = nil
			} else if m.run != nil && isAutomaticRollbackOf(run, m.run) {
				m.rollback = run
			}
		}
		if m.run != nil && lock != nil && lock.Execution == cmp.Or(m.rollback, m.run).ID {
			m.lock = lock
		}
	}
	return members, nil
}

// CompletesEarlierRequest reports whether a plan without changes must run, so that an unfinished deploy or destroy is
// stored as complete, or a rollback is stored or superseded.
func (si *Reader) CompletesEarlierRequest(ctx context.Context, p *plan.Plan) (bool, error) {
	if p.HasChanges() {
		return false, nil
	}
	return workspace.Read(ctx, si.Workspace, func(v record.View) (bool, error) {
		runs, err := v.Executions(p.Stack)
		if err != nil {
			return false, err
		}
		endsRollback := p.Verb == plan.VerbRollback && p.IsLive() && deploy.EndsRollback(runs, p)
		if endsRollback || deploy.SupersedesUnfinished(runs, p) {
			return true, nil
		}
		return release.CompletesEarlierRequest(v, runs, p)
	})
}
