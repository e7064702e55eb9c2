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
func (a *App) addResumption(ctx context.Context, advice *command.Suggestions, e deploy.Ending) {
	stack := e.Run.Stack.String()
	waitsForOther := len(*advice) > 0 && e.Renew == ""
	var rest command.Suggestions
	if e.Run.Verb == record.VerbImport && e.Exit != deploy.ExitDone {
		rest.Add(command.Words(e.Run.ResumeArgs(stack)...))
	}
	if dead := e.Interrupted; dead != nil {
		advice.Add(a.recoveriesOfSame(ctx, dead)...)
		rest.Add(a.adviseOnDeadRun(ctx, dead)...)
	}
	if e.Run.Verb == record.VerbRecover && len(rest) == 0 && !waitsForOther {
		status, _ := a.Status(ctx, e.Run.Stack) // likewise
		rest = status.next
	}
	advice.Add(rest...)
}

// adviseOnDeadRun resumes a run. That command shows its plan, and advises if it cannot get further.
func (a *App) adviseOnDeadRun(ctx context.Context, dead *record.Execution) command.Suggestions {
	advice, _ := read(ctx, a, func(v record.View) (resuming command.Suggestions, _ error) { // the recovery counts even if this read fails
		if resume := a.resumption(v, dead, dead.Stack.String()); resume != nil {
			resuming.Add(*resume)
		}
		return resuming, nil
	})
	return advice
}

// recoveriesOfSame take the other locks of a dead run's process, which has worked on several stacks of an app.
func (a *App) recoveriesOfSame(ctx context.Context, dead *record.Execution) (lines command.Suggestions) {
	locks, _ := a.Locks(ctx, "") // the next command reports an unreadable one
	for _, lock := range locks {
		if lock.Stack != dead.Stack && lock.Owner == dead.Owner {
			lines = append(lines, a.afterLock(ctx, lock))
		}
	}
	return lines
}

// resumption returns the command that resumes a run, with the data that it would leave behind without asking. It is nil for a deploy.
func (a *App) resumption(v record.View, run *record.Execution, stack string) *command.Suggestion {
	args := run.ResumeArgs(stack)
	if args == nil {
		return nil
	}
	resume := command.Words(args...)
	if run.Request != nil { // It is the destroy of an app.
		resume = a.invocationOfRun(v, run).Suggest()
	}
	if p, _ := plan.Load(v, run.Plan); p != nil { // the store keeps only the newest plans
		resume.Loses = lostData(p.Filter(func(it *plan.Item) bool { return it.LeavesData }))
	}
	return &resume
}
