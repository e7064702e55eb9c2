package app

import (
	"context"
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/planner"
	"reclaim/engine/state"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// addRestOfRelease leads on from the rollback of a failed release, which takes only importers along. It names one stack that still has
// the release, since that one's rollback names the next.
func (a *App) addRestOfRelease(ctx context.Context, advice *command.Advice, c *Change) {
	standing, _ := read(ctx, a, func(v record.View) ([]record.Execution, error) { // the rollback counts even if this read fails
		return stillReleased(v, c.Plan), nil
	})
	for _, run := range standing {
		if c.runsWith(run.Stack) {
			continue
		}
		r, err := a.planWholeRollback(ctx, run.ID, nil)
		if err == nil && r.getsBack() && r.Selected().Merged().HasChanges() {
			line, loses := a.allowing(undoing(run.ID), r.Selected().Merged())
			advice.AddLosing(words.ReleaseStaysIn.With(line, run.Stack.Name).String(), loses)
			return
		}
	}
	a.addImportersOfRenewed(ctx, advice, c)
}

// leftInFailedRelease returns the run by which a stack still has a failed release that another stack has rolled back, or "".
func leftInFailedRelease(v record.View, stack record.StackID, last *record.Execution) string {
	if last == nil || last.Verb != record.VerbDeploy || !isOfSeveral(last) {
		return ""
	}
	for _, name := range last.Basis.AppStacks {
		runs, _ := v.Executions(record.StackID{Name: name, Scope: stack.Scope}) // "state check" reports what cannot be read
		if len(runs) == 0 || runs[len(runs)-1].Of == "" {
			continue
		}
		rollback, _ := plan.Load(v, runs[len(runs)-1].Plan) // the store keeps only the newest plans
		if rollback == nil {
			continue
		}
		for _, run := range stillReleased(v, rollback) {
			if run.Stack == stack {
				return run.ID
			}
		}
	}
	return ""
}

// runsWith reports whether another stack is in a change's rollout.
func (c *Change) runsWith(other record.StackID) bool {
	isIt := func(s *Step) bool { return s.Name == other.Name }
	return other != c.Plan.Stack && c.rollout != nil && slices.ContainsFunc(c.rollout.Steps, isIt)
}

// addImportersOfRenewed leads on if going back has given an export a third value, as it does for a table's stream. A rollback returns
// an importer to the value that it had, and only a deploy asks again.
func (a *App) addImportersOfRenewed(ctx context.Context, advice *command.Advice, c *Change) {
	lines, _ := read(ctx, a, func(v record.View) (lines []string, _ error) { // the rollback counts even if this read fails
		importers, err := planner.ImportersBehind(v, c.Plan.Stack)
		for _, importer := range append(importers, c.Plan.Stack) {
			runs, _ := v.Executions(importer) // likewise
			last := record.CompleteBefore(runs, len(runs))
			if last >= 0 && !c.runsWith(importer) && isBehindARollback(v, importer) {
				planning := a.Line("plan", "--as-of", originOf(&runs[last], runs).ID)
				lines = append(lines, words.ImportDidNotReturn.With(planning, importer.Name).String())
			}
		}
		return lines, err
	})
	advice.Add(lines...)
}

// isBehindARollback reports whether a stack imports a value that its exporter has not got back by rolling back.
func isBehindARollback(v record.View, importer record.StackID) bool {
	uses, _ := state.UsesBy(v, importer) // "state check" reports what cannot be read
	return slices.ContainsFunc(uses, func(u state.Use) bool {
		runs, _ := v.Executions(u.Of) // likewise
		_, isExported := u.In(record.LastOutputs(runs))
		return u.IsOutdatedImportFrom(u.Of) && isExported && runs[len(runs)-1].Of != ""
	})
}

// stillReleased returns the deploys that ran together with those which a rollback undoes, and are the last runs of their stacks.
// The oldest comes first. There are none unless that release has failed somewhere.
func stillReleased(v record.View, rollback *plan.Plan) (standing []record.Execution) {
	own, _ := v.Executions(rollback.Stack) // "state check" reports what cannot be read
	undone := lists.Filter(own, func(e record.Execution) bool {
		return isOfSeveral(&e) && (e.ID == rollback.RolledBackRun || slices.Contains(rollback.Undone, e.ID))
	})
	if len(undone) == 0 {
		return nil
	}
	first, _ := plan.Load(v, undone[0].Plan) // the store keeps only the newest plans
	if first == nil {
		return nil
	}
	for _, try := range earlierTries(own, &undone[0]) {
		if p, _ := plan.Load(v, try.Plan); p != nil { // likewise
			first = p
			undone = append(undone, try)
		}
	}
	isOfRelease := func(e record.Execution) bool {
		byOneProcess := slices.ContainsFunc(undone, func(u record.Execution) bool { return u.Owner == e.Owner })
		return e.Verb == record.VerbDeploy && byOneProcess && !e.Began.Before(first.MadeAt) // The UI makes many releases in one process.
	}
	hasFailed := false
	for _, name := range undone[0].Basis.AppStacks {
		runs, _ := v.Executions(record.StackID{Name: name, Scope: rollback.Stack.Scope}) // likewise
		released := lists.Filter(runs, isOfRelease)
		hasFailed = hasFailed || len(lists.Where(released, isStoppedDeploy)) > 0
		began := firstStanding(runs, isOfRelease)
		hasEarlierRelease := began >= 0 && record.CompleteBefore(runs, began) >= 0
		if hasEarlierRelease && isOfRelease(runs[len(runs)-1]) {
			standing = append(standing, runs[began])
		}
	}
	if !hasFailed {
		return nil
	}
	slices.SortFunc(standing, func(x, y record.Execution) int { return x.Began.Compare(y.Began) })
	return standing
}

// earlierTries returns the stopped deploys of the same templates and parameters that came right before a run, the latest first.
// They may have been rolled back in this stack, but not in the others, where the repeated deploy then had nothing to do.
func earlierTries(runs []record.Execution, run *record.Execution) (tries []record.Execution) {
	for _, e := range slices.Backward(runs) {
		if e.Verb != record.VerbDeploy || !e.Began.Before(run.Began) {
			continue
		}
		isTry := isStoppedDeploy(&e) && e.Basis.Source == run.Basis.Source && slices.Equal(e.Request.Parameters, run.Request.Parameters)
		if !isTry {
			break
		}
		tries = append(tries, e)
	}
	return tries
}

// firstStanding returns the index of a release's first run that no other complete run has followed, or -1. To go back further would
// also undo a hotfix between two tries.
func firstStanding(runs []record.Execution, isOfRelease func(record.Execution) bool) int {
	first := -1
	for i, e := range slices.Backward(runs) {
		if isOfRelease(e) {
			first = i
		} else if e.Complete() {
			break
		}
	}
	return first
}
