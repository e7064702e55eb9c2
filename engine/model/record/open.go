package record

import "slices"

// This file finds the work that a stack's own runs have left open. Package release adds what other stacks' runs show.

// IsCleanUp reports whether a run deletes only selected resources, such as orphans.
func (run *Run) IsCleanUp() bool { return run.Verb == VerbDestroy && len(run.Only) > 0 }

// IsRequest reports whether a run belongs to a deploy, a rollback or a destroy, as a move between stacks may. An answer,
// such as a recovery or a clean-up, is no request.
func (run *Run) IsRequest() bool {
	isMoveOfDeploy := run.Verb == VerbMove && run.Request != nil
	return isMoveOfDeploy || (run.appliesPlan() && !run.IsCleanUp())
}

func (run *Run) appliesPlan() bool {
	return run.Verb == VerbDeploy || run.Verb == VerbRollback || run.Verb == VerbDestroy
}

// CoversStack reports whether a run replaces all that earlier runs asked of its stack. Such a run either finishes
// their work, or takes that work over.
func (run *Run) CoversStack() bool {
	isForWholeStack := run.appliesPlan() && len(run.Only) == 0
	return !run.Refused && (isForWholeStack || run.Verb == VerbImport || run.HandsOver())
}

// IsAutomaticRollbackOf reports whether a run is a rollback that a deploy has started itself.
func (run *Run) IsAutomaticRollbackOf(deployed *Run) bool {
	askedForRollback := deployed.Request != nil && deployed.Request.RollsBack()
	if run.Of != deployed.ID || !askedForRollback {
		return false
	}
	if run.Release == nil || deployed.Release == nil { // Early builds of version 0.1 stored none.
		return run.Release == deployed.Release && run.Owner == deployed.Owner
	}
	return run.Release.ID == deployed.Release.ID
}

// UndoneAutomaticallyBy returns the deploy that has started a run as its rollback, or nil. runs are those of its stack.
func UndoneAutomaticallyBy(run *Run, runs []Run) *Run {
	if run.Of == "" {
		return nil
	}
	for i := range slices.Backward(runs) {
		if run.IsAutomaticRollbackOf(&runs[i]) {
			return &runs[i]
		}
	}
	return nil
}

// RecentRuns returns a stack's runs from its fifth newest successful deploy on. Any work from before that deploy is
// given up, because a team that has moved on must not be reminded of it, and the store may no longer have its templates.
func RecentRuns(runs []Run) []Run {
	deploys := 0
	for i := range slices.Backward(runs) {
		if runs[i].IsSuccessfulDeploy() {
			deploys++
		}
		if deploys == KeptDeploys {
			return runs[i:]
		}
	}
	return runs
}

// OpenRuns returns the runs that have stopped short, and whose work no later run of the stack has ended or taken over,
// the newest first. An automatic rollback belongs to its deploy, so it is never returned and ends nothing.
func OpenRuns(runs []Run) (open []*Run) {
	runs = RecentRuns(runs)
	var later laterRuns
	for i := range slices.Backward(runs) {
		run := &runs[i]
		if UndoneAutomaticallyBy(run, runs[:i]) != nil {
			continue
		}
		if run.HasStoppedShort() && !later.end(run) {
			open = append(open, run)
		}
		if run.CoversStack() {
			break
		}
		later.add(run)
	}
	return open
}

// laterRuns sums up the runs that follow a run, none of which covers the stack.
type laterRuns struct {
	exist      bool
	hasRequest bool       // even a refused one
	hasChange  bool       // a plan has run, even that of a clean-up
	hasDeploy  bool       // a deploy has run
	finished   [][]string // the resources of each successful request
}

func (l *laterRuns) add(run *Run) {
	hasRun := run.appliesPlan() && !run.Refused
	l.exist = true
	l.hasRequest = l.hasRequest || run.IsRequest()
	l.hasChange = l.hasChange || hasRun
	l.hasDeploy = l.hasDeploy || (hasRun && run.Verb == VerbDeploy)
	owesNoChange := !run.HasStoppedShort() || run.LeftOnlyCleanUp()
	if hasRun && run.IsRequest() && owesNoChange {
		l.finished = append(l.finished, run.Only)
	}
}

// end reports whether the later runs end the work of a run that has stopped short.
func (l *laterRuns) end(run *Run) bool {
	removes := run.Verb == VerbDestroy || run.Verb == VerbRollback
	includesRun := func(only []string) bool {
		return !slices.ContainsFunc(run.Only, func(id string) bool { return !slices.Contains(only, id) })
	}
	switch {
	case run.IsCleanUp(): // It needs a recovery at most, because its resources are still listed as orphans.
		return l.exist
	case !run.IsRequest():
		return true
	case run.Refused:
		return l.hasRequest
	case run.LeftOnlyCleanUp():
		return l.hasChange
	case removes && l.hasDeploy:
		return true
	}
	return len(run.Only) > 0 && slices.ContainsFunc(l.finished, includesRun)
}
