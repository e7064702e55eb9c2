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

func count(run *record.Run, r event.Result) int { return run.Counts[string(r)] }

// Failed reports whether a run failed. Its exit code alone does not tell, because "blocked" outranks "failed".
func Failed(run *record.Run) bool {
	failedAndBlocked := run.Exit == deploy.ExitBlocked && count(run, event.Failed) > 0
	return run.Exit == deploy.ExitError || failedAndBlocked
}

// Partial reports whether a run stopped short only because some changes were not approved.
func Partial(run *record.Run) bool {
	if run.Exit != deploy.ExitBlocked || Failed(run) {
		return false
	}
	return run.LeftOut > 0 && run.LeftOut == count(run, event.Blocked)+count(run, event.Stale)
}

// onlyDroppedRecords reports whether a finished destroy has kept every object, as the end of a trial does.
func onlyDroppedRecords(run *record.Run) bool {
	isFinishedDestroy := run.Verb == record.VerbDestroy && run.Exit == deploy.ExitDone
	return isFinishedDestroy && count(run, event.Kept) > 0 && count(run, event.Done) == 0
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
func Ended(run *record.Run) string {
	switch {
	case run.Ended.IsZero():
		return "did not finish"
	case run.OutputsFailed:
		return OutputFailed
	case run.CleanUpLeft && run.Exit == deploy.ExitError:
		return "live, clean-up failed"
	case run.CleanUpLeft && run.Exit == deploy.ExitBlocked:
		return "live, clean-up left"
	case Failed(run):
		return Ending(run.Verb, deploy.ExitError)
	case Partial(run) && run.Refused:
		return "not approved"
	case Partial(run):
		return "done in part"
	case run.Refused && len(run.Counts) == 0: // It ended before its first resource, for example because its plan was stale.
		return "blocked"
	case onlyDroppedRecords(run):
		return nothingDeleted
	}
	return Ending(Verb(run), run.Exit)
}

// RunCounts is Counts for a stored run. It tells what was left out from what was blocked.
func RunCounts(run *record.Run) string {
	if run.LeftOut == 0 || run.Counts == nil {
		return Counts(run.Counts)
	}
	counts := maps.Clone(run.Counts)
	counts[string(event.Blocked)] -= run.LeftOut
	return words.Join(", ", Counts(counts), fmt.Sprint(run.LeftOut, " left out"))
}

// Unfinished says why a destroy or rollback still has resources to delete. resources is how many the stack has now.
// That is the count to show for a destroy, because a clean-up may have deleted some since.
func Unfinished(run *record.Run, resources int) string {
	if !Partial(run) {
		return run.Verb + " " + Ended(run)
	}
	if run.Verb != record.VerbDestroy {
		resources = run.LeftOut + count(run, event.Skipped)
	}
	return run.Verb + " left " + words.Count(resources, "resource")
}

// Gaps says what is no longer known of a past run, or "".
func Gaps(run *record.Run, past *stackinfo.Past) string {
	var gaps []string
	if past.Retold && len(past.Steps) > 0 {
		gaps = append(gaps, "This machine has no recording of the run. The times shown come from the run's journal.")
	}
	if past.Plan == nil && run.Plan != "" {
		gaps = append(gaps, "The store no longer keeps its plan, which had the old and new values.")
	}
	return strings.Join(gaps, " ")
}

// Commit names the git commit of a run, or is "". The row has a * if the work tree had changes.
func Commit(run *record.Run) Text {
	git := run.Basis.Git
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
