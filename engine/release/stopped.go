package release

import (
	"cmp"
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
)

// This file finds the unfinished deploy or destroy that a status suggests repeating.

// lastAsked returns the last run in which the user asked to change a stack, or nil. It skips automatic rollbacks, and
// rollbacks that leave the stack with outdated imported values, because the deploy before them is still unfinished.
func lastAsked(v record.View, runs []record.Execution) (*record.Execution, error) {
	for i, r := range slices.Backward(runs) {
		wasAsked := r.Plan != "" || r.Request != nil // A move between stacks has the request of its deploy, but no plan.
		isRollback := r.Of != ""
		if !wasAsked || (isRollback && isAutomatic(&r, runs)) {
			continue
		}
		if !isRollback {
			return &runs[i], nil
		}
		outdated, err := outdatedImports(v, r.Stack)
		if err != nil {
			return nil, err
		}
		if len(outdated) == 0 {
			return &runs[i], nil
		}
	}
	return nil, nil
}

// CompletesEarlierRequest reports whether a plan without changes finishes a deploy or destroy that was left unfinished.
// The plan must then be stored as an empty run. Otherwise status would repeat the old request forever, and a later
// rollback would return to a state before this release.
func CompletesEarlierRequest(v record.View, runs []record.Execution, p *plan.Plan) (bool, error) {
	last, err := lastAsked(v, runs)
	if err != nil {
		return false, err
	}
	if p.DestroysStack() && p.Unchanged() {
		return last != nil && last.Verb == record.VerbDestroy && last.HasStoppedShort(), nil
	}
	if !p.IsComplete() {
		return false, nil
	}
	if completesDeploy(p, last) || isImpossibleRollback(v, last) {
		return true, nil
	}
	return endsPending(v, p, runs)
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

// isImpossibleRollback reports whether a run is a release's rollback that was refused, and that no approval can finish.
// Status asks for a deploy until one is stored, even if the fix changes only other stacks. run may be nil.
func isImpossibleRollback(v record.View, run *record.Execution) bool {
	if run == nil || !run.Refused || !run.Release.IsRollback() {
		return false
	}
	p := optional.Value(plan.Load(v, run.Plan)) // The store keeps only the newest plans.
	return p != nil && p.Any((*plan.Item).IsBlockedForGood)
}

// outdatedImports returns a stack's imports of values that are no longer exported. It skips damaged entries.
func outdatedImports(v record.View, stack record.StackID) (state.Uses, error) {
	uses, err := state.UsesBy(v, stack)
	return lists.Filter(uses, func(u state.Use) bool { return u.IsOutdatedImportFrom(u.Of) }), record.SkipDamaged(err)
}

// StoppedInApp returns a run of the newest request that is unfinished for a stack, or nil. That is the stack's own
// unfinished deploy, or a deploy or destroy of the app that has stopped in another stack since.
func StoppedInApp(v record.View, stack record.StackID, runs []record.Execution, appStacks []string) (newest *record.Execution, _ error) {
	own, err := lastAsked(v, runs)
	if err != nil {
		return nil, err
	}
	own = cmp.Or(own, &record.Execution{})
	if IsOfDeploy(own) {
		unfinished, err := isUnfinished(v, own)
		if err != nil {
			return nil, err
		}
		if unfinished {
			newest = own
		}
	}
	outdated, err := outdatedImports(v, stack)
	if err != nil {
		return nil, err
	}
	for _, name := range appStacks {
		last, err := lastAskedOf(v, record.StackID{Name: name, Scope: stack.Scope})
		if err != nil {
			return nil, err
		}
		if last == nil || last.Of != "" || !IsOfSeveral(last) {
			continue
		}
		isNewerRequest := newest == nil || (!areOfSameCommand(last, newest) && last.Began.After(newest.Began))
		isTogether := own.Verb == record.VerbDeploy && IsOfDeploy(last) && areOfSameCommand(last, own)
		wasLeftBehind := last.Began.After(own.Began) && selects(last, stack)
		concernsStack := isTogether || wasLeftBehind
		if !isNewerRequest || !concernsStack {
			continue
		}
		unfinished, err := isUnfinished(v, last)
		if err != nil {
			return nil, err
		}
		// Older Reclaim versions marked no stack as pending. For their runs, an outdated imported value shows that the
		// deploy stopped between two stacks.
		isOnOldValue := slices.ContainsFunc(outdated, func(u state.Use) bool { return u.Of == last.Stack })
		if unfinished || (wasLeftBehind && IsOfDeploy(last) && isOnOldValue) {
			newest = last
		}
	}
	return newest, nil
}

// lastAskedOf is lastAsked for a stack whose runs are not read yet. It skips damaged runs.
func lastAskedOf(v record.View, stack record.StackID) (*record.Execution, error) {
	runs, err := v.Executions(stack)
	if err := record.SkipDamaged(err); err != nil {
		return nil, err
	}
	return lastAsked(v, runs)
}

// StacksOfApp returns the names of the stacks in a stack's app, as recorded by its last deploy. For a stack that was
// never deployed it uses onlyPlan, which may be nil.
func StacksOfApp(runs []record.Execution, onlyPlan *plan.Plan) []string {
	if deployed := record.LastDeploy(runs); deployed != nil {
		// A rollback runs without the app, so only its target knows the stacks.
		deployed = OriginOf(deployed, runs)
		if deployed.Verb == record.VerbImport { // An import records only the stacks imported with it.
			return deployed.Basis.ImportedWith
		}
		return deployed.Basis.AppStacks
	}
	if onlyPlan != nil {
		return onlyPlan.Basis.AppStacks
	}
	return nil
}
