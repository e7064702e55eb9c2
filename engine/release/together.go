package release

import (
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/support/lists"
)

// WithCompanions returns some stacks, followed by the others of their stage that were last deployed together with one
// of them. For example, a pipeline knows the stacks data and api, and its last release has only added the stack jobs.
func WithCompanions(v record.View, stacks []record.StackID) ([]record.StackID, error) {
	v = WithinStageOf(v, stacks...)
	all, err := v.Stacks()
	if err != nil {
		return nil, err
	}
	found := slices.Clone(stacks)
	isWholeDeploy := func(run *record.Run) bool { return run.Verb == record.VerbDeploy && len(run.Only) == 0 }
	for _, stack := range all {
		runs, err := v.Runs(stack)
		if record.SkipDamaged(err) != nil {
			return nil, err
		}
		last := newestMatch(runs, isWholeDeploy)
		if last != nil && last.Release != nil && slices.ContainsFunc(stacks, last.Release.Has) {
			found = append(found, stack)
		}
	}
	return lists.Unique(found), nil
}
