package prepare

import (
	"context"

	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/release"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file stops a rollback that would undo a hotfix unseen (S24). For example, a release breaks the function Api, and a
// colleague then fixes the queue Jobs with --only. The release can only go back together with that hotfix. A person who
// reviews the plan sees that, and "rollback STACK RUN --release" asks for it. With only --yes, nobody would know.

// checkUndoesNoHotfix refuses the rollback of a run if one of its plans would also undo a hotfix.
func (pl *Planner) checkUndoesNoHotfix(ctx context.Context, run string, plans ...*plan.Plan) error {
	stack, err := pl.stackInfo.FindRun(ctx, run)
	if err != nil {
		return err
	}
	_, err = pl.Read(ctx, func(v record.View) (none struct{}, _ error) {
		for _, p := range plans {
			hotfixes, err := release.LiveHotfixes(v, p, run)
			if err != nil {
				return none, err
			}
			if len(hotfixes) == 0 {
				continue
			}
			if release.StageOf(v, p.Stack) != release.StageOf(v, stack) { // "STACK RUN" covers only that stack's stage.
				stack, run = p.Stack, p.RolledBackRun
			}
			both := pl.Line(command.Rollback, stack.Name, run, "--release")
			return none, words.ReleaseHasHotfix.With(release.Label(hotfixes[0]), p.Stack.Name, both).AsRefusal()
		}
		return none, nil
	})
	return err
}

// stepsOfRelease returns the planned steps of a rollback, apart from those that only undo a hotfix. Such a stack returns to the
// commit of the bad release, which had no change for it.
func (r *PlanSet) stepsOfRelease() []*Step {
	return lists.Filter(r.Planned(), func(s *Step) bool { return s.Request.ofRelease == nil || !s.Request.ofRelease.IsOfHotfix })
}
