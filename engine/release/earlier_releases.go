package release

import (
	"slices"
	"strings"

	"reclaim/engine/model/names"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/optional"
)

// Early builds of version 0.1 stored a run's request, but not its record.Release. This file has heuristics that apply
// only to those runs.

// wereOfOneProcess reports whether the same process made two runs that have no record.Release. They then belong to one
// command, unless a terminal UI session deployed several releases.
func wereOfOneProcess(x, y *record.Execution) bool {
	return x.Release == nil && y.Release == nil && x.Owner == y.Owner
}

// isSincePlanOf reports whether other began after run's plan was made, which separates run's release from earlier
// releases of the same UI session. It returns false if the store no longer has that plan.
func isSincePlanOf(v record.View, run, other *record.Execution) bool {
	p := optional.Value(plan.Load(v, run.Plan))
	return p != nil && !other.Began.Before(p.MadeAt)
}

// addAttemptWithoutRelease adds a deploy that has no record.Release to the log, as a command of one stack.
func (l *deployLog) addAttemptWithoutRelease(deployed *record.Execution) *attempt {
	stacks := []record.StackID{deployed.Stack}
	a := l.addAttempt(stacks)
	a.pending = stacks
	a.runs = []*record.Execution{deployed}
	l.attemptOf[deployed.ID] = a
	return a
}

// nameAtPath is the name that the CDK gives a stack unless the app chooses another.
func nameAtPath(path string) string { return strings.ReplaceAll(path, "/", "-") }

// targetsMatch reports whether a deploy's targets select the whole app or match the named stack. A deploy may select only
// some of an app's stages.
func targetsMatch(run *record.Execution, stack string) bool {
	targets := run.Request.Targets
	namesWholeApp := len(targets) == 1 && targets[0] != run.Stack.Name
	fits := func(path string) bool { return names.Glob(nameAtPath(path))(stack) }
	return namesWholeApp || slices.ContainsFunc(targets, fits)
}

// wentLiveWithoutHolds reports whether a version up to 0.7 has deployed the user's files. Those versions held nothing
// after a rollback, so the team has either reverted the release or brought it back. Only later ones store Unapplied.
func wentLiveWithoutHolds(deployed *record.Execution) bool {
	return deployed.Unapplied == nil && !deployed.Ended.IsZero() && deployed.Basis.AsOf == "" && deployed.WentLive()
}
