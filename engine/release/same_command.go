package release

import (
	"reclaim/engine/model/record"
	"reclaim/engine/support/command"
)

// IsOfDeploy reports whether a run, which may be nil, belongs to a deploy command. That includes a move between stacks
// that the deploy made.
func IsOfDeploy(run *record.Execution) bool {
	return run != nil && run.Request != nil && run.Request.Verb == command.Deploy
}

// IsOfSeveral reports whether a run's command covered other stacks too. Only such a command stores its targets.
func IsOfSeveral(run *record.Execution) bool {
	return run.Request != nil && len(run.Request.Targets) > 0
}

// areOfSameCommand reports whether two runs were parts of one command.
func areOfSameCommand(x, y *record.Execution) bool {
	if x.Release == nil || y.Release == nil {
		return wereOfOneProcess(x, y)
	}
	return x.Release.ID == y.Release.ID
}

// selects reports whether the command of a run has selected a stack of its app.
func selects(run *record.Execution, stack record.StackID) bool {
	if run.Release == nil {
		return targetsMatch(run, stack.Name)
	}
	return run.Release.Has(stack)
}

// stackAt resolves a stack path, as used in the flags of a run's command, to the stack's ID.
func stackAt(run *record.Execution, path string) (stack record.StackID, found bool) {
	if run.Release == nil {
		return record.StackID{Name: nameAtPath(path), Scope: run.Stack.Scope}, true
	}
	return run.Release.At(path)
}

// isAutomatic reports whether a rollback was started by the deploy that it undoes.
func isAutomatic(rollback *record.Execution, runs []record.Execution) bool {
	return record.UndoneAutomaticallyBy(rollback, runs) != nil
}
