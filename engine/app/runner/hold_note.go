package runner

import (
	"context"
	"slices"

	"reclaim/engine/app/prepare"
	"reclaim/engine/input/project"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/release"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
)

// holdNoteOf returns what a rollback tells the colleagues whose deploys it will stop. The rollback stores that, because
// their jobs may have no git history. The note of any other change is zero.
func (rn *Runner) holdNoteOf(ctx context.Context, c *prepare.Change, why string) record.HoldNote {
	p := c.Plan
	if p.Verb != plan.VerbRollback {
		return record.HoldNote{}
	}
	note := record.HoldNote{Why: why, Since: p.ReturnsTo}
	isUndone := func(run *record.Run) bool { return slices.Contains(p.Undone, run.ID) && run.Basis.Git.Commit != "" }
	runs := optional.Value(rn.Runs(ctx, p.Stack))
	undone := release.WithoutLaterHotfixes(lists.Where(runs, isUndone), runs, p.RolledBackRun)
	if len(undone) == 0 {
		return note
	}
	newest := undone[len(undone)-1].Basis.Git.Commit
	commits := optional.Value(project.CommitsBetween(ctx, rn.stackInfo.WorkTree(), note.Since, newest))
	note.SetCommits(lists.Map(commits, func(e project.LogEntry) record.Git { return record.Git{Subject: e.Subject, Author: e.Author} }))
	return note
}
