package advise

import (
	"context"

	"reclaim/engine/deploy"
	"reclaim/engine/model/record"
	"reclaim/engine/support/command"
	"reclaim/engine/support/optional"
)

// This file suggests how to resume an earlier, unfinished run, based on what the store has recorded.

// addResumption adds suggestions after a run that had no plan. It suggests resuming an unfinished import, or the
// interrupted run whose lock was taken. After a recovery, it falls back to the suggestions of the stack's status.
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
		needsTemplate := len(status.Uncertain) > 0 && !e.Uncertain // The status would suggest the same recovery again.
		if needsTemplate && status.Replan != nil {
			rest = command.Suggestions{status.Replan.Suggest()}
		}
	}
	advice.Add(rest...)
}

// onDeadRun suggests the command that resumes a run whose process died. It makes no plan, because that command shows its
// own plan and advice.
func (a *Adviser) onDeadRun(ctx context.Context, dead *record.Run) command.Suggestions {
	// A failed read only omits advice.
	advice := optional.Value(a.Read(ctx, func(v record.View) (resuming command.Suggestions, _ error) {
		if resume := a.stackInfo.Resumption(v, dead, dead.Stack.String()); resume != nil {
			resuming.Add(*resume)
		}
		return resuming, nil
	}))
	return advice
}

// recoveriesOfSame suggests recovering the other stacks that a dead run's process had locked.
func (a *Adviser) recoveriesOfSame(ctx context.Context, dead *record.Run) (lines command.Suggestions) {
	locks := optional.Value(a.Locks(ctx, ""))
	for _, lock := range locks {
		if lock.Stack != dead.Stack && lock.Owner == dead.Owner {
			lines = append(lines, a.AfterLock(ctx, lock))
		}
	}
	return lines
}
