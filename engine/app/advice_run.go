package app

import (
	"context"
	"slices"
	"strconv"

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

// An attempt is a change with what its run was allowed. It is nil for a run without a plan, such as a recovery.
type attempt struct {
	change *Change
	part   *plan.Plan
	only   []string
	grants plan.Grants

	passedAlarms []string
	outlast      func() // waits for the other stacks of the deploy; nil if it is in none
	rollsBack    bool   // by itself, if it fails
}

// adviseOnRun returns the commands to suggest after a run, in the order in which to run them.
func (a *App) adviseOnRun(ctx context.Context, e deploy.Ending, at *attempt) (advice command.Suggestions) {
	stack := e.Run.Stack.String()
	if e.Renew != "" {
		advice.Add(command.Verbatim(e.Renew))
	}
	if e.Exit == deploy.ExitStore { // The lock stays, so no other command would work.
		advice.Add(command.Words("recover", stack, "--take-lock", e.Run.ID))
		return advice
	}
	var first command.Suggestions
	if slices.Contains(e.Exits, deploy.ExitUncertain) && e.Uncertain {
		line := command.Words("recover", stack)
		if e.Run.Verb == deploy.RecoverVerb { // It would look like the command that has just ended.
			line = remarked(line, words.RecoverShowsChoices)
		}
		first = append(first, line)
	}
	if slices.Contains(e.Exits, deploy.ExitLocked) {
		first = append(first, command.Words("status", stack))
	}
	advice.Add(first...)
	if e.AlarmStop != nil && e.AlarmStop.Early && len(advice) == 0 {
		return a.adviseOnEarlyAlarm(ctx, e, at)
	}
	back := a.adviseOnWayBack(ctx, e, at)
	if e.AlarmStop != nil { // The release itself is in doubt, so the way back comes before another try of it.
		advice.Add(back...)
		back = nil
	}
	if at == nil {
		a.addResumption(ctx, &advice, e)
	} else {
		a.addGoingOn(ctx, &advice, e, at, len(first) > 0)
	}
	advice.Add(back...)
	advice.Add(a.forgetCommands(e.Run.Stack, e.Items)...)
	return advice
}

// addGoingOn continues after a run of a plan. waits is set if another command must come first, which then says how to go on.
func (a *App) addGoingOn(ctx context.Context, advice *command.Suggestions, e deploy.Ending, at *attempt, waits bool) {
	outcome := &e.Outcome
	isAutomaticRollback := e.Plan.Verb != at.part.Verb
	if isAutomaticRollback { // However that has ended, the deploy has failed, and all of it is still to do.
		outcome = &deploy.Outcome{Exits: []int{deploy.ExitError}}
	}
	left := withoutAnswered(remaining(at.part, outcome), at.grants)
	at.change.rollout.noteLeft(left)
	stoppedShort := e.Exit != deploy.ExitDone
	switch {
	case at.part.Verb == plan.VerbRollback:
	case waits, !stoppedShort && !isAutomaticRollback:
	case len(at.part.Removes) > 0:
		advice.Add(a.orphansCommand(ctx, at.change, &e.Outcome))
	default:
		a.addRetry(ctx, advice, at, left, outcome, isAutomaticRollback && slices.ContainsFunc(e.Items, wasKept))
	}
	switch {
	case e.Plan.Verb != plan.VerbRollback:
	case stoppedShort || e.Plan.LeavesUpdates:
		a.addRestOfRollback(ctx, advice, e, at.change)
	case !isAutomaticRollback:
		at.change.rollout.noteBack(e.Run.Stack)
		a.addRestOfRelease(ctx, advice, at.change)
	case at.outlast != nil:
		at.outlast()
		a.addRestOfRelease(ctx, advice, &Change{Plan: e.Plan}) // The other stacks of its deploy do not go back with it.
	}
}

func wasKept(it deploy.ItemResult) bool { return it.Result == event.Kept }

// addRetry repeats a deploy or destroy without the flags whose work is done. A deploy is planned first if it lacked no approval, or if its
// rollback has retained something. Only a new plan knows what the run has left, and so what the rest needs and loses.
func (a *App) addRetry(ctx context.Context, advice *command.Suggestions, at *attempt, left *plan.Plan, o *deploy.Outcome, retained bool) {
	c := at.change
	p := prospectOf(a.invocationOf(left), c, left)
	p.inv.TakeOver = takeOverValues(c.takeOversIn(left))
	if p.looksMoved() && c.asked.Verb != "" { // It is the command that the plan has suggested, too.
		p.inv = c.asked
	}
	p.inv.Only = stillNamed(at.only, left)
	isDeploy := left.Verb == plan.VerbDeploy
	wasApproved := at.grants.MissingFlags(left) == ""
	if isDeploy && wasApproved && onlyAwaitsUsers(o) { // They are among what --only leaves out.
		p.inv.Only = nil
	}
	p.inv.Moves = a.openMoves(ctx, a.invocation(c).Moves, c)
	// A pattern passes over a stack that has nothing left that it created (S25), so that stack must be named.
	leavesPattern := a.DestroysThrowaway() && !left.Any(func(it *plan.Item) bool { return it.Disposable })
	if c.rollout != nil && !leavesPattern {
		p = a.prospectOfRollout(c.rollout)
		if len(p.changes) == len(c.rollout.Steps) { // A stack without a plan may still need its move.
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
		planning = firstGiven(a.planWithStacksBehind(ctx, p.inv, c), planning)
	}
	needsNewPlan := isDeploy && (wasApproved || retained)
	if needsNewPlan && !p.looksMoved() {
		advice.Add(planning...)
		return
	}
	rest := a.adviseOn(ctx, p, p.inv)
	needsChoice := p.looksMoved() || p.parts.Merged().Any((*plan.Item).InDoubt)
	switch {
	case len(rest) > 0, onlyForbidden:
	case !needsChoice: // Only what is blocked is left. This is the command to run once a person has changed that.
		rest.Add(p.inv.Suggest())
	case isDeploy && !slices.Equal(o.Exits, []int{deploy.ExitBlocked}): // Or a rollback would stand first, as if it were the way on.
		rest.Add(planning...)
	}
	advice.Add(rest...)
	if c.rollout != nil && leavesPattern { // for the stacks that have not started
		advice.Add(a.invocationOfRollout(c.rollout).Suggest())
	}
}

// openMoves returns the values of --move that some changes were asked for, unless all their moves are carried out.
func (a *App) openMoves(ctx context.Context, values []string, changes ...*Change) []string {
	for _, c := range changes {
		pending, err := read(ctx, a, func(v record.View) ([]record.Move, error) { return move.Pending(v, c.Plan.Stack.Scope, c.Plan.Moves) })
		if len(pending) > 0 || err != nil {
			return values
		}
	}
	return lists.Filter(values, func(value string) bool { return value == plan.MoveNone })
}

// addRestOfRollback finishes a rollback, by hand or automatic.
func (a *App) addRestOfRollback(ctx context.Context, advice *command.Suggestions, e deploy.Ending, c *Change) {
	if c.Plan.Verb == plan.VerbRollback && c.rollout != nil { // Its own rollback would forget the other stacks.
		p := a.prospectOfRollout(c.rollout)
		advice.Add(a.adviseOn(ctx, p, p.inv)...)
		return
	}
	left := remaining(e.Plan, &e.Outcome)
	inv := a.invocationOf(left)
	inv.Only = stillNamed(e.Run.Only, left)
	wasBlocked := slices.ContainsFunc(e.Items, func(it deploy.ItemResult) bool { return it.Result == event.Blocked })
	if wasBlocked && len(inv.Only) == 0 { // The run may have met what its plan could not know, and the same command would stop there again.
		again, _, err := a.rollbackAfter(c, inv.UndoUpdates)(ctx, left.RolledBackRun)
		if err == nil {
			left = again
		}
	}
	advice.Add(a.adviseOn(ctx, prospectOf(inv, &Change{workspace: c.workspace}, left), inv)...)
}

// orphansCommand continues a clean-up of orphans. If that has left only what is still in use, nothing but a deploy moves those users on.
func (a *App) orphansCommand(ctx context.Context, c *Change, o *deploy.Outcome) command.Suggestion {
	if onlyAwaitsUsers(o) {
		status, err := a.Status(ctx, c.Plan.Stack)
		if err == nil && status.Replan != nil {
			return status.Replan.Suggest()
		}
	}
	if c.orphanArgs != nil {
		return command.Words(c.orphanArgs...)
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

// forgetCommands offer a way out of failed deletes that may never succeed.
func (a *App) forgetCommands(stack record.StackID, items []deploy.ItemResult) (lines command.Suggestions) {
	for _, it := range items {
		if it.Action == action.Delete && it.Result == event.Failed && len(lines) < maxListed {
			forget := command.Words("state", "forget", stack.String(), it.ID, "--gen", strconv.Itoa(it.Gen))
			lines = append(lines, remarked(forget, words.ForgetIfUndeletable))
		}
	}
	return lines
}

// adviseOnIdle is for a change that had nothing to run. Only a blocked resource, or the limits of a rollback, leave something to do.
// outlast is as in an attempt.
func (a *App) adviseOnIdle(ctx context.Context, c *Change, part *plan.Plan, outlast func()) command.Suggestions {
	if part.CountBlocked() == 0 && !part.LeavesUpdates {
		return nil
	}
	hasOthers := c.rollout != nil && len(c.rollout.Steps) > 1
	if hasOthers && part.Verb == plan.VerbDeploy && !c.blocksOthers(part) { // They go on, and give their own advice.
		inv := a.invocationOfRollout(c.rollout)
		return a.adviseOn(ctx, prospectOf(inv, &Change{Plan: c.Plan, target: c.target, rollout: c.rollout}, part), inv)
	}
	if part.Verb != plan.VerbRollback && hasOthers && outlast != nil {
		outlast() // Otherwise the advice would be to do what the others are just doing.
	}
	if hasOthers { // The other stacks may run meanwhile, which outdates a saved plan.
		return a.adviseOnRollout(ctx, c.rollout, "")
	}
	idle := *c
	idle.OnlyOutputs = false
	return a.adviseOnRefusal(ctx, &idle, part)
}

// AdviseOnRefusal returns the commands that get further than one which sent nothing. part is what it selected of the change.
func (a *App) AdviseOnRefusal(ctx context.Context, c *Change, part *plan.Plan) command.Advice {
	return a.advice(a.adviseOnRefusal(ctx, c, part)...)
}

func (a *App) adviseOnRefusal(ctx context.Context, c *Change, part *plan.Plan) command.Suggestions {
	switch {
	case c.rollout != nil:
		return a.adviseOnRollout(ctx, c.rollout, c.rollout.selection.File)
	case len(part.Removes) > 0: // It removes orphans, and the refusal names the flags.
		return nil
	}
	fresh := a.invocation(c)
	fresh.Only = firstGiven(fresh.Only, a.Asked.Only)
	run := fresh
	if c.asked.Verb == "" && part.Verb == plan.VerbDeploy {
		run = a.invocationOfSaved(c.Plan, words.Short(c.Plan.Fingerprint))
		run.Only = a.Asked.Only
	}
	return a.adviseOn(ctx, prospectOf(fresh, c, part), run)
}
