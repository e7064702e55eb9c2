package advise

import (
	"context"

	"reclaim/engine/app/workspace"
	"reclaim/engine/deploy"
	"reclaim/engine/model/record"
	"reclaim/engine/support/command"
	"reclaim/engine/support/optional"
)

// The advice on an earlier run that did not get through, from what the store has of it.

// addResumption continues after a run without a plan: with that run, with the one that it interrupted, or as the stack's status says.
func (a *Adviser) addResumption(ctx context.Context, advice *command.Suggestions, e deploy.Ending) {
	stack := e.Run.Stack.String()
	waitsForOther := len(*advice) > 0 && e.Renew == ""
	var rest command.Suggestions
	if e.Run.Verb == record.VerbImport && e.Exit != deploy.ExitDone {
		rest.Add(command.Words(e.Run.ResumeArgs(stack)...))
	}
	if dead := e.Interrupted; dead != nil {
		advice.Add(a.recoveriesOfSame(ctx, dead)...)
		rest.Add(a.onDeadRun(ctx, dead)...)
	}
	if e.Run.Verb == record.VerbRecover && len(rest) == 0 && !waitsForOther {
		status := optional.Value(a.stackInfo.Status(ctx, e.Run.Stack))
		rest = status.Suggestions
	}
	advice.Add(rest...)
}

// onDeadRun resumes a run. That command shows its plan, and advises if it cannot get further.
func (a *Adviser) onDeadRun(ctx context.Context, dead *record.Execution) command.Suggestions {
	advice := optional.Value(workspace.Read(ctx, a.Workspace, func(v record.View) (resuming command.Suggestions, _ error) { // the recovery counts even if this read fails
		if resume := a.stackInfo.Resumption(v, dead, dead.Stack.String()); resume != nil {
			resuming.Add(*resume)
		}
		return resuming, nil
	}))
	return advice
}

// recoveriesOfSame take the other locks of a dead run's process, which has worked on several stacks of an app.
func (a *Adviser) recoveriesOfSame(ctx context.Context, dead *record.Execution) (lines command.Suggestions) {
	locks := optional.Value(a.Locks(ctx, ""))
	for _, lock := range locks {
		if lock.Stack != dead.Stack && lock.Owner == dead.Owner {
			lines = append(lines, a.AfterLock(ctx, lock))
		}
	}
	return lines
}
