package app

import (
	"context"

	"reclaim/engine/deploy"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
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

// adviseOnDeadRun resumes a run. That command shows its plan, and advises if it cannot get further.
func (a *App) adviseOnDeadRun(ctx context.Context, dead *record.Execution) command.Advice {
	advice, _ := read(ctx, a, func(v record.View) (resuming command.Advice, _ error) { // the recovery counts even if this read fails
		if args, loses := a.resumption(v, dead, dead.Stack.String()); args != nil {
			resuming.AddLosing(a.Line(args...), loses)
		}
		return resuming, nil
	})
	return advice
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
