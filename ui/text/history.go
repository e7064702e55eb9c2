package text

import (
	"fmt"
	"time"

	"reclaim/engine/app/stackinfo"
	"reclaim/engine/app/workspace"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/redact"
	"reclaim/engine/words"
	"reclaim/ui/text/describe"
)

// historyFold is how many runs, or steps of one, are listed before the rest is only counted.
const historyFold = 200

// History lists a stack's runs, each with what it set out to change. Only a run's first line starts with an ID, which
// scripts rely on. lock may be nil.
func (pg Page) History(stack record.StackID, runs []stackinfo.Release, lock *workspace.Lock) string {
	runs = redact.Apply(pg.Mask, runs)
	w := pg.open()
	w.line(bold, stack.String())
	if len(runs) == 0 {
		w.para(0, plain, "No runs yet.")
	}
	folded(w, runs, historyFold, "and %d older ones; --all lists them", func(of *stackinfo.Release) {
		r := describe.TellRelease(*of)
		run := &r.Runs[0]
		lead, byline := leadAndByline(r, describe.Who(run.Owner))
		w.linef("%-11s %-9s %s", run.ID, verbOf(run), lead)
		end, t := endOf(run, r.Ending, lock)
		w.para(12, t, end)
		w.para(12, faint, byline)
		if len(r.Edits) > 0 {
			w.para(12, plain, w.spoken(r.What()))
		}
		w.para(12, bad, describe.Cause(event.Cause(run.Problems)))
	})
	return w.String()
}

// Releases lists the commands that have run in several stacks, each with what it set out to change.
func (pg Page) Releases(releases []stackinfo.Release) string {
	releases = redact.Apply(pg.Mask, releases)
	w := pg.open()
	if len(releases) == 0 {
		w.para(0, plain, "No runs yet.")
	}
	folded(w, releases, historyFold, "and %d older ones; --all lists them", func(of *stackinfo.Release) {
		r := describe.TellRelease(*of)
		t := bad
		if r.Succeeded() {
			t = good
		}
		lead, byline := leadAndByline(r, r.Runs[0].Owner.User)
		w.line(t, lead+"  "+r.Ending, "  "+w.spoken(r.What()))
		w.para(4, faint, byline)
		w.para(4, faint, r.RunIDs())
		w.para(4, bad, r.Cause())
	})
	return w.String()
}

// leadAndByline starts an entry with the release's name, and leaves its time and user to a later line. Without a name,
// those start the entry, and the byline is "".
func leadAndByline(r *describe.Release, who string) (lead, byline string) {
	began := words.Stamp(r.Runs[0].Began)
	if r.Name == "" {
		return words.Join("  ", began, who, r.Commit), ""
	}
	return r.Name, words.Join("; ", began+" by "+who, labelled("commit by ", r.Origin))
}

func verbOf(run *record.Run) string { return words.Join(" of ", describe.Verb(run), run.Of) }

func resultOf(run *record.Run) string {
	if run.LeftOut > 0 {
		return describe.RunCounts(run)
	}
	return run.Result
}

// endOf says how a run ended, as far as that is known. success is the wording for a run that succeeded.
func endOf(run *record.Run, success string, lock *workspace.Lock) (string, tone) {
	took := run.Ended.Sub(run.Began).Round(100 * time.Millisecond)
	switch {
	case !run.Ended.IsZero() && run.Exit == 0:
		return fmt.Sprintf("%s in %s: %s", success, took, run.Result), good
	case !run.Ended.IsZero():
		return fmt.Sprintf("%s (exit %d) after %s: %s", describe.Ended(run), run.Exit, took, resultOf(run)), bad
	case lock != nil && lock.RunID == run.ID:
		return "has the lock; its process is " + lock.Liveness(), warn
	case run.Result != "":
		return "did not finish: " + run.Result, bad
	default:
		return "no end is recorded", bad
	}
}
