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

// This file answers two questions about unfinished ("open") work; see open.go.
//
// Which command should status suggest repeating (StoppedInApp)? If a deploy of db and web failed in db, the status of
// web suggests that deploy, although web has no failed run.
//
// Must a plan without changes be stored as a run (CompletesEarlierRequest)? If web's deploy failed and the user has
// reverted the edit, the next deploy may have nothing to do. Unless that command has already run another stack, only an
// empty run of web shows that the failure is over.

// lastAsked returns the last run in which the user asked to change a stack, or nil. It skips automatic rollbacks, and
// rollbacks that leave the stack with outdated imported values, because the deploy before them is still unfinished.
func lastAsked(v record.View, runs []record.Run) (*record.Run, error) {
	for i, r := range slices.Backward(runs) {
		isRollback := r.Of != ""
		if !r.IsRequest() || isAutomatic(&r, runs[:i]) {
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

// CompletesEarlierRequest reports whether a plan without changes ends open work. The plan must then be stored as an
// empty run. Otherwise status would repeat the old request forever, and a later rollback would return to a state before
// this release.
func CompletesEarlierRequest(v record.View, runs []record.Run, p *plan.Plan) (bool, error) {
	if p.DestroysStack() && p.Unchanged() { // Only a run marks the stack as destroyed.
		return slices.ContainsFunc(record.OpenRuns(runs), isDestroy), nil
	}
	if !p.IsComplete() {
		return false, nil
	}
	last, err := lastAsked(v, runs)
	if err != nil {
		return false, err
	}
	wasLimited := IsOfDeploy(last) && len(last.Only) > 0
	if wasLimited || isImpossibleRollback(v, last) {
		return true, nil
	}
	work, err := ReadOpenWork(v, p.Stack, p.Basis.AppStacks)
	if err != nil {
		return false, err
	}
	isEnded := func(open *record.Run) bool {
		isRefusedRollback := open.Refused && open.Verb == record.VerbRollback
		getsNoFurther := open.Complete() && !p.Unchanged() // The same clean-up is left.
		return !isRefusedRollback && !getsNoFurther
	}
	if slices.ContainsFunc(work.RunsOf(p.Stack), isEnded) || work.AwaitedBy(p.Stack) != nil {
		return true, nil
	}
	return work.awaitsRemovedStack(p), nil
}

func isDestroy(run *record.Run) bool { return run.Verb == record.VerbDestroy && run.IsRequest() }

// awaitsRemovedStack reports whether a command of a plan's stack has a waiting stack that the app no longer has.
func (w *OpenWork) awaitsRemovedStack(p *plan.Plan) bool {
	app := p.Basis.AppStacks
	isRemoved := func(stack record.StackID) bool { return len(app) > 0 && !slices.Contains(app, stack.Name) }
	return slices.ContainsFunc(w.requests, func(r *request) bool {
		return slices.ContainsFunc(r.waiting, isRemoved) && r.runs[0].Release.Has(p.Stack)
	})
}

// isImpossibleRollback reports whether a run is a release's rollback that was refused, and that no approval can finish.
// Status asks for a deploy until one is stored, even if the fix changes only other stacks. run may be nil.
func isImpossibleRollback(v record.View, run *record.Run) bool {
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

// StoppedInApp returns a run of the newest deploy or destroy to repeat for a stack, or nil. That is the stack's own open
// deploy, a command that the stack waits for, or a command that is open in another stack and was the last to select this one.
func (w *OpenWork) StoppedInApp(v record.View, stack record.StackID) (*record.Run, error) {
	own, err := lastAsked(v, w.runs[stack])
	if err != nil {
		return nil, err
	}
	own = cmp.Or(own, &record.Run{})
	outdated, err := outdatedImports(v, stack)
	if err != nil {
		return nil, err
	}
	var newest *record.Run
	consider := func(run *record.Run) {
		if newest == nil || (!areOfSameCommand(run, newest) && run.Began.After(newest.Began)) {
			newest = run
		}
	}
	if open := cmp.Or(lists.Filter(w.open[stack], (*record.Run).IsRequest)...); IsOfDeploy(open) {
		consider(open)
	}
	lacksValues := own.HasStoppedShort() && len(outdated) > 0 // Its rollback has not restored the imported values.
	if IsOfDeploy(own) && (lacksValues || len(w.WaitingFor(own)) > 0) {
		consider(own)
	}
	wasLeftBehind := func(run *record.Run) bool { return run.Began.After(own.Began) && selects(run, stack) }
	for _, r := range w.requests {
		run := w.leadingRun(r)
		isOpen := len(r.waiting) > 0 || w.IsOpen(run)
		if !isOpen || run.Of != "" || !IsOfSeveral(run) {
			continue
		}
		isTogether := own.Verb == record.VerbDeploy && IsOfDeploy(run) && areOfSameCommand(run, own)
		if isTogether || wasLeftBehind(run) || slices.Contains(r.waiting, stack) {
			consider(run)
		}
	}
	// Older Reclaim versions marked no stack as pending. For their runs, an outdated imported value shows that the
	// deploy stopped between two stacks.
	for _, use := range outdated {
		last, err := lastAsked(v, w.runs[use.Of])
		if err != nil {
			return nil, err
		}
		if IsOfDeploy(last) && IsOfSeveral(last) && wasLeftBehind(last) {
			consider(last)
		}
	}
	return newest, nil
}

// StacksOfApp returns the names of the stacks in a stack's app, as recorded by its last deploy. For a stack that was
// never deployed it uses onlyPlan, which may be nil.
func StacksOfApp(runs []record.Run, onlyPlan *plan.Plan) []string {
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
