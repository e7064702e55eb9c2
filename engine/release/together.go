package release

import (
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/support/command"
)

// IsOfDeploy reports whether a run, which may be nil, was asked for by a deploy. That may be one of its moves.
func IsOfDeploy(run *record.Execution) bool {
	return run != nil && run.Request != nil && run.Request.Verb == command.Deploy
}

// IsOfSeveral reports whether a run's request concerns other stacks too, and so names its own source.
func IsOfSeveral(run *record.Execution) bool {
	return run.Request != nil && len(run.Request.Targets) > 0
}

// areTogether reports whether two runs were parts of one command.
func areTogether(x, y *record.Execution) bool {
	if x.Release == nil || y.Release == nil {
		return wereOfOneProcess(x, y)
	}
	return x.Release.ID == y.Release.ID
}

// selects reports whether the command of a run has selected a stack of its app.
func selects(run *record.Execution, stack record.StackID) bool {
	if run.Release == nil {
		return targetsFit(run, stack.Name)
	}
	return run.Release.Has(stack)
}

// stackAt returns the stack that the flags of a run's command name by a path.
func stackAt(run *record.Execution, path string) (stack record.StackID, found bool) {
	if run.Release == nil {
		return record.StackID{Name: nameAtPath(path), Scope: run.Stack.Scope}, true
	}
	return run.Release.At(path)
}

// isAutomatic reports whether a rollback was started by the deploy that it undoes.
func isAutomatic(rollback *record.Execution, runs []record.Execution) bool {
	return slices.ContainsFunc(runs, func(r record.Execution) bool {
		askedForRollback := r.Request != nil && r.Request.RollsBack()
		return r.ID == rollback.Of && askedForRollback && areTogether(&r, rollback)
	})
}

// earlierTries returns the stopped deploys of the same templates and parameters that came right before a run, the latest first.
// They may have been rolled back in this stack, but not in the others, where the repeated deploy then had nothing to do.
func earlierTries(runs []record.Execution, run *record.Execution) (tries []record.Execution) {
	for _, e := range slices.Backward(runs) {
		if e.Verb != record.VerbDeploy || !e.Began.Before(run.Began) {
			continue
		}
		isTry := isStoppedDeploy(&e) && e.Basis.Source == run.Basis.Source && slices.Equal(e.Request.Parameters, run.Request.Parameters)
		if !isTry {
			break
		}
		tries = append(tries, e)
	}
	return tries
}
