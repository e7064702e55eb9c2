package release

import (
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
)

// byCommand sorts runs by their start, and groups them by their command. The command that began first comes first.
func byCommand(runs []*record.Run) [][]*record.Run {
	slices.SortStableFunc(runs, func(x, y *record.Run) int { return x.Began.Compare(y.Began) })
	return lists.GroupBy(runs, (*record.Run).CommandID)
}

// IsOfDeploy reports whether a run, which may be nil, belongs to a deploy command. That includes a move between stacks
// that the deploy made.
func IsOfDeploy(run *record.Run) bool {
	return run != nil && run.Request != nil && run.Request.Verb == command.Deploy
}

// IsOfSeveral reports whether a run's command covered other stacks too. Only such a command stores its targets.
func IsOfSeveral(run *record.Run) bool {
	return run.Request != nil && len(run.Request.Targets) > 0
}

// areOfSameCommand reports whether two runs were parts of one command. Unlike a comparison of CommandID, it also guesses
// the command of runs that have no record.Command.
func areOfSameCommand(x, y *record.Run) bool {
	if x.Release == nil || y.Release == nil {
		return wereOfOneProcess(x, y)
	}
	return x.Release.ID == y.Release.ID
}

// selects reports whether the command of a run has selected a stack of its app.
func selects(run *record.Run, stack record.StackID) bool {
	if run.Release == nil {
		return targetsMatch(run, stack.Name)
	}
	return run.Release.Has(stack)
}

// stackAt resolves a stack path, as used in the flags of a run's command, to the stack's ID.
func stackAt(run *record.Run, path string) (stack record.StackID, found bool) {
	if run.Release == nil {
		return record.StackID{Name: nameAtPath(path), Scope: run.Stack.Scope}, true
	}
	return run.Release.At(path)
}

// isAutomatic reports whether a rollback was started by the deploy that it undoes.
func isAutomatic(rollback *record.Run, runs []record.Run) bool {
	return record.UndoneAutomaticallyBy(rollback, runs) != nil
}
