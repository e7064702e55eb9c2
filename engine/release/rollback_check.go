package release

import (
	"slices"

	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/state"
	"reclaim/engine/support/optional"
)

// MayRollBack reports whether it is safe to suggest rolling back a run. It returns false if a resource has since moved to
// another stack, because the rollback would run without restoring that resource, and if the store cannot be read. It does
// not check whether the rollback would be refused, because a refusal says how to continue.
func MayRollBack(v record.View, stack record.StackID, runs []record.Run, run string) bool {
	runs = withoutRolledBack(runs)
	ids := runIDs(runs)
	target := record.LastWhole(runs, slices.Index(ids, run))
	givenAway, err := hasMovedOut(v, stack, ids[target+1:])
	return !givenAway && err == nil
}

// MissedRollback returns a stack's last deploy if that deploy has failed, and its changes are still in service although it asked for
// an automatic rollback. Otherwise it returns nil. A rollback that is refused stores no run.
func MissedRollback(v record.View, runs []record.Run) *record.Run {
	last := newestMatch(runs, func(run *record.Run) bool { return ranPlan(run) && !run.Refused })
	if last == nil {
		return nil
	}
	hasFailed := last.Verb == record.VerbDeploy && !last.WentLive() && last.Counts[string(event.Failed)] > 0
	if !hasFailed || !IsOfDeploy(last) || !last.Request.RollsBack() {
		return nil
	}
	changedAny := last.Counts[string(event.Done)] > 0 || optional.Value(EarlierWorkOf(v, last)).ChangedAny
	if !changedAny {
		return nil
	}
	return last
}

// hasMovedOut reports whether one of the runs moved a resource that predates them from this stack to another stack.
func hasMovedOut(v record.View, stack record.StackID, runs []string) (bool, error) {
	isByRuns := func(d record.Departure) bool { return d.From.Stack == stack.Name && slices.Contains(runs, d.RunID) }
	wasGiven := func(r record.Record) bool {
		return slices.ContainsFunc(r.MovedFrom, isByRuns) && !slices.Contains(runs, r.CreatedBy)
	}
	stacks, err := v.Stacks()
	for _, other := range stacks {
		if other.Scope != stack.Scope || other == stack {
			continue
		}
		records, err := record.UsableRecords(v, other)
		if err != nil {
			return false, err
		}
		if slices.ContainsFunc(records, wasGiven) {
			return true, nil
		}
	}
	return false, err
}

// IsBehindARollback reports whether a stack imports an outdated value because the exporting stack's rollback did not
// restore that value.
func IsBehindARollback(v record.View, importer record.StackID) bool {
	uses := optional.Value(state.UsesBy(v, importer))
	return slices.ContainsFunc(uses, func(u state.Use) bool {
		runs := optional.Value(v.Runs(u.Of))
		_, isExported := u.In(record.LastOutputs(runs))
		return u.IsOutdatedImportFrom(u.Of) && isExported && runs[len(runs)-1].Of != ""
	})
}
