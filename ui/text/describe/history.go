package describe

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"reclaim/engine/app/stackinfo"
	"reclaim/engine/deploy"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/runevents"
	"reclaim/engine/words"
)

// This file words how a stored run (a record.Run) has ended, for the history and for status. Start at Ended. A
// change is "left out" if it was not approved. The stored counts include such a change among the blocked ones.

func count(e *record.Run, r event.Result) int { return e.Counts[string(r)] }

// Failed reports whether a run failed. Its exit code alone does not tell, because "blocked" outranks "failed".
func Failed(e *record.Run) bool {
	failedAndBlocked := e.Exit == deploy.ExitBlocked && count(e, event.Failed) > 0
	return e.Exit == deploy.ExitError || failedAndBlocked
}

// Partial reports whether a run stopped short only because some changes were not approved.
func Partial(e *record.Run) bool {
	if e.Exit != deploy.ExitBlocked || Failed(e) {
		return false
	}
	return e.LeftOut > 0 && e.LeftOut == count(e, event.Blocked)+count(e, event.Stale)
}

// onlyDroppedRecords reports whether a finished destroy has kept every object, as the end of a trial does.
func onlyDroppedRecords(e *record.Run) bool {
	isFinishedDestroy := e.Verb == record.VerbDestroy && e.Exit == deploy.ExitDone
	return isFinishedDestroy && count(e, event.Kept) > 0 && count(e, event.Done) == 0
}

const nothingDeleted = "nothing deleted"

// Success is Ending for runs that have succeeded with these tasks.
func Success(verb string, tasks []*runevents.Task) string {
	has := func(r event.Result) bool {
		return slices.ContainsFunc(tasks, func(t *runevents.Task) bool { return t.Result == r })
	}
	if verb == record.VerbDestroy && has(event.Kept) && !has(event.Done) {
		return nothingDeleted
	}
	return Ending(verb, deploy.ExitDone)
}

// BadStillLive leads the status of a stack that a live bad release holds.
const BadStillLive = "bad, still live"

// OutputFailed is the ending of a deploy that is live, but could not resolve an output.
const OutputFailed = "live, output failed"

// Ended is Ending for a stored run.
func Ended(e *record.Run) string {
	switch {
	case e.Ended.IsZero():
		return "did not finish"
	case e.OutputsFailed:
		return OutputFailed
	case e.CleanUpLeft && e.Exit == deploy.ExitError:
		return "live, clean-up failed"
	case e.CleanUpLeft && e.Exit == deploy.ExitBlocked:
		return "live, clean-up left"
	case Failed(e):
		return Ending(e.Verb, deploy.ExitError)
	case Partial(e) && e.Refused:
		return "not approved"
	case Partial(e):
		return "done in part"
	case e.Refused && len(e.Counts) == 0: // It ended before its first resource, for example because its plan was stale.
		return "blocked"
	case onlyDroppedRecords(e):
		return nothingDeleted
	}
	return Ending(Verb(e), e.Exit)
}

// RunCounts is Counts for a stored run. It tells what was left out from what was blocked.
func RunCounts(e *record.Run) string {
	if e.LeftOut == 0 || e.Counts == nil {
		return Counts(e.Counts)
	}
	counts := maps.Clone(e.Counts)
	counts[string(event.Blocked)] -= e.LeftOut
	return words.Join(", ", Counts(counts), fmt.Sprint(e.LeftOut, " left out"))
}

// Unfinished says why a destroy or rollback still has resources to delete. resources is how many the stack has now.
// That is the count to show for a destroy, because a clean-up may have deleted some since.
func Unfinished(e *record.Run, resources int) string {
	if !Partial(e) {
		return e.Verb + " " + Ended(e)
	}
	if e.Verb != record.VerbDestroy {
		resources = e.LeftOut + count(e, event.Skipped)
	}
	return e.Verb + " left " + words.Count(resources, "resource")
}

// Gaps says what is no longer known of a past run, or "".
func Gaps(e *record.Run, past *stackinfo.Past) string {
	var gaps []string
	if past.Retold && len(past.Steps) > 0 {
		gaps = append(gaps, "This machine has no recording of the run. The times shown come from the run's journal.")
	}
	if past.Plan == nil && e.Plan != "" {
		gaps = append(gaps, "The store no longer keeps its plan, which had the old and new values.")
	}
	return strings.Join(gaps, " ")
}

// Commit names the git commit of a run, or is "". The row has a * if the work tree had changes.
func Commit(e *record.Run) Text {
	git := e.Basis.Git
	if git.Dirty {
		return Text{git.Short(), git.Commit + ", with changes that were not committed"}
	}
	return Text{git.Short(), git.Commit}
}

// CommitStory is what people recognize a commit by: "validate the basket (ana, on main)". It is "" if the store lacks that.
func CommitStory(git record.Git) string {
	return words.Join(" ", git.Subject, inBrackets(CommitOrigin(git)))
}

// CommitOrigin is a commit's author and branch: "ana, on main".
func CommitOrigin(git record.Git) string {
	if git.Branch == "" {
		return git.Author
	}
	return words.Join(", ", git.Author, "on "+git.Branch)
}

func inBrackets(text string) string {
	if text == "" {
		return ""
	}
	return "(" + text + ")"
}
