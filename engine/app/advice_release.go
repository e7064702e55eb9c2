package app

import (
	"context"
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/planner"
	"reclaim/engine/release"
	"reclaim/engine/support/command"
	"reclaim/engine/words"
)

// addRestOfRelease leads on from the rollback of a failed release, which takes only importers along. It names one stack that still has
// the release, since that one's rollback names the next. The last one says which stacks cannot follow, or the app would seem to be back.
func (a *App) addRestOfRelease(ctx context.Context, advice *command.Suggestions, c *Change) {
	standing, _ := read(ctx, a, func(v record.View) ([]record.Execution, error) { // the rollback counts even if this read fails
		return release.StillStanding(v, c.Plan), nil
	})
	var stuck []string
	for _, run := range standing {
		if c.rollout.undoes(run) {
			continue
		}
		r, err := a.planWholeRollback(ctx, run.ID, nil)
		if err != nil || !r.getsBack() {
			stuck = append(stuck, run.Stack.Name)
			continue
		}
		if r.Selected().Merged().HasChanges() {
			advice.Add(remarked(a.allowing(undoing(run.ID), r.Selected().Merged()), words.ReleaseStaysIn, run.Stack.Name))
			return
		}
	}
	if len(stuck) > 0 {
		a.notify(words.ReleaseCannotGoBack.With(ShortList(stuck)))
	}
	a.addImportersOfRenewed(ctx, advice, c)
}

// isAllBack reports whether no stack of a rollback has work left, once some have finished. The rollout may be nil.
func isAllBack(r *Rollout, finished []*attempt) bool {
	return r == nil || !slices.ContainsFunc(r.Planned(), func(s *Step) bool {
		isBack := slices.ContainsFunc(finished, func(at *attempt) bool { return at.part.Stack == s.plannedStack() })
		return !isBack && s.Change.Plan.HasChanges()
	})
}

// undoes reports whether a rollout, which may be nil, takes a run back.
func (r *Rollout) undoes(run record.Execution) bool {
	return r != nil && slices.ContainsFunc(r.Planned(), func(s *Step) bool { return release.IsUndoneBy(s.Change.Plan, run) })
}

// runsWith reports whether another stack is in a change's rollout.
func (c *Change) runsWith(other record.StackID) bool {
	isIt := func(s *Step) bool { return s.Name == other.Name }
	return other != c.Plan.Stack && c.rollout != nil && slices.ContainsFunc(c.rollout.Steps, isIt)
}

// addImportersOfRenewed leads on if going back has given an export a third value, as it does for a table's stream. A rollback returns
// an importer to the value that it had, and only a deploy asks again.
func (a *App) addImportersOfRenewed(ctx context.Context, advice *command.Suggestions, c *Change) {
	lines, _ := read(ctx, a, func(v record.View) (lines command.Suggestions, _ error) { // the rollback counts even if this read fails
		importers, err := planner.ImportersBehind(v, c.Plan.Stack)
		for _, importer := range append(importers, c.Plan.Stack) {
			runs, _ := v.Executions(importer) // likewise
			last := record.CompleteBefore(runs, len(runs))
			if last >= 0 && !c.runsWith(importer) && release.IsBehindARollback(v, importer) {
				planning := command.Words("plan", "--as-of", release.OriginOf(&runs[last], runs).ID)
				lines = append(lines, remarked(planning, words.ImportDidNotReturn, importer.Name))
			}
		}
		return lines, err
	})
	advice.Add(lines...)
}
