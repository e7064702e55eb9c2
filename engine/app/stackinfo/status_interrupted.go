package stackinfo

import (
	"cmp"
	"context"
	"slices"

	"reclaim/engine/app/workspace"
	"reclaim/engine/deploy"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/release"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
)

// This file finds the run that is live in a stack, and the interrupted release that still needs the user.

// addLive sets s.Live.
func (s *Status) addLive(runs []record.Run) {
	at := liveBefore(runs, len(runs))
	if at < 0 {
		return
	}
	s.Live = &runs[at]
}

// liveBefore returns the index of the run that was live before runs[at], or -1. It skips a rollback that was cut off,
// which is the next rollback's target but may have restored nothing.
func liveBefore(runs []record.Run, at int) int {
	at = record.LastWhole(runs, at)
	for at >= 0 && IsCutOffEarly(runs[at]) {
		at = record.LastWhole(runs, at)
	}
	return at
}

// IsCutOffEarly reports whether a run was cut off before it went live.
func IsCutOffEarly(run record.Run) bool { return run.IsCutOff() && !run.WentLive() }

// hasFailedOrUnknownResult reports whether a run of a plan has ended with an error, or with a change that got no result.
// The exit code alone does not tell, because "blocked" outranks "failed".
func hasFailedOrUnknownResult(run record.Run) bool {
	hasSuchItem := run.HasFailedItem()
	return run.Plan != "" && (run.Exit == deploy.ExitError || hasSuchItem)
}

// mayHaveChangedStack reports whether a run has applied some of a plan, other than the removal of orphans.
func mayHaveChangedStack(run record.Run) bool {
	return run.Plan != "" && !run.Refused && !run.IsCleanUp()
}

// needsRecoveryScreen reports whether an open run has failed or was cut off. A run that was only blocked has not.
func (s *Status) needsRecoveryScreen(run *record.Run) bool {
	wasCancelled := run.Plan != "" && run.Exit == deploy.ExitBlocked && deploy.WasCancelled(run)
	leftUncertain := run.Plan != "" && run.Exit == deploy.ExitUncertain && !run.Refused && len(s.Uncertain) > 0
	return run.IsCutOff() || hasFailedOrUnknownResult(*run) || wasCancelled || leftUncertain
}

// addInterrupted sets s.Interrupted and the fields that describe it. stopped is a run of the command to repeat, or nil.
func (si *Reader) addInterrupted(v record.View, s *Status, work *release.OpenWork, stopped *record.Run) error {
	firstInterrupted := func(open []*record.Run) *record.Run {
		return cmp.Or(lists.Filter(open, func(run *record.Run) bool {
			return s.needsRecoveryScreen(run) || work.WasRolledBackAutomatically(run)
		})...)
	}
	own := firstInterrupted(s.Open)
	awaited := work.AwaitedBy(s.ID)
	known := cmp.Or(own, awaited, stopped)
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
	open := work.RunsWith(known)
	waiting := work.WaitingFor(known)
	s.Interrupted = cmp.Or(own, firstInterrupted(open))
	s.OnlyWaits = len(waiting) > 0 && !slices.ContainsFunc(open, func(run *record.Run) bool {
		return !run.LeftOnlyCleanUp() || s.needsRecoveryScreen(run)
	})
	if s.Interrupted == nil && (known == awaited || s.OnlyWaits) {
		s.Interrupted = work.LeadingRun(known)
	}
	if s.Interrupted == nil {
		return nil
	}
	if s.Interrupted.Verb == record.VerbDeploy {
		span := optional.Value(release.SpanOf(v, s.Interrupted))
		s.Attempt = span.Attempt
		s.hasEarlierAttempt = slices.ContainsFunc(span.Stacks, func(st release.StackSpan) bool { return st.Stack == s.ID && st.From < st.To })
	}
	s.NotReached = slices.Contains(waiting, s.ID)
	at := slices.IndexFunc(members, func(m member) bool { return m.Stack == s.ID })
	if at >= 0 && s.IsOpen(members[at].run) {
		s.AutomaticRollback, err = members[at].readRollback(v)
	}
	return err
}

// RunWithOpenSteps returns the run whose steps say what is unfinished in the stack, or nil. An automatic rollback makes
// the steps of its deploy outdated.
func (s *Status) RunWithOpenSteps() *record.Run {
	switch {
	case s.AutomaticRollback == nil:
		return s.Interrupted
	case s.AutomaticRollback.HasRestoredStack():
		return nil
	}
	return s.AutomaticRollback.Run
}

// IsSameCommand reports whether two runs belong to one command. Either may be nil.
func IsSameCommand(a, b *record.Run) bool {
	return a != nil && b != nil && a.CommandID() == b.CommandID()
}

// member is one stack of a release, with its history.
type member struct {
	record.Member
	runs     []record.Run
	run      *record.Run     // its run in the release, or nil
	at       int             // the index of run in runs
	rollback *record.Run     // the automatic rollback of run, or nil
	lock     *workspace.Lock // nil unless run or rollback still has the lock
}

func (m member) isRunning() bool { return m.lock != nil && m.lock.Alive == resource.Yes }

// membersOf returns the stacks of a run's release. An automatic rollback shares the release of its deploy, so only runs
// with the same verb count. Damaged runs and locks are skipped.
func (si *Reader) membersOf(v record.View, of *record.Run) ([]member, error) {
	members := []member{{Member: record.Member{Path: of.Stack.Name, Stack: of.Stack}}}
	if of.Release != nil && len(of.Release.Stacks) == 1 {
		members[0].Assignment = of.Release.Stacks[0].Assignment
	}
	if of.Release != nil && len(of.Release.Stacks) > 1 {
		members = lists.Map(of.Release.Stacks, func(m record.Member) member { return member{Member: m} })
	}
	for i := range members {
		m := &members[i]
		runs, runErr := v.Runs(m.Stack)
		lock, lockErr := si.LockOf(v, m.Stack)
		if err := cmp.Or(record.SkipDamaged(runErr), record.SkipDamaged(lockErr)); err != nil {
			return nil, err
		}
		m.runs = runs
		for at := range runs {
			if run := &runs[at]; run.Verb == of.Verb && IsSameCommand(run, of) {
				m.run = run
				m.at = at
				m.rollback = nil
			} else if m.run != nil && run.IsAutomaticRollbackOf(m.run) {
				m.rollback = run
			}
		}
		if m.run != nil && lock != nil && lock.RunID == cmp.Or(m.rollback, m.run).ID {
			m.lock = lock
		}
	}
	return members, nil
}

// CompletesEarlierRequest reports whether a plan without changes must run, so that open work
// ends, or a rollback is stored or superseded.
func (si *Reader) CompletesEarlierRequest(ctx context.Context, p *plan.Plan) (bool, error) {
	if p.HasChanges() {
		return false, nil
	}
	return si.Read(ctx, func(v record.View) (bool, error) {
		runs, err := v.Runs(p.Stack)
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
