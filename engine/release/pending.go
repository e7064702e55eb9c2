package release

import (
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
)

// A release can stop between two stacks: an upload fails, the credentials expire, or the process is killed. All its runs have then
// succeeded, and only record.Member.Pending shows that a stack is missing.

// NeverStarted returns the stacks that the command meant to run, and that have no run in it.
func (e *Entry) NeverStarted(v record.View) ([]record.StackID, error) {
	var pending []record.StackID
	for _, run := range e.Runs {
		pending = append(pending, run.Release.Pending()...)
	}
	return stacksWithout(v, lists.Unique(pending), func(run record.Execution) bool {
		return ranPlan(&run) && areOfSameCommand(&run, &e.Runs[0])
	})
}

// StillPending returns the stacks that the command of a run meant to run, and that neither this command nor a later one has reached.
func StillPending(v record.View, run *record.Execution) ([]record.StackID, error) {
	return stacksWithout(v, run.Release.Pending(), func(other record.Execution) bool {
		return ranPlan(&other) && (areOfSameCommand(&other, run) || other.Began.After(run.Began))
	})
}

// stacksWithout returns the stacks that have no matching run. It skips damaged runs.
func stacksWithout(v record.View, stacks []record.StackID, match func(record.Execution) bool) (without []record.StackID, _ error) {
	for _, stack := range stacks {
		runs, err := v.Executions(stack)
		if err := record.SkipDamaged(err); err != nil {
			return nil, err
		}
		if !slices.ContainsFunc(runs, match) {
			without = append(without, stack)
		}
	}
	return without, nil
}

// ranPlan reports whether a run has started one of its stack's plans. A recovery has not, and neither has a move that another
// stack's deploy has made.
func ranPlan(run *record.Execution) bool { return run.Plan != "" }

// isUnfinished reports whether a run has died or left work undone, or its command has left a stack pending.
func isUnfinished(v record.View, run *record.Execution) (bool, error) {
	if run.HasStoppedShort() {
		return true, nil
	}
	pending, err := StillPending(v, run)
	return len(pending) > 0, err
}

// endsPending reports whether storing a run of an unchanged stack would resolve a stack that an earlier release left
// pending. That is so if the pending stack is this stack, or has since been removed from the app.
func endsPending(v record.View, p *plan.Plan, runs []record.Execution) (bool, error) {
	stopped, err := StoppedInApp(v, p.Stack, runs, p.Basis.AppStacks)
	if !IsOfDeploy(stopped) {
		return false, err
	}
	pending, err := StillPending(v, stopped)
	return slices.ContainsFunc(pending, func(stack record.StackID) bool {
		return stack == p.Stack || !slices.Contains(p.Basis.AppStacks, stack.Name)
	}), err
}
