package text

import (
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/redact"
	"reclaim/engine/words"
	"reclaim/ui/text/describe"
)

// This file names the releases of a rollback, at the top of its plan and above its last line:
//
//	undoes   "Fail fast on slow lookups" (682710ec), deployed 5m ago by ci
//	back to  "Give Shorten more memory" (42aed866), deployed 2h ago by ci
//
// Outside git and in public text, no subject is known. The plan's notes then name the runs and the commits.

// ReleaseName is describe.ReleaseName, without a subject that the page must not show.
func (pg Page) ReleaseName(deployed *record.Run) string {
	return describe.ReleaseName(redact.Apply(pg.Mask, deployed))
}

// RolledBack starts the result of a rollback that has succeeded. It is "" after any other command.
func (pg Page) RolledBack(r describe.Reversal) string {
	w := pg.open()
	w.reversal("undone", r)
	return w.String()
}

// reversal reports whether it has written anything.
func (w *page) reversal(undoneLabel string, r describe.Reversal) (isNamed bool) {
	r = redact.Apply(w.Mask, r)
	if r.Undone == nil || r.Undone.Basis.Git.Subject == "" {
		return false
	}
	story := func(run *record.Run) string {
		return describe.ReleaseName(run) + ", deployed " + words.Age(w.Now, run.Began) + " by " + run.Owner.User
	}
	f := w.labelledLines(0, len("back to  "))
	f.add(undoneLabel, story(r.Undone))
	if r.Target != nil {
		f.add("back to", r.TargetName(story(r.Target)))
	}
	return true
}

// planNotes writes some notes of a review. A rollback names its releases first, instead of the notes that name their runs.
func (w *page) planNotes(r review, notes []describe.Note) {
	isNamed := w.reversal("undoes", r.Reversal())
	if isNamed && !w.All {
		notes = slices.DeleteFunc(notes, describe.Note.NamesRollbackTarget)
	}
	w.notes(r.sentences(notes))
}
