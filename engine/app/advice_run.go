package app

import (
	"context"
	"slices"
	"strconv"

	"reclaim/engine/deploy"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// An attempt is the run of a change, with what it was allowed.
type attempt struct {
	change *Change
	part   *plan.Plan
	only   []string
	grants plan.Grants

	passedAlarms []string
	ending       deploy.Ending // of the run, or of its automatic rollback
}

// end keeps how a run has ended, and tells its rollout what is left.
func (at *attempt) end(e deploy.Ending) {
	at.ending = e
	at.change.rollout.noteLeft(at.left())
}

func (at *attempt) wasRolledBack() bool { return at.ending.Plan.Verb != at.part.Verb }

// outcome is that of the change itself. However an automatic rollback has ended, the deploy has failed, and all of it is still to do.
func (at *attempt) outcome() *deploy.Outcome {
	if at.wasRolledBack() {
		return &deploy.Outcome{Exits: []int{deploy.ExitError}}
	}
	return &at.ending.Outcome
}

func (at *attempt) left() *plan.Plan {
	return withoutAnswered(remaining(at.part, at.outcome()), at.grants)
}

func (at *attempt) hasStoppedShort() bool {
	return at.ending.Exit != deploy.ExitDone || at.wasRolledBack()
}

func (at *attempt) hasFailed() bool { return slices.Contains(at.outcome().Exits, deploy.ExitError) }

// An aftermath is what the stacks of one command have done.
type aftermath struct {
	attempts []*attempt // in the order in which they have ended
	reached  []*Step    // whose turn has come, even if they had nothing to run; nil for a single stack
	// hasWorkLeft says that a stack has stopped short, or that an interrupt has kept one from its turn.
	hasWorkLeft bool
}

// adviseOnRun is for a run without a plan, such as a recovery.
func (a *App) adviseOnRun(ctx context.Context, e deploy.Ending) command.Suggestions {
	advice := firstCommands(e)
	if e.Exit == deploy.ExitStore {
		return advice
	}
	a.addResumption(ctx, &advice, e)
	advice.Add(a.adviseOnWayBack(ctx, e, nil)...)
	return append(advice, forgetCommands(e)...)
}

// adviseOnEnding gives the advice of a run's last event. Among several stacks that is only the stack's own commands, since the others
// are still to end; see adviseOnApp.
func (a *App) adviseOnEnding(ctx context.Context, at *attempt) command.Suggestions {
	if at.change.rollout != nil {
		return append(firstCommands(at.ending), forgetCommands(at.ending)...)
	}
	return a.adviseOnAftermath(ctx, aftermath{attempts: []*attempt{at}})
}

// adviseOnApp advises once for several stacks, after the last has ended.
// Where no run leads on, as when a stack was left out or not reached, the plans do.
func (a *App) adviseOnApp(ctx context.Context, r *Rollout, after aftermath) command.Suggestions {
	advice := a.adviseOnAftermath(ctx, after)
	aRunLeadsOn := len(advice) > 0 && slices.ContainsFunc(after.attempts, (*attempt).hasStoppedShort)
	if after.hasWorkLeft && !aRunLeadsOn {
		return append(a.adviseOnRollout(ctx, r, "", after.reached), advice...)
	}
	return advice
}

// adviseOnAftermath returns the commands to suggest after the runs of some plans, in the order in which to run them.
func (a *App) adviseOnAftermath(ctx context.Context, after aftermath) (advice command.Suggestions) {
	for _, at := range after.attempts {
		advice.Add(firstCommands(at.ending)...)
	}
	if slices.ContainsFunc(after.attempts, func(at *attempt) bool { return at.ending.Exit == deploy.ExitStore }) {
		return advice
	}
	stoppedEarly := lists.Filter(after.attempts, func(at *attempt) bool { return at.ending.AlarmStop != nil && at.ending.AlarmStop.Early })
	if len(stoppedEarly) > 0 && len(advice) == 0 {
		return a.adviseOnEarlyAlarm(ctx, stoppedEarly[0].ending.AlarmStop, stoppedEarly[0])
	}
	var waysBack, forgetting command.Suggestions
	for _, at := range after.attempts {
		back := a.adviseOnWayBack(ctx, at.ending, at)
		if at.ending.AlarmStop != nil { // The release itself is in doubt, so the way back comes before another try of it.
			advice.Add(back...)
		} else {
			waysBack.Add(back...)
		}
		forgetting.Add(forgetCommands(at.ending)...)
	}
	a.addGoingOn(ctx, &advice, after)
	a.addGoingBack(ctx, &advice, after)
	return slices.Concat(advice, waysBack, forgetting)
}

// firstCommands are those without which a stack gets no further.
func firstCommands(e deploy.Ending) (advice command.Suggestions) {
	stack := e.Run.Stack.String()
	if e.Renew != "" {
		advice.Add(command.Verbatim(e.Renew))
	}
	if e.Exit == deploy.ExitStore { // The lock stays, so no other command would work.
		return append(advice, command.Words("recover", stack, "--take-lock", e.Run.ID))
	}
	if needsRecovering(e) {
		recovery := command.Words("recover", stack)
		if e.Run.Verb == record.VerbRecover { // It would look like the command that has just ended.
			recovery = remarked(recovery, words.RecoverShowsChoices)
		}
		advice.Add(recovery)
	}
	if slices.Contains(e.Exits, deploy.ExitLocked) {
		advice.Add(command.Words("status", stack))
	}
	return advice
}

func needsRecovering(e deploy.Ending) bool {
	return slices.Contains(e.Exits, deploy.ExitUncertain) && e.Uncertain
}

// addGoingOn continues a deploy or destroy, once for all its stacks. It leaves that to a first command which says how to go on.
// A stack that has failed counts before one that lacks an approval, since only a new plan knows what it has left.
func (a *App) addGoingOn(ctx context.Context, advice *command.Suggestions, after aftermath) {
	stopped := lists.Filter(after.attempts, func(at *attempt) bool {
		waits := needsRecovering(at.ending) || slices.Contains(at.ending.Exits, deploy.ExitLocked)
		return at.part.Verb != plan.VerbRollback && at.hasStoppedShort() && !waits
	})
	stopped = lists.Or(lists.Filter(stopped, (*attempt).hasFailed), stopped)
	if len(stopped) == 0 {
		return
	}
	last := stopped[len(stopped)-1]
	if len(last.part.Removes) > 0 {
		advice.Add(a.orphansCommand(ctx, last.change, last.outcome()))
		return
	}
	a.addRetry(ctx, advice, last, after.reached)
}

// addGoingBack continues the rollbacks that have run. An automatic one is of its stack alone. One by hand goes on once for all stacks.
func (a *App) addGoingBack(ctx context.Context, advice *command.Suggestions, after aftermath) {
	var back, stopped []*attempt
	for _, at := range after.attempts {
		e := at.ending
		isUnfinished := e.Exit != deploy.ExitDone || e.Plan.LeavesUpdates
		switch {
		case e.Plan.Verb != plan.VerbRollback:
		case at.wasRolledBack() && isUnfinished:
			a.addRestOfRollback(ctx, advice, at, nil)
		case at.wasRolledBack():
			a.addRestOfRelease(ctx, advice, &Change{Plan: e.Plan})
		case isUnfinished:
			stopped = append(stopped, at)
		default:
			back = append(back, at)
		}
	}
	if len(stopped) > 0 {
		a.addRestOfRollback(ctx, advice, stopped[0], after.reached)
	}
	for i, at := range slices.Backward(back) {
		if isLast := i == len(back)-1; isLast && isAllBack(at.change.rollout, back) {
			a.addRestOfRelease(ctx, advice, at.change)
		} else {
			a.addImportersOfRenewed(ctx, advice, at.change)
		}
	}
}

// forgetCommands offer a way out of failed deletes that may never succeed.
func forgetCommands(e deploy.Ending) (lines command.Suggestions) {
	for _, it := range e.Items {
		if it.Action == action.Delete && it.Result == event.Failed && len(lines) < maxListed {
			forget := command.Words("state", "forget", e.Run.Stack.String(), it.ID, "--gen", strconv.Itoa(it.Gen))
			lines = append(lines, remarked(forget, words.ForgetIfUndeletable))
		}
	}
	return lines
}

// adviseOnIdle is for a change that had nothing to run. Only a blocked resource, or the limits of a rollback, leave something to do.
// One of several stacks leaves that to adviseOnApp.
func (a *App) adviseOnIdle(ctx context.Context, c *Change, part *plan.Plan) command.Suggestions {
	hasWorkLeft := part.CountBlocked() > 0 || part.LeavesUpdates
	if !hasWorkLeft || c.rollout != nil {
		return nil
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
		return a.adviseOnRollout(ctx, c.rollout, c.rollout.Selection.File, nil)
	case len(part.Removes) > 0: // It removes orphans, and the refusal names the flags.
		return nil
	}
	fresh := a.invocation(c)
	fresh.Only = lists.Or(fresh.Only, a.Asked.Only)
	run := fresh
	if c.asked.Verb == "" && part.Verb == plan.VerbDeploy {
		run = a.invocationOfSaved(c.Plan, words.Short(c.Plan.Fingerprint))
		run.Only = a.Asked.Only
	}
	return a.adviseOn(ctx, prospectOf(fresh, c, part), run)
}
