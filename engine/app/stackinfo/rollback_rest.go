package stackinfo

import (
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
)

// rollbackRests finds the work that rollbacks have left, from their stored plans and the records. It serves one read of
// the store, in which every stack of a release asks about all the others. Callers must not change the plans.
type rollbackRests struct {
	view  record.View
	known map[rollbackInStack]*plan.Plan
}

type rollbackInStack struct {
	release string
	stack   record.StackID
}

func newRollbackRests(v record.View) rollbackRests {
	return rollbackRests{view: v, known: map[rollbackInStack]*plan.Plan{}}
}

// ofRun returns a rollback's unfinished plan items. For the rollback of a release, it covers all stacks. It returns nil
// if run is not a rollback, has not ended, or no longer has its plan.
func (r rollbackRests) ofRun(run *record.Run) plan.Bundle {
	if run.Of == "" || run.Ended.IsZero() {
		return nil
	}
	if run.Release.IsRollback() {
		return r.ofRelease(run.Release)
	}
	p := optional.Value(plan.Load(r.view, run.Plan))
	if p == nil {
		return nil
	}
	return plan.Bundle{{Plan: restOfRollback(r.view, p)}}
}

func (r rollbackRests) ofRelease(rollback *record.Command) plan.Bundle {
	return lists.Map(rollback.Stacks, func(m record.Member) plan.Entry {
		key := rollbackInStack{rollback.ID, m.Stack}
		if r.known[key] == nil {
			r.known[key] = restInStack(r.view, m.Stack, rollback)
		}
		return plan.Entry{Path: m.Path, Plan: r.known[key]}
	})
}

// restInStack returns what the rollback of a release has left in one stack. The plan may be empty, but is never nil.
func restInStack(v record.View, stack record.StackID, rollback *record.Command) *plan.Plan {
	nothing := &plan.Plan{Stack: stack, Verb: plan.VerbRollback}
	runs := optional.Value(v.Runs(stack))
	hasFinished := func(run record.Run) bool {
		return run.Release != nil && run.Release.ID == rollback.ID && !run.HasStoppedShort()
	}
	if slices.ContainsFunc(runs, hasFinished) {
		return nothing
	}
	p := lastRollbackPlan(v, stack, runs)
	if p == nil || p.Verb != plan.VerbRollback {
		return nothing
	}
	return restOfRollback(v, p)
}

// lastRollbackPlan starts from the stack's last plan, because a stack that the command has not reached has no run. It may
// return nil, or a plan of another verb.
func lastRollbackPlan(v record.View, stack record.StackID, runs []record.Run) *plan.Plan {
	last := optional.Value(plan.LastUsable(v, stack))
	isPlannedSince := last != nil && last.Verb != plan.VerbRollback
	if isPlannedSince && len(runs) > 0 && runs[len(runs)-1].Release.IsRollback() {
		return optional.Value(plan.Load(v, runs[len(runs)-1].Plan))
	}
	return last
}

// restOfRollback returns the items of a rollback's plan that the records do not show as finished.
func restOfRollback(v record.View, p *plan.Plan) *plan.Plan {
	generations := map[string][]record.Record{}
	for _, r := range optional.Value(record.UsableRecords(v, p.Stack)) {
		generations[r.ID] = append(generations[r.ID], r)
	}
	return p.Filter(func(it *plan.Item) bool { return isUnfinished(it, generations[it.ID]) })
}

// isUnfinished reports whether the records of an item's resource show that the item has work left. A removal has work
// left while its record exists. Any other item has work left until its generation was written, is complete, and has no
// predecessor left to delete.
func isUnfinished(it *plan.Item, records []record.Record) bool {
	i := slices.IndexFunc(records, func(r record.Record) bool { return r.Gen == it.Gen })
	if it.Removal {
		return i >= 0
	}
	isWritten := i >= 0 && records[i].Rev != it.Rev && records[i].Status == record.Created
	keepsOld := it.Old != "" && slices.ContainsFunc(records, func(r record.Record) bool { return r.Gen != it.Gen && r.Physical == it.Old })
	return !isWritten || keepsOld
}
