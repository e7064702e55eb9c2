package app

import (
	"context"
	"errors"
	"slices"

	"reclaim/engine/deploy"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/planner"
	"reclaim/engine/state"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// adviseOnWayBack offers the way back after a failure, unless it leads nowhere.
func (a *App) adviseOnWayBack(ctx context.Context, e deploy.Ending, at *attempt) command.Suggestions {
	if !e.CanRollBack {
		return nil
	}
	back := command.Invocation{Verb: command.Rollback, Targets: []string{e.Run.ID}}
	back.UndoUpdates = !e.Created || e.HadTries || slices.ContainsFunc(e.Items, mayHaveUpdated) || a.Asked.UndoUpdates
	if at == nil {
		return command.Suggestions{back.Suggest()}
	}
	exporter := a.followedExporter(ctx, at.change)
	if exporter != nil && movesBetweenStacks(exporter.Change.Plan) { // No rollback reverses that.
		return nil
	}
	if run := a.runThatTakesAlong(ctx, exporter, at); run != "" { // Alone, this stack would part from the other importers.
		return command.Suggestions{undoing(run).Suggest()}
	}
	return a.adviseOnOwnRollback(ctx, at.change, back)
}

// mayHaveUpdated reports whether something may have begun to use what a run has created: an updated resource, or the outputs after a
// replacement. Only a rollback to the earlier template undoes that.
func mayHaveUpdated(it deploy.ItemResult) bool {
	wasUpdated := it.Action == action.Update && (it.Result == event.Done || it.Result == event.Failed)
	wasReplaced := it.Action == action.Replace && it.Result == event.Done
	return wasUpdated || wasReplaced
}

func movesBetweenStacks(p *plan.Plan) bool {
	return slices.ContainsFunc(p.Moves, record.Move.BetweenStacks)
}

// adviseOnOwnRollback offers no rollback that would be refused or empty, or could never finish. A deploy of its target may get there.
func (a *App) adviseOnOwnRollback(ctx context.Context, c *Change, back command.Invocation) command.Suggestions {
	p, _, err := a.rollbackAfter(c, back.UndoUpdates)(ctx, back.Targets[0])
	switch {
	case words.IsRefusal(err):
		return nil
	case err != nil: // The command itself says what it lacks.
		return command.Suggestions{back.Suggest()}
	case len(p.Items) == 0, p.Any(isElsewhere):
		return nil
	case a.getsNowhere(back, p):
		return a.adviseOnRecreating(ctx, p)
	}
	return command.Suggestions{back.Suggest()}
}

// isElsewhere reports whether an item of a rollback is blocked because its object has gone to another stack.
func isElsewhere(it *plan.Item) bool {
	return it.Action == action.Blocked && it.Reason == verdict.ClaimedTwice
}

// followedExporter returns the first stack of the deploy whose changed exports this one has yet to follow, or nil.
// The store knows that also when the exporter has changed in an earlier try of the release.
func (a *App) followedExporter(ctx context.Context, c *Change) (exporter *Step) {
	if c.rollout == nil {
		return nil
	}
	importer := c.Plan.Stack
	for _, s := range slices.Backward(c.rollout.Planned()) {
		isBehind, _ := read(ctx, a, func(v record.View) (bool, error) { // the importer's own rollback serves if the store cannot tell
			behind, err := planner.ImportersBehind(v, s.plannedStack())
			if slices.Contains(behind, importer) || exporter == nil || err != nil {
				return slices.Contains(behind, importer), err
			}
			// The stack that passes the value on may have followed in an earlier try.
			run, err := planner.UnfinishedRelease(v, s.plannedStack(), c.Plan.Stack)
			return run != "", err
		})
		hasFollowed := func(i planner.Impact) bool { return i.By == importer && i.NeedsFollower() }
		if isBehind || slices.ContainsFunc(s.Change.impacts, hasFollowed) {
			exporter = s
			importer = s.plannedStack()
		}
	}
	return exporter
}

// runThatTakesAlong returns the deploy of an exporter, which may be nil, with which an importer's unfinished release began.
// It is "" unless that deploy can be rolled back.
func (a *App) runThatTakesAlong(ctx context.Context, exporter *Step, importer *attempt) string {
	if exporter == nil {
		return ""
	}
	run, _ := read(ctx, a, func(v record.View) (string, error) { // the importer's own rollback serves if the store cannot tell
		return planner.UnfinishedRelease(v, exporter.plannedStack(), importer.part.Stack)
	})
	if !a.goesBackWhole(ctx, run, importer.change.rollout.Planned()) {
		return ""
	}
	return run
}

// goesBackWhole reports whether the rollback of a run, which may be "", would undo its updates in all the stacks that it takes along.
func (a *App) goesBackWhole(ctx context.Context, run string, deployed []*Step) bool {
	r, err := a.planWholeRollback(ctx, run, deployed)
	if err != nil { // After another error than these, the command itself says what it lacks.
		return !words.IsRefusal(err) && !errors.Is(err, errNoRollback)
	}
	return r.getsBack()
}

func (r *Rollout) getsBack() bool {
	return !r.IsRefused() && !r.Steps[0].Change.Plan.Any(isBlockedChange)
}

// undoing is the rollback of a run with its updates.
func undoing(run string) command.Invocation {
	back := command.Invocation{Verb: command.Rollback, Targets: []string{run}}
	back.UndoUpdates = true
	return back
}

var errNoRollback = errors.New("there is no run to roll back")

// planWholeRollback makes the plans of undoing, and saves nothing. The secrets of the deployed steps serve where they are the old ones.
func (a *App) planWholeRollback(ctx context.Context, run string, deployed []*Step) (*Rollout, error) {
	s := newSelection(undoing(run), a.Now())
	if run == "" || a.selectRun(ctx, s) != nil {
		return nil, errNoRollback
	}
	known := map[record.StackID]secrets{}
	for _, step := range deployed {
		known[step.plannedStack()] = secrets{inMemory: step.Change.params}
	}
	r := s.rollout()
	err := r.planInTurn(ctx, func(ctx context.Context, stack record.StackID, request request) (*Change, error) {
		w, err := a.connectForRollback(ctx, stack, request)
		if err != nil {
			return nil, err
		}
		return a.planRollback(ctx, w, request.Targets[0], true, known[stack])
	})
	return r, err
}

// withWayBack adds to the refusal of going back the other stack's rollback that ends it, if there is one that gets through.
func (a *App) withWayBack(ctx context.Context, stack record.StackID, refusal error) error {
	line := func(run string) string { return a.Line("rollback", run, "--undo-updates") }
	held, isHeld := errors.AsType[planner.ImporterAheadError](refusal)
	if isHeld && a.goesBackWhole(ctx, held.Run, nil) {
		return words.ExportGoesBack.With(held.Export, held.Importer, line(held.Run)).AsRefusal()
	}
	stale, lacksImport := errors.AsType[planner.StaleImportError](refusal)
	if !lacksImport {
		return refusal
	}
	exporter := record.StackID{Name: stale.Import.From, Scope: stack.Scope}
	runs, _ := a.runs(ctx, exporter) // the refusal stands if the store cannot say more
	run := planner.RunThatWithdrew(runs, stale.Import)
	if !a.goesBackWhole(ctx, run, nil) {
		return refusal
	}
	return words.ImportGoesBack.With(exporter.Name, line(run)).AsRefusal()
}

// addRollbackAfterReaders leads on from a rollback that is left with an object whose value other stacks have read as an output.
// It takes only importers along, so those stacks need rollbacks of their own.
func (a *App) addRollbackAfterReaders(ctx context.Context, advice *command.Suggestions, rollback command.Invocation, p *plan.Plan) {
	uses, _ := read(ctx, a, func(v record.View) (state.Uses, error) { // the next command reports an unreadable store
		return state.UsesOf(v, p.Stack)
	})
	var readers []string
	for _, u := range lists.Filter(uses, func(u state.Use) bool { return u.IsWeak() && u.Standing == state.Ended }) {
		runs, _ := a.runs(ctx, u.By) // likewise
		readers = append(readers, planner.RunThatBeganToUse(runs, u.Lookup))
	}
	before := len(*advice)
	for _, run := range lists.Unique(readers) {
		r, err := a.planWholeRollback(ctx, run, nil)
		if err == nil && r.getsBack() {
			advice.Add(a.allowing(undoing(run), r.Selected().Merged()))
		}
	}
	canFinish := !p.Any(isElsewhere)
	if len(*advice) > before && canFinish {
		advice.Add(rollback.Suggest())
	}
}
