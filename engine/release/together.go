package release

import (
	"slices"
	"strings"

	"reclaim/engine/model/names"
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

// isAutomatic reports whether a rollback was started by the deploy that it undoes.
func isAutomatic(rollback *record.Execution, runs []record.Execution) bool {
	return slices.ContainsFunc(runs, func(r record.Execution) bool {
		isUndoneByOwnProcess := r.ID == rollback.Of && r.Owner == rollback.Owner
		askedForRollback := r.Request != nil && r.Request.RollsBack()
		return isUndoneByOwnProcess && askedForRollback
	})
}

// mayName reports whether the targets of an app's deploy are the whole app, or fit a stack. An app may have other stages too.
func mayName(run *record.Execution, stack string) bool {
	targets := run.Request.Targets
	namesWholeApp := len(targets) == 1 && targets[0] != run.Stack.Name
	fits := func(path string) bool { return names.Glob(nameAtPath(path))(stack) }
	return namesWholeApp || slices.ContainsFunc(targets, fits)
}

// nameAtPath is the name that the CDK gives a stack unless the app chooses another.
func nameAtPath(path string) string { return strings.ReplaceAll(path, "/", "-") }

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
