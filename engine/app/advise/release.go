package advise

import (
	"context"
	"slices"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/stackinfo"
	"reclaim/engine/app/workspace"
	"reclaim/engine/model/record"
	"reclaim/engine/planner"
	"reclaim/engine/release"
	"reclaim/engine/support/command"
	"reclaim/engine/support/optional"
	"reclaim/engine/words"
)

// addRestOfRelease leads on from the rollback of a failed release, which takes only importers along. It names one stack that still has
// the release, since that one's rollback names the next. The last one says which stacks cannot follow, or the app would seem to be back.
func (a *Adviser) addRestOfRelease(ctx context.Context, advice *command.Suggestions, c *prepare.Change) {
	standing := optional.Value(workspace.Read(ctx, a.Workspace, func(v record.View) ([]record.Execution, error) { // the rollback counts even if this read fails
		return release.StillStanding(v, c.Plan), nil
	}))
	var stuck []string
	for _, run := range standing {
		if c.PlanSet.Undoes(run) {
			continue
		}
		r, err := a.planner.PlanWholeRollback(ctx, run.ID, nil)
		if err != nil || !r.GetsBack() {
			stuck = append(stuck, run.Stack.Name)
			continue
		}
		if r.Selected().Merged().HasChanges() {
			advice.Add(stackinfo.Remarked(a.allowing(stackinfo.Undoing(run.ID), r.Selected().Merged()), words.ReleaseStaysIn, run.Stack.Name))
			return
		}
	}
	if len(stuck) > 0 {
		a.Tell(words.ReleaseCannotGoBack.With(workspace.ShortList(stuck)))
	}
	a.addImportersOfRenewed(ctx, advice, c)
}

// isAllBack reports whether no stack of a rollback has work left, once some have finished. The plan set may be nil.
func isAllBack(r *prepare.PlanSet, finished []*Attempt) bool {
	return r == nil || !slices.ContainsFunc(r.Planned(), func(s *prepare.Step) bool {
		isBack := slices.ContainsFunc(finished, func(at *Attempt) bool { return at.Part.Stack == s.PlannedStack() })
		return !isBack && s.Change.Plan.HasChanges()
	})
}

// addImportersOfRenewed leads on if going back has given an export a third value, as it does for a table's stream. A rollback returns
// an importer to the value that it had, and only a deploy asks again.
func (a *Adviser) addImportersOfRenewed(ctx context.Context, advice *command.Suggestions, c *prepare.Change) {
	lines := optional.Value(workspace.Read(ctx, a.Workspace, func(v record.View) (lines command.Suggestions, _ error) { // the rollback counts even if this read fails
		importers, err := planner.ImportersBehind(v, c.Plan.Stack)
		for _, importer := range append(importers, c.Plan.Stack) {
			runs := optional.Value(v.Executions(importer))
			last := record.CompleteBefore(runs, len(runs))
			if last >= 0 && !c.RunsWith(importer) && release.IsBehindARollback(v, importer) {
				planning := command.Words("plan", "--as-of", release.OriginOf(&runs[last], runs).ID)
				lines = append(lines, stackinfo.Remarked(planning, words.ImportDidNotReturn, importer.Name))
			}
		}
		return lines, err
	}))
	advice.Add(lines...)
}
