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
	"reclaim/engine/move"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// The command that goes on with a plan which has run in part.

// addRetry repeats a deploy or destroy without the flags whose work is done. A deploy is planned first if it lacked no approval, or if its
// rollback has retained something. Only a new plan knows what the run has left, and so what the rest needs and loses.
func (a *Adviser) addRetry(ctx context.Context, advice *command.Suggestions, at *Attempt, reached []*prepare.Step) {
	c := at.Change
	left := at.left()
	o := at.outcome()
	retained := at.wasRolledBack() && slices.ContainsFunc(at.ending.Items, wasKept)
	p := prospectOf(a.stackInfo.InvocationOf(left), c, left)
	p.inv.TakeOver = stackinfo.TakeOverValues(c.TakeOversIn(left))
	if p.looksMoved() && c.Asked.Verb != "" { // It is the command that the plan has suggested, too.
		p.inv = c.Asked
	}
	p.inv.Only = stillNamed(at.Only, left)
	isDeploy := left.Verb == plan.VerbDeploy
	wasApproved := at.Grants.MissingFlags(left) == ""
	if isDeploy && wasApproved && onlyAwaitsUsers(o) { // They are among what --only leaves out.
		p.inv.Only = nil
	}
	p.inv.Moves = a.openMoves(ctx, a.planner.Invocation(c).Moves, c)
	// A pattern passes over a stack that has nothing left that it created (S25), so that stack must be named.
	leavesPattern := a.DestroysThrowaway() && !left.Any(func(it *plan.Item) bool { return it.Disposable })
	if c.PlanSet != nil && !leavesPattern {
		p = a.prospectOfPlanSet(c.PlanSet, reached)
		if len(p.changes) == len(c.PlanSet.Steps) { // A stack without a plan may still need its move.
			p.inv.Moves = a.openMoves(ctx, p.inv.Moves, p.changes...)
		}
	}
	p.inv.NoRefresh = false // What it did not read may be why it failed.
	p.begun = true
	planning := command.Suggestions{p.inv.As(command.Plan).Suggest()}
	onlyForbidden := left.Any((*plan.Item).Forbidden) && a.getsNowhere(p.inv, p.parts.Merged())
	if isDeploy && onlyForbidden { // No command gets further until a person has edited a file, and the row says which.
		return
	}
	if wasApproved && onlyRemovalsAreBlocked(left, o) {
		planning = lists.Or(a.planWithStacksBehind(ctx, p.inv, c), planning)
	}
	needsNewPlan := isDeploy && (wasApproved || retained)
	if needsNewPlan && !p.looksMoved() {
		advice.Add(planning...)
		return
	}
	rest := a.onProspect(ctx, p, p.inv)
	needsChoice := p.looksMoved() || p.parts.Merged().Any((*plan.Item).InDoubt)
	switch {
	case len(rest) > 0, onlyForbidden:
	case !needsChoice: // Only what is blocked is left. This is the command to run once a person has changed that.
		again := p.inv.Suggest()
		if merged := p.parts.Merged(); merged.CountBlocked() > 0 {
			again = stackinfo.Remarked(again, words.AfterUnblocking, Blockers(merged))
		}
		rest.Add(again)
	case isDeploy && !slices.Equal(o.Exits, []int{deploy.ExitBlocked}): // Or a rollback would stand first, as if it were the way on.
		rest.Add(planning...)
	}
	advice.Add(rest...)
	if c.PlanSet != nil && leavesPattern { // for the stacks that have not started
		advice.Add(a.planner.InvocationOfPlanSet(c.PlanSet).Suggest())
	}
}

func wasKept(it deploy.ItemResult) bool { return it.Result == event.Kept }

// openMoves returns the values of --move that some changes were asked for, unless all their moves are carried out.
func (a *Adviser) openMoves(ctx context.Context, values []string, changes ...*prepare.Change) []string {
	for _, c := range changes {
		pending, err := workspace.Read(ctx, a.Workspace, func(v record.View) ([]record.Move, error) { return move.Pending(v, c.Plan.Stack.Scope, c.Plan.Moves) })
		if len(pending) > 0 || err != nil {
			return values
		}
	}
	return lists.Filter(values, func(value string) bool { return value == plan.MoveNone })
}

// addRestOfRollback finishes a rollback, by hand or automatic.
func (a *Adviser) addRestOfRollback(ctx context.Context, advice *command.Suggestions, at *Attempt, reached []*prepare.Step) {
	c := at.Change
	e := at.ending
	if c.Plan.Verb == plan.VerbRollback && c.PlanSet != nil { // Its own rollback would forget the other stacks.
		p := a.prospectOfPlanSet(c.PlanSet, reached)
		advice.Add(a.onProspect(ctx, p, p.inv)...)
		return
	}
	left := remaining(e.Plan, &e.Outcome)
	inv := a.stackInfo.InvocationOf(left)
	inv.Only = stillNamed(e.Run.Only, left)
	wasBlocked := slices.ContainsFunc(e.Items, func(it deploy.ItemResult) bool { return it.Result == event.Blocked })
	if wasBlocked && len(inv.Only) == 0 { // The run may have met what its plan could not know, and the same command would stop there again.
		again, err := a.planner.PreviewRollback(ctx, c, left.RolledBackRun, inv.UndoUpdates)
		if err == nil {
			left = again
		}
	}
	advice.Add(a.onProspect(ctx, prospectOf(inv, &prepare.Change{Stack: c.Stack}, left), inv)...)
}

// orphansCommand continues a clean-up of orphans. If that has left only what is still in use, nothing but a deploy moves those users on.
func (a *Adviser) orphansCommand(ctx context.Context, c *prepare.Change, o *deploy.Outcome) command.Suggestion {
	if onlyAwaitsUsers(o) {
		status, err := a.stackInfo.Status(ctx, c.Plan.Stack)
		if err == nil && status.Replan != nil {
			return status.Replan.Suggest()
		}
	}
	if c.OrphanArgs != nil {
		return command.Words(c.OrphanArgs...)
	}
	return command.Words("orphans", "--check", "--stack", c.Plan.Stack.String())
}

// onlyAwaitsUsers reports whether a run has left nothing but removals of what is still in use.
func onlyAwaitsUsers(o *deploy.Outcome) bool {
	refused := func(it deploy.ItemResult) bool { return it.Result == event.Blocked || it.Result == event.Stale }
	return slices.Equal(o.Exits, []int{deploy.ExitBlocked}) && !slices.ContainsFunc(o.Items, refused)
}

// onlyRemovalsAreBlocked reports whether a run has done all but some removals that it was refused.
func onlyRemovalsAreBlocked(p *plan.Plan, o *deploy.Outcome) bool {
	isOtherBlock := func(it deploy.ItemResult) bool {
		if it.Result != event.Blocked || it.Action == action.Delete || it.Action == action.Retain {
			return false
		}
		planned := p.Item(it.ID, it.Gen) // What the plan had blocked already has no action that tells.
		return planned == nil || !planned.Removal
	}
	return slices.Equal(o.Exits, []int{deploy.ExitBlocked}) && !slices.ContainsFunc(o.Items, isOtherBlock)
}

// stillNamed drops the --only IDs that are done, since a deleted one would be refused. It never returns none, which would mean all.
func stillNamed(only []string, left *plan.Plan) []string {
	if open := lists.Filter(only, func(id string) bool { return left.Item(id, 0) != nil }); open != nil {
		return open
	}
	return only
}

// remaining returns the part of a plan that a run has not done. A replacement is done only when its old version is gone too (S63).
func remaining(p *plan.Plan, o *deploy.Outcome) *plan.Plan {
	done := map[record.Ref]bool{}
	oldStays := map[string]bool{}
	for _, it := range o.Items {
		finished := it.Result == event.Done || it.Result == event.Kept
		done[record.Ref{ID: it.ID, Gen: it.Gen}] = finished
		if it.Action == action.Delete && !finished {
			oldStays[it.ID] = true
		}
	}
	left := p.Filter(func(it *plan.Item) bool { return !done[it.Ref()] || (it.Action == action.Replace && oldStays[it.ID]) })
	if len(o.Items) > 0 { // The run has stored the parameters without these.
		left.Template.Reset = nil
	}
	return left
}
