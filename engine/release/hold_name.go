package release

import (
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
)

// HoldName returns the name that a rollback's hold must have in all stacks, or "" if that is asked, the run that was passed to it.
//
// The rollback of a bad release, or of a fix that has not ended its hold, continues the hold of the verdict. And if asked has
// named a hold before, the newest undone deploy stands in, because reclaim.yaml may still approve the old name.
func HoldName(v record.View, rollbacks []*plan.Plan, asked string) (string, error) {
	var undone []*record.Run
	var stacks []record.StackID
	for _, p := range rollbacks {
		runs, err := v.Runs(p.Stack)
		if err != nil {
			return "", err
		}
		isUndone := func(run *record.Run) bool { return run.ID == p.RolledBackRun || slices.Contains(p.Undone, run.ID) }
		for _, run := range lists.Filter(lists.Where(runs, isDeployOfRelease), isUndone) {
			undone = append(undone, run)
			stacks = append(stacks, membersOf(run.Release)...)
		}
	}
	isSpent := false
	for _, stack := range lists.Unique(stacks) {
		runs, err := v.Runs(stack)
		if err := record.SkipDamaged(err); err != nil {
			return "", err
		}
		for _, r := range AllRejections(runs) {
			isItsFix := func(run *record.Run) bool { return r.isLive() && slices.Contains(run.Basis.EndsHolds, r.ID) }
			if r.EndedBy == nil && (r.isJudgedAmong(undone) || slices.ContainsFunc(undone, isItsFix)) {
				return r.ID, nil
			}
			isSpent = isSpent || (r.EndedBy != nil && r.ID == asked)
		}
	}
	if !isSpent {
		return "", nil
	}
	return slices.MaxFunc(undone, func(x, y *record.Run) int { return byStart(*x, *y) }).ID, nil
}
