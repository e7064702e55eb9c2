package release

import (
	"cmp"
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/support/optional"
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

// CompletesEarlierRequest reports whether a plan without changes finishes a deploy or destroy that was left unfinished. The plan must
// then be stored as an empty run. Otherwise status would repeat the old request forever, and a later rollback would go back past
// this release.
func CompletesEarlierRequest(v record.View, runs []record.Execution, p *plan.Plan) (bool, error) {
	last := lastAsked(v, runs)
	if p.DestroysStack() && p.Unchanged() {
		return last != nil && last.Verb == record.VerbDestroy && last.HasStoppedShort(), nil
	}
	return p.IsComplete() && (completesDeploy(p, last) || endsPending(v, p, runs)), nil
}

// completesDeploy reports whether a complete plan follows a deploy that has stopped, or was limited to some resources.
// last may be nil.
func completesDeploy(p *plan.Plan, last *record.Execution) bool {
	if !IsOfDeploy(last) {
		return false
	}
	getsNoFurther := last.Complete() && !p.Unchanged() // The same clean-up is left.
	return !getsNoFurther && (last.HasStoppedShort() || len(last.Only) > 0)
}

func hasOutdatedImport(v record.View, stack record.StackID) bool {
	uses := optional.Value(state.UsesBy(v, stack))
	return slices.ContainsFunc(uses, func(u state.Use) bool { return u.IsOutdatedImportFrom(u.Of) })
}

func isStoppedDeploy(run *record.Execution) bool {
	return IsOfDeploy(run) && run.HasStoppedShort()
}

// StoppedInApp returns a run of the newest request that is unfinished for a stack, or nil. That is its own stopped deploy, or a deploy
// or destroy of the app that has stopped in another stack since.
func StoppedInApp(v record.View, stack record.StackID, runs []record.Execution, appStacks []string) (newest *record.Execution) {
	own := cmp.Or(lastAsked(v, runs), &record.Execution{})
	if IsOfDeploy(own) && isUnfinished(v, own) {
		newest = own
	}
	uses := optional.Value(state.UsesBy(v, stack))
	for _, name := range appStacks {
		theirs := optional.Value(v.Executions(record.StackID{Name: name, Scope: stack.Scope}))
		last := lastAsked(v, theirs)
		if last == nil || last.Of != "" || !IsOfSeveral(last) {
			continue
		}
		isNewerRequest := newest == nil || (!areTogether(last, newest) && last.Began.After(newest.Began))
		if !isNewerRequest {
			continue
		}
		isTogether := own.Verb == record.VerbDeploy && IsOfDeploy(last) && areTogether(last, own)
		wasLeftBehind := last.Began.After(own.Began) && selects(last, stack)
		if (isTogether || wasLeftBehind) && isUnfinished(v, last) {
			newest = last
		}
		// The runs of earlier versions mark no stack as pending. There, an importer on an old value shows a stop between two stacks.
		isOutdated := func(u state.Use) bool { return u.IsOutdatedImportFrom(last.Stack) }
		if wasLeftBehind && IsOfDeploy(last) && slices.ContainsFunc(uses, isOutdated) {
			newest = last
		}
	}
	return newest
}

// StacksOfApp goes by a stack's last deploy, or by its plan if it has had none.
func StacksOfApp(runs []record.Execution, onlyPlan *plan.Plan) []string {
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
