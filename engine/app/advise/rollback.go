package advise

import (
	"context"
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
	if whole := a.onFailedRelease(ctx, at); whole != nil {
		return whole
	}
	if !e.CanRollBack {
		return nil
	}
	back := command.Invocation{Verb: command.Rollback, Targets: []string{e.Run.ID}}
	back.UndoUpdates = !e.Created || e.HadTries || slices.ContainsFunc(e.Items, mayHaveUpdated) || a.Asked.UndoUpdates
	if at == nil {
		return command.Suggestions{back.Suggest()}
	}
	if r := at.Change.PlanSet; r != nil && slices.ContainsFunc(r.Planned(), movesBetweenStacks) { // No rollback reverses that.
		return nil
	}
	return a.onOwnRollback(ctx, at.Change, back)
}

func movesBetweenStacks(s *prepare.Step) bool { return prepare.MovesBetweenStacks(s.Change.Plan) }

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
	switch {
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
		r, err := a.planner.PlanWholeRollback(ctx, stackinfo.Undoing(run), nil)
		if err == nil && r.GetsBack() {
			advice.Add(a.allowing(stackinfo.Undoing(run), r.Selected().Merged()))
		}
	}
	canFinish := !p.Any(stackinfo.IsBlockedForGood)
	if len(*advice) > before && canFinish {
		advice.Add(rollback.Suggest())
	}
}
