package app

import (
	"context"
	"slices"
	"strings"

	"reclaim/engine/deploy"
	"reclaim/engine/model/names"
	"reclaim/engine/model/record"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/support/command"
)

// The advice on an earlier run that did not get through, from what the store has of it.

// addResumption continues after a run without a plan: with that run, with the one that it interrupted, or as the stack's status says.
func (a *App) addResumption(ctx context.Context, advice *command.Advice, e deploy.Ending) {
	stack := e.Run.Stack.String()
	waitsForOther := len(advice.Next) > 0 && e.Renew == ""
	var rest command.Advice
	if e.Run.Verb == record.VerbImport && e.Exit != deploy.ExitDone {
		rest.Add(a.Line(e.Run.ResumeArgs(stack)...))
	}
	if e.Run.Basis.Leave != nil && e.Exit != deploy.ExitDone {
		rest = a.adviseOnLeaving(ctx, e)
	}
	if dead := e.Interrupted; dead != nil {
		advice.Add(a.recoveriesOfSame(ctx, dead)...)
		rest.Join(a.adviseOnDeadRun(ctx, dead))
	}
	if e.Run.Verb == deploy.RecoverVerb && len(rest.Next) == 0 && !waitsForOther {
		status, _ := a.Status(ctx, e.Run.Stack) // likewise
		rest = status.Advice
	}
	advice.Join(rest)
}

// adviseOnDeadRun resumes a run, unless it is a rollback that has done all that it can.
func (a *App) adviseOnDeadRun(ctx context.Context, dead *record.Execution) command.Advice {
	if stuck := a.stuckRollback(ctx, dead); stuck != nil {
		if recreating := a.adviseOnRecreating(ctx, stuck); len(recreating.Next) > 0 {
			return recreating
		}
	}
	advice, _ := read(ctx, a, func(v record.View) (resuming command.Advice, _ error) { // the recovery counts even if this read fails
		if args, loses := a.resumption(v, dead, dead.Stack.String()); args != nil {
			resuming.AddLosing(a.Line(args...), loses)
		}
		return resuming, nil
	})
	return advice
}

// stuckRollback returns the plan of the rest of a rollback, if that only has what cannot be rolled back. After an error it is nil,
// and the rollback itself says what it lacks.
func (a *App) stuckRollback(ctx context.Context, run *record.Execution) *plan.Plan {
	if run.Of == "" || run.Basis.AsOf == "" {
		return nil
	}
	w, err := a.connect(ctx, run.Stack)
	if err != nil {
		return nil
	}
	c, err := a.planRollback(ctx, w, run.Of, true, secrets{})
	isGone := func(it *plan.Item) bool { return isBlockedChange(it) && it.Reason == verdict.NotRolledBack }
	if err != nil || !allWaitsForBlocked(c.Plan) || !c.Plan.Any(isGone) {
		return nil
	}
	return c.Plan
}

// recoveriesOfSame take the other locks of a dead run's process, which has worked on several stacks of an app.
func (a *App) recoveriesOfSame(ctx context.Context, dead *record.Execution) (lines []string) {
	locks, _ := a.Locks(ctx, "") // the next command reports an unreadable one
	for _, lock := range locks {
		if lock.Stack != dead.Stack && lock.Owner == dead.Owner {
			lines = append(lines, a.Locked(ctx, lock).Next...)
		}
	}
	return lines
}

// resumption returns the arguments that resume a run, and the data that they would leave behind without asking. They are nil for a deploy.
func (a *App) resumption(v record.View, run *record.Execution, stack string) (args []string, loses string) {
	args = run.ResumeArgs(stack)
	if args == nil {
		return nil, ""
	}
	if run.Request != nil { // It is the destroy of an app.
		args = a.invocationOfRun(v, run).Args()
	}
	if p, _ := plan.Load(v, run.Plan); p != nil { // the store keeps only the newest plans
		loses = lostData(p.Filter(func(it *plan.Item) bool { return it.LeavesData }))
	}
	return args, loses
}

// lastAsked returns the last run that was asked to change a stack, or nil. An automatic rollback does not count, and neither does one that
// leaves the stack behind its exporters, since the deploy is still to be finished.
func lastAsked(v record.View, runs []record.Execution) *record.Execution {
	for i, r := range slices.Backward(runs) {
		wasAsked := r.Plan != "" || r.Request != nil // A move between stacks has the request of its deploy, but no plan.
		leavesDeployOpen := r.Of != "" && (isAutomatic(&r, runs) || hasOutdatedImport(v, r.Stack))
		if wasAsked && !leavesDeployOpen {
			return &runs[i]
		}
	}
	return nil
}

// isAutomatic reports whether a rollback was started by the deploy that it undoes.
func isAutomatic(rollback *record.Execution, runs []record.Execution) bool {
	return slices.ContainsFunc(runs, func(r record.Execution) bool {
		return r.ID == rollback.Of && r.Owner == rollback.Owner && r.Request != nil && r.Request.RollsBack()
	})
}

func hasOutdatedImport(v record.View, stack record.StackID) bool {
	uses, _ := state.UsesBy(v, stack) // "state check" reports what cannot be read
	return slices.ContainsFunc(uses, func(u state.Use) bool { return u.IsOutdatedImportFrom(u.Of) })
}

// retryOf returns what a stack's last run was asked for, if that is of a deploy which did not get through. Both may be nil.
func (a *App) retryOf(v record.View, last *record.Execution) *command.Invocation {
	if !isStoppedDeploy(last) {
		return nil
	}
	inv := a.invocationOfRun(v, last)
	if inv.Verb == "" {
		return nil
	}
	inv.NoRefresh = false
	hasStoredParameters := !last.Refused && !inv.RollsBack()
	if hasStoredParameters && !isOfSeveral(last) {
		inv.Reset = nil
	}
	return &inv
}

func isStoppedDeploy(run *record.Execution) bool {
	isDeploy := run != nil && run.Request != nil && run.Request.Verb == command.Deploy
	return isDeploy && (run.Ended.IsZero() || run.Exit != deploy.ExitDone)
}

func isOfSeveral(run *record.Execution) bool {
	return run.Request != nil && len(run.Request.Targets) > 0
}

// stoppedInApp returns the run of another stack, if a deploy of the app has stopped there since this stack's last run. It may be nil.
func stoppedInApp(v record.View, runs []record.Execution) *record.Execution {
	own := lastAsked(v, runs)
	deployed := record.LastDeploy(runs)
	if own == nil || deployed == nil {
		return nil
	}
	for _, name := range deployed.Basis.AppStacks {
		theirs, _ := v.Executions(record.StackID{Name: name, Scope: own.Stack.Scope}) // "state check" reports what cannot be read
		last := lastAsked(v, theirs)
		if !isStoppedDeploy(last) || !isOfSeveral(last) {
			continue
		}
		isTogether := own.Verb == record.VerbDeploy && last.Owner == own.Owner
		wasLeftBehind := last.Began.After(own.Began) && mayName(last.Request.Targets, own.Stack.Name)
		if isTogether || wasLeftBehind {
			return last
		}
	}
	return nil
}

// mayName reports whether the targets of an app's deploy are the whole app, or fit a stack. An app may have other stages too.
func mayName(targets []string, stack string) bool {
	fits := func(path string) bool { return names.Glob(strings.ReplaceAll(path, "/", "-"))(stack) }
	return len(targets) == 1 || slices.ContainsFunc(targets, fits)
}
