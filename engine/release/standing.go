package release

import (
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
)

// What is left of a failed release once one of its stacks has rolled back.

// LeftInFailed returns the run by which a stack still has a failed release that another stack has rolled back.
// It is "" if there is none.
func LeftInFailed(v record.View, stack record.StackID, runs []record.Execution) string {
	runs = withoutRolledBack(runs)
	if len(runs) == 0 {
		return ""
	}
	last := &runs[len(runs)-1]
	if last.Verb != record.VerbDeploy || !IsOfSeveral(last) {
		return ""
	}
	for _, rollback := range lastRollbacksInApp(v, last) {
		for _, run := range StillStanding(v, rollback) {
			if run.Stack == stack {
				return run.ID
			}
		}
	}
	return ""
}

// StillStanding returns the deploys that ran together with those which a rollback undoes, and are still in effect in their stacks.
// The oldest comes first. There are none unless that release has failed somewhere.
func StillStanding(v record.View, rollback *plan.Plan) (standing []record.Execution) {
	undone := undoneBy(v, rollback)
	if undone == nil {
		return nil
	}
	isUndone := func(e record.Execution) bool { return undone.have(v, e) }
	// A stack that has failed twice goes back past both releases, so the others must go as far.
	for _, other := range lastRollbacksInApp(v, &undone[0]) {
		theirs := undoneBy(v, other)
		if slices.ContainsFunc(theirs, isUndone) {
			undone = append(undone, theirs...)
		}
	}
	hasFailed := false
	for _, name := range undone[0].Basis.AppStacks {
		runs := optional.Value(v.Executions(record.StackID{Name: name, Scope: rollback.Stack.Scope}))
		released := lists.Filter(runs, isUndone)
		hasFailed = hasFailed || len(lists.Where(released, isStoppedDeploy)) > 0
		runs = withoutRolledBack(runs)
		began := firstStanding(runs, isUndone)
		if began < 0 || !isUndone(runs[len(runs)-1]) {
			continue
		}
		hasEarlierRelease := record.CompleteBefore(runs, began) >= 0
		if hasEarlierRelease || isAllCreatedBy(v, &runs[began]) {
			standing = append(standing, runs[began])
		}
	}
	if !hasFailed {
		return nil
	}
	slices.SortFunc(standing, func(x, y record.Execution) int { return x.Began.Compare(y.Began) })
	return standing
}

// tries are one or more commands that have deployed an app, each as the run of one of its stacks.
type tries []record.Execution

// have reports whether a run of any stack is a deploy of one of those commands.
func (t tries) have(v record.View, e record.Execution) bool {
	return e.Verb == record.VerbDeploy && slices.ContainsFunc(t, func(try record.Execution) bool {
		return areTogether(&try, &e) && (try.Release != nil || isSincePlanOf(v, &try, &e))
	})
}

// undoneBy returns the deploys of an app that a rollback undoes, with their earlier tries.
func undoneBy(v record.View, rollback *plan.Plan) tries {
	own := optional.Value(v.Executions(rollback.Stack))
	undone := lists.Filter(own, func(e record.Execution) bool { return IsOfSeveral(&e) && IsUndoneBy(rollback, e) })
	if len(undone) == 0 {
		return nil
	}
	hadSameFlags := func(try record.Execution) bool { // Those of the other stacks count too.
		return try.Request != nil && slices.Equal(try.Request.Parameters, undone[0].Request.Parameters)
	}
	return append(undone, lists.Filter(earlierTries(own, &undone[0]), hadSameFlags)...)
}

// IsUndoneBy reports whether the plan of a rollback takes a run back.
func IsUndoneBy(rollback *plan.Plan, run record.Execution) bool {
	return run.ID == rollback.RolledBackRun || slices.Contains(rollback.Undone, run.ID)
}

// lastRollbacksInApp returns the plans of the rollbacks that are the last runs of their stacks, in the app of a deploy.
func lastRollbacksInApp(v record.View, deployed *record.Execution) (rollbacks []*plan.Plan) {
	for _, name := range deployed.Basis.AppStacks {
		runs := optional.Value(v.Executions(record.StackID{Name: name, Scope: deployed.Stack.Scope}))
		if len(runs) == 0 || runs[len(runs)-1].Of == "" {
			continue
		}
		if p := optional.Value(plan.Load(v, runs[len(runs)-1].Plan)); p != nil { // the store keeps only the newest plans
			rollbacks = append(rollbacks, p)
		}
	}
	return rollbacks
}

// withoutRolledBack cuts a stack's runs off after the deploy to which its last run has rolled back, if it has.
func withoutRolledBack(runs []record.Execution) []record.Execution {
	if len(runs) == 0 || runs[len(runs)-1].Of == "" {
		return runs
	}
	origin := OriginOf(&runs[len(runs)-1], runs)
	return runs[:slices.IndexFunc(runs, func(e record.Execution) bool { return e.ID == origin.ID })+1]
}

// isAllCreatedBy reports whether a run has created all that its stack has, so that its rollback leaves nothing half. A resource that
// was moved in or taken over would stay, and may need the others.
func isAllCreatedBy(v record.View, run *record.Execution) bool {
	records := optional.Value(record.UsableRecords(v, run.Stack))
	cameOtherwise := func(r record.Record) bool { return r.CreatedBy != run.ID || r.Origin == record.ByAdopt }
	return len(records) > 0 && !slices.ContainsFunc(records, cameOtherwise)
}

// firstStanding returns the index of a release's first run that no other complete run has followed, or -1. To go back further would
// also undo a hotfix between two tries. A refused run has left nothing to undo.
func firstStanding(runs []record.Execution, isOfRelease func(record.Execution) bool) int {
	first := -1
	for i, e := range slices.Backward(runs) {
		if isOfRelease(e) && !e.Refused {
			first = i
		} else if e.Complete() {
			break
		}
	}
	return first
}
