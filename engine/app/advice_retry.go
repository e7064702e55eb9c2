package app

import (
	"cmp"
	"slices"
	"strings"

	"reclaim/engine/deploy"
	"reclaim/engine/model/names"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
)

// The request of a deploy that has stopped, as a status repeats it.

// lastAsked returns the last run that was asked to change a stack, or nil. An automatic rollback does not count, and neither does one that
// leaves the stack behind its exporters, since the deploy is still to be finished.
func lastAsked(v record.View, runs []record.Execution) *record.Execution {
	for i, r := range slices.Backward(runs) {
		wasAsked := r.Plan != "" || r.Request != nil // A move between stacks has the request of its deploy, but no plan.
		leavesDeployOpen := r.Of != "" && (isAutomatic(&r, runs) || hasOutdatedImport(v, r.Stack))
		if wasAsked && !leavesDeployOpen {
			return &runs[i]
		}
	}
	return nil
}

// completesEarlierDeploy reports whether a deploy without changes follows one that has stopped or was of a part. It must be recorded
// then, or a status would repeat the old request for good, and a later rollback would go back past this release.
func completesEarlierDeploy(v record.View, p *plan.Plan) bool {
	if !p.IsComplete() {
		return false
	}
	runs, _ := v.Executions(p.Stack) // "state check" reports what cannot be read
	last := lastAsked(v, runs)
	if !isOfDeploy(last) {
		return false
	}
	getsNoFurther := last.Complete() && !p.Unchanged() // The same clean-up is left.
	return !getsNoFurther && (hasStoppedShort(last) || len(last.Only) > 0)
}

// isAutomatic reports whether a rollback was started by the deploy that it undoes.
func isAutomatic(rollback *record.Execution, runs []record.Execution) bool {
	return slices.ContainsFunc(runs, func(r record.Execution) bool {
		isUndoneByOwnProcess := r.ID == rollback.Of && r.Owner == rollback.Owner
		askedForRollback := r.Request != nil && r.Request.RollsBack()
		return isUndoneByOwnProcess && askedForRollback
	})
}

func hasOutdatedImport(v record.View, stack record.StackID) bool {
	uses, _ := state.UsesBy(v, stack) // "state check" reports what cannot be read
	return slices.ContainsFunc(uses, func(u state.Use) bool { return u.IsOutdatedImportFrom(u.Of) })
}

// retryOf returns what a run of a stopped deploy was asked for. It is nil if that takes a plan which is gone.
func (a *App) retryOf(v record.View, last *record.Execution) *command.Invocation {
	inv := a.invocationOfRun(v, last)
	if inv.Verb == "" {
		return nil
	}
	inv.NoRefresh = false
	if last.Complete() { // Its clean-up may wait for weeks, and the flag would hide the renames of later releases.
		inv.Moves = lists.Filter(inv.Moves, func(value string) bool { return value != plan.MoveNone })
	}
	hasStoredParameters := !last.Refused && !inv.RollsBack()
	if isOfSeveral(last) {
		inv.Parameters = withNewerParameters(v, last, inv.Parameters)
	} else if hasStoredParameters {
		inv.Reset = nil
	}
	return &inv
}

func isStoppedDeploy(run *record.Execution) bool {
	return isOfDeploy(run) && hasStoppedShort(run)
}

func hasStoppedShort(run *record.Execution) bool {
	return run.Ended.IsZero() || run.Exit != deploy.ExitDone
}

func isOfDeploy(run *record.Execution) bool {
	return run != nil && run.Request != nil && run.Request.Verb == command.Deploy
}

func isOfSeveral(run *record.Execution) bool {
	return run.Request != nil && len(run.Request.Targets) > 0
}

// stoppedInApp returns a run of the newest request that is unfinished for a stack, or nil. That is its own stopped deploy, or a deploy
// or destroy of the app that has stopped in another stack since.
func stoppedInApp(v record.View, stack record.StackID, runs []record.Execution, appStacks []string) (newest *record.Execution) {
	own := cmp.Or(lastAsked(v, runs), &record.Execution{})
	if isStoppedDeploy(own) {
		newest = own
	}
	uses, _ := state.UsesBy(v, stack) // "state check" reports what cannot be read
	for _, name := range appStacks {
		theirs, _ := v.Executions(record.StackID{Name: name, Scope: stack.Scope}) // "state check" reports what cannot be read
		last := lastAsked(v, theirs)
		if last == nil || last.Of != "" || !isOfSeveral(last) {
			continue
		}
		isNewerRequest := newest == nil || (last.Owner != newest.Owner && last.Began.After(newest.Began))
		if !isNewerRequest {
			continue
		}
		isTogether := own.Verb == record.VerbDeploy && isOfDeploy(last) && last.Owner == own.Owner
		wasLeftBehind := last.Began.After(own.Began) && mayName(last, stack.Name)
		if hasStoppedShort(last) && (isTogether || wasLeftBehind) {
			newest = last
		}
		// A kill between two stacks leaves no run unfinished, but it does leave an importer on an old value.
		isOutdated := func(u state.Use) bool { return u.IsOutdatedImportFrom(last.Stack) }
		if wasLeftBehind && isOfDeploy(last) && slices.ContainsFunc(uses, isOutdated) {
			newest = last
		}
	}
	return newest
}

// stacksOfItsApp goes by a stack's last deploy, or by its plan if it has had none.
func stacksOfItsApp(runs []record.Execution, onlyPlan *plan.Plan) []string {
	if deployed := record.LastDeploy(runs); deployed != nil {
		if deployed.Verb == record.VerbImport { // It knows only the stacks that came with it.
			return deployed.Basis.ImportedWith
		}
		return deployed.Basis.AppStacks
	}
	if onlyPlan != nil {
		return onlyPlan.Basis.AppStacks
	}
	return nil
}

// withNewerParameters gives the stacks that were deployed since a stopped run the values of those deploys, so that a hotfix stays.
func withNewerParameters(v record.View, stopped *record.Execution, values []string) []string {
	var paths []string
	for _, value := range values {
		path, _, _ := strings.Cut(value, ":")
		paths = append(paths, path)
	}
	for _, path := range lists.Unique(paths) {
		stack := record.StackID{Name: nameAtPath(path), Scope: stopped.Stack.Scope}
		runs, _ := v.Executions(stack) // "state check" reports what cannot be read
		last := record.LastDeploy(runs)
		if last != nil && last.Of != "" { // A rollback brings no values of its own.
			last = originOf(last, runs)
		}
		if last == nil || last.Owner == stopped.Owner || !last.Began.After(stopped.Began) {
			continue
		}
		for _, newer := range givenAtDeploy(v, stack) {
			newer = plan.Qualified(path, newer)
			values = append(lists.Filter(values, func(value string) bool { return nameOf(value) != nameOf(newer) }), newer)
		}
	}
	return values
}

// nameAtPath is the name that the CDK gives a stack unless the app chooses another.
func nameAtPath(path string) string { return strings.ReplaceAll(path, "/", "-") }

// mayName reports whether the targets of an app's deploy are the whole app, or fit a stack. An app may have other stages too.
func mayName(run *record.Execution, stack string) bool {
	targets := run.Request.Targets
	namesWholeApp := len(targets) == 1 && targets[0] != run.Stack.Name
	fits := func(path string) bool { return names.Glob(nameAtPath(path))(stack) }
	return namesWholeApp || slices.ContainsFunc(targets, fits)
}
