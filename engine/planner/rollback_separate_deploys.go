package planner

import (
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/release"
	"reclaim/engine/support/lists"
)

// This file keeps a rollback from taking back more than its release (S24). For example, bob deploys a fix of the function
// Report with --only. The next release is bad, and ana rolls it back. The only earlier template of the whole stack lacks
// bob's fix, although that was live before the release. Report therefore needs an approval by name.

// guardSeparateDeploys requires approval for the changes of resources that an earlier, separate deploy has written. steps
// is the journal of the undone runs, and of those that the target only partly undid.
func (m *maker) guardSeparateDeploys(p *plan.Plan, steps []record.Step) {
	separate := release.SeparateDeploys(m.back.Runs, m.back.run)
	if !m.back.Requested || len(separate) == 0 {
		return
	}
	writers := map[string]*record.Execution{}
	for _, step := range steps {
		i := slices.IndexFunc(separate, func(run *record.Execution) bool { return run.ID == step.Execution })
		if i >= 0 {
			writers[step.ID] = separate[i]
		}
	}
	takesBack := func(it *plan.Item) bool {
		onlyFollows := it.Superseded || len(it.CausedBy) > 0
		return it.CanRun() && !onlyFollows && writers[it.ID] != nil
	}
	for _, it := range lists.Where(p.Items, takesBack) {
		writer := writers[it.ID]
		it.Overwrites = &plan.Overwrite{Run: writer.ID, User: writer.Owner.User, At: writer.Began, Lacks: plan.LacksDeploy}
		if it.NeedsOnlyYes() {
			it.Need(plan.GrantOverwrite)
		}
	}
}
