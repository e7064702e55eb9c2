package release

import (
	"reclaim/engine/model/record"
	"reclaim/engine/support/lists"
)

// A release can stop between two stacks: an upload fails, the credentials expire, or the process is killed. All its runs have then
// succeeded, and only record.Member.Pending shows that a stack is missing.

// NeverStarted returns the stacks that the command meant to run, and that have no run in it. It skips damaged runs.
func (e *Entry) NeverStarted(v record.View) ([]record.StackID, error) {
	var pending []record.StackID
	for _, run := range e.Runs {
		pending = append(pending, run.Release.Pending()...)
	}
	var missing []record.StackID
	for _, stack := range lists.Unique(pending) {
		isOfCommand := func(run *record.Run) bool {
			return run.Stack == stack && ranPlan(run) && areOfSameCommand(run, &e.Runs[0])
		}
		if newestMatch(e.Runs, isOfCommand) != nil {
			continue
		}
		runs, err := v.Runs(stack) // The entry may come from a log of fewer stacks.
		if err := record.SkipDamaged(err); err != nil {
			return nil, err
		}
		if newestMatch(runs, isOfCommand) == nil {
			missing = append(missing, stack)
		}
	}
	return missing, nil
}

// ranPlan reports whether a run has started one of its stack's plans. A recovery has not, and neither has a move that another
// stack's deploy has made.
func ranPlan(run *record.Run) bool { return run.Plan != "" }
