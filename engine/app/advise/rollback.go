package advise

import (
	"context"
	"errors"
	"slices"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/stackinfo"
	"reclaim/engine/app/workspace"
	"reclaim/engine/deploy"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/planner"
	"reclaim/engine/state"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
	"reclaim/engine/words"
)

// onWayBack offers the way back after a failure, unless it leads nowhere.
func (a *Adviser) onWayBack(ctx context.Context, e deploy.Ending, at *Attempt) command.Suggestions {
	if !e.CanRollBack {
		return nil
	}
	back := command.Invocation{Verb: command.Rollback, Targets: []string{e.Run.ID}}
	back.UndoUpdates = !e.Created || e.HadTries || slices.ContainsFunc(e.Items, mayHaveUpdated) || a.Asked.UndoUpdates
	if at == nil {
		return command.Suggestions{back.Suggest()}
	}
	exporter := a.followedExporter(ctx, at.Change)
	if exporter != nil && prepare.MovesBetweenStacks(exporter.Change.Plan) { // No rollback reverses that.
		return nil
	}
	if run := a.runThatTakesAlong(ctx, exporter, at); run != "" { // Alone, this stack would part from the other importers.
		return command.Suggestions{stackinfo.Undoing(run).Suggest()}
	}
	return a.onOwnRollback(ctx, at.Change, back)
}

// mayHaveUpdated reports whether something may have begun to use what a run has created: an updated resource, or the outputs after a
// replacement. Only a rollback to the earlier template undoes that.
func mayHaveUpdated(it deploy.ItemResult) bool {
	wasUpdated := it.Action == action.Update && (it.Result == event.Done || it.Result == event.Failed)
	wasReplaced := it.Action == action.Replace && it.Result == event.Done
	return wasUpdated || wasReplaced
}

// onOwnRollback offers no rollback that would be refused or empty, or could never finish. A deploy of its target may get there.
func (a *Adviser) onOwnRollback(ctx context.Context, c *prepare.Change, back command.Invocation) command.Suggestions {
	p, err := a.planner.PreviewRollback(ctx, c, back.Targets[0], back.UndoUpdates)
	writer, needsWriter := errors.AsType[planner.WriterAheadError](err)
	switch {
	case needsWriter:
		return a.onWriterFirst(ctx, writer.Run, c.Plan.Stack, back)
	case words.IsRefusal(err):
		return nil
	case err != nil: // The command itself says what it lacks.
		return command.Suggestions{back.Suggest()}
	case len(p.Items) == 0, p.Any(stackinfo.IsElsewhere):
		return nil
	case a.getsNowhere(back, p):
		return a.onRecreating(ctx, p)
	}
	return command.Suggestions{back.Suggest()}
}

// onWriterFirst offers the rollback of the run that has deleted the revision which a reader's earlier SSM value names, and then the
// reader's own rollback. It offers nothing if the writer cannot be rolled back.
func (a *Adviser) onWriterFirst(ctx context.Context, run string, reader record.StackID, back command.Invocation) command.Suggestions {
	r, err := a.planner.PlanWholeRollback(ctx, run, nil)
	if err != nil || !r.GetsBack() {
		return nil
	}
	advice := command.Suggestions{a.allowing(stackinfo.Undoing(run), r.Selected().Merged())}
	takesReaderAlong := slices.ContainsFunc(r.Steps, func(s *prepare.Step) bool { return s.ID == reader })
	if !takesReaderAlong { // Its plan cannot be made yet, but it will give up the failed release's revisions.
		advice.Add(command.Suggestion{Invocation: &back, Approvals: plan.RevisionsFlag})
	}
	return advice
}

// followedExporter returns the first stack of the deploy whose changed exports this one has yet to follow, or nil.
// The store knows that also when the exporter has changed in an earlier try of the release.
func (a *Adviser) followedExporter(ctx context.Context, c *prepare.Change) (exporter *prepare.Step) {
	if c.PlanSet == nil {
		return nil
	}
	importer := c.Plan.Stack
	for _, s := range slices.Backward(c.PlanSet.Planned()) {
		isBehind := optional.Value(workspace.Read(ctx, a.Workspace, func(v record.View) (bool, error) { // the importer's own rollback serves if the store cannot tell
			behind, err := planner.ImportersBehind(v, s.PlannedStack())
			if slices.Contains(behind, importer) || exporter == nil || err != nil {
				return slices.Contains(behind, importer), err
			}
			// The stack that passes the value on may have followed in an earlier try.
			run, err := planner.UnfinishedRelease(v, s.PlannedStack(), c.Plan.Stack)
			return run != "", err
		}))
		hasFollowed := func(i planner.Impact) bool { return i.By == importer && i.NeedsFollower() }
		if isBehind || slices.ContainsFunc(s.Change.Impacts, hasFollowed) {
			exporter = s
			importer = s.PlannedStack()
		}
	}
	return exporter
}

// runThatTakesAlong returns the deploy of an exporter, which may be nil, with which an importer's unfinished release began.
// It is "" unless that deploy can be rolled back.
func (a *Adviser) runThatTakesAlong(ctx context.Context, exporter *prepare.Step, importer *Attempt) string {
	if exporter == nil {
		return ""
	}
	run := optional.Value(workspace.Read(ctx, a.Workspace, func(v record.View) (string, error) { // the importer's own rollback serves if the store cannot tell
		return planner.UnfinishedRelease(v, exporter.PlannedStack(), importer.Part.Stack)
	}))
	if !a.planner.GoesBackWhole(ctx, run, importer.Change.PlanSet.Planned()) {
		return ""
	}
	return run
}

// addRollbackAfterReaders leads on from a rollback that is left with an object whose value other stacks have read as an output.
// It takes only importers along, so those stacks need rollbacks of their own.
func (a *Adviser) addRollbackAfterReaders(ctx context.Context, advice *command.Suggestions, rollback command.Invocation, p *plan.Plan) {
	uses := optional.Value(workspace.Read(ctx, a.Workspace, func(v record.View) (state.Uses, error) {
		return state.UsesOf(v, p.Stack)
	}))
	var readers []string
	for _, u := range lists.Filter(uses, func(u state.Use) bool { return u.IsWeak() && u.Standing == state.Ended }) {
		runs := optional.Value(a.Runs(ctx, u.By))
		readers = append(readers, planner.RunThatBeganToUse(runs, u.Lookup))
	}
	before := len(*advice)
	for _, run := range lists.Unique(readers) {
		r, err := a.planner.PlanWholeRollback(ctx, run, nil)
		if err == nil && r.GetsBack() {
			advice.Add(a.allowing(stackinfo.Undoing(run), r.Selected().Merged()))
		}
	}
	canFinish := !p.Any(stackinfo.IsBlockedForGood)
	if len(*advice) > before && canFinish {
		advice.Add(rollback.Suggest())
	}
}
