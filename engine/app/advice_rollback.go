package app

import (
	"context"
	"slices"

	"reclaim/engine/deploy"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/planner"
	"reclaim/engine/support/command"
	"reclaim/engine/words"
)

// rollbackCommands offer the way back after a failure, unless it leads nowhere.
func (a *App) rollbackCommands(ctx context.Context, e deploy.Ending, at *attempt) []string {
	if !e.CanRollBack {
		return nil
	}
	back := command.Invocation{Verb: command.Rollback, Targets: []string{e.Run.ID}}
	back.UndoUpdates = !e.Created || slices.ContainsFunc(e.Items, mayHaveUpdated) || a.Asked.UndoUpdates
	if at == nil {
		return []string{a.Command(back)}
	}
	exporter := a.followedExporter(ctx, at.change)
	if exporter != nil && movesBetweenStacks(exporter.Change.Plan) { // No rollback reverses that.
		return nil
	}
	if run := a.runThatTakesAlong(ctx, exporter, e.Run.Stack); run != "" { // Alone, this stack would part from the other importers.
		back.Targets = []string{run}
		back.UndoUpdates = true
	} else if a.leadsNowhere(ctx, at.change, back) {
		return nil
	}
	return []string{a.Command(back)}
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

// leadsNowhere reports whether a rollback would be refused, or is wholly blocked. After another error, the command itself says what it lacks.
func (a *App) leadsNowhere(ctx context.Context, c *Change, back command.Invocation) bool {
	p, _, err := a.rollbackAfter(c, back.UndoUpdates)(ctx, back.Targets[0])
	if err != nil {
		return words.IsRefusal(err)
	}
	return a.getsNowhere(back, p)
}

// followedExporter returns the first stack of the deploy whose changed exports this one has yet to follow, or nil.
// The store knows that also when the exporter has changed in an earlier try of the release.
func (a *App) followedExporter(ctx context.Context, c *Change) (exporter *Step) {
	if c.rollout == nil {
		return nil
	}
	importer := c.Plan.Stack
	for _, s := range slices.Backward(c.rollout.Planned()) {
		behind, _ := read(ctx, a, func(v record.View) ([]record.StackID, error) { // the importer's own rollback serves if the store cannot tell
			return planner.ImportersBehind(v, s.plannedStack())
		})
		hasFollowed := func(i planner.Impact) bool { return i.By == importer && i.NeedsFollower() }
		if slices.Contains(behind, importer) || slices.ContainsFunc(s.Change.impacts, hasFollowed) {
			exporter = s
			importer = s.plannedStack()
		}
	}
	return exporter
}

// runThatTakesAlong returns the deploy of an exporter, which may be nil, with which an importer's unfinished release began.
// It is "" unless that deploy can be rolled back.
func (a *App) runThatTakesAlong(ctx context.Context, exporter *Step, importer record.StackID) string {
	if exporter == nil {
		return ""
	}
	run, _ := read(ctx, a, func(v record.View) (string, error) { // the importer's own rollback serves if the store cannot tell
		run, err := planner.UnfinishedRelease(v, exporter.plannedStack(), importer)
		if run == "" {
			return "", err
		}
		strands, err := planner.StrandsImporter(v, exporter.plannedStack(), run)
		if strands || err != nil {
			return "", err
		}
		return run, nil
	})
	return run
}
