package tui

import (
	"fmt"

	"reclaim/engine/model/record"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/ui/text/describe"
	"reclaim/ui/tui/theme"
	"reclaim/ui/tui/widget"
)

// detail says what a release has changed, and how it has ended.
func (s *historyScreen) detail(r *describe.Release) (d widget.Detail) {
	first := &r.Runs[0]
	d.Title = capital(describe.Verb(first)) + " by " + describe.Who(first.Owner)
	if r.Reversal != nil && first.Verb == record.VerbRollback {
		d.Lead = releaseText(s.canvas.DetailWidth(), s.lineOfRun(dim("undoes"), r.Reversal.From), s.lineOfRun(dim("back to"), r.Reversal.To),
			releaseLine{label: dim("why"), name: first.Basis.HoldNote.Why})
	} else if git := first.Basis.Git; git.Subject != "" {
		d.Lead = widget.Text{line(strong(git.Subject), dim("  "+describe.CommitOrigin(git)))}
	}
	d.Lead.Say(theme.Bad, r.Cause())
	edits := lists.Map(r.Edits[:min(len(r.Edits), listedInDetail)], func(e *describe.Entry) listedEntry {
		listed := listedEntry{role: roleOf(e.Class), sign: e.Sign, name: e.Label, what: e.SaysWithNoun()}
		if s.isOfApp {
			listed.place = e.Stack.Path
		}
		return listed
	})
	d.Body = entryText(edits)
	d.Body.Say(theme.Dim, counted("and %d more", len(r.Edits)-listedInDetail))
	d.Body.Gap()
	if !r.Succeeded() {
		d.Body.Labelled("result", words.Join(": ", r.Ending, describe.RunCounts(r.Worst)))
	}
	when := s.clock(first.Began)
	if last := r.Runs[len(r.Runs)-1]; !last.Ended.IsZero() {
		when += fmt.Sprintf(", took %s, exit code %d", describe.Stopwatch(last.Ended.Sub(first.Began)), r.Worst.Exit)
	}
	d.Body.Labelled("began", when)
	if first.Of == "" {
		d.Body.Labelled("commit", describe.Commit(first).Full)
	}
	d.Body.Labelled("runs", r.RunIDs())
	d.Body.Labelled("only", some(first.Only))
	d.Body.Labelled("job", first.Owner.Job)
	var attempts widget.Text
	for _, attempt := range r.Attempts {
		attempts.Say(theme.Plain, s.attemptLine(attempt))
	}
	d.Body.Section("EARLIER ATTEMPTS", attempts)
	if !s.isOfApp && r.Succeeded() {
		d.Body.Labelled("template", s.shortPath(first.Template))
		d.Body.Section("OUTPUTS", outputText(first.Outputs))
	}
	return d
}

// attemptLine describes an earlier attempt of a release.
func (s *historyScreen) attemptLine(r *describe.Release) string {
	first := &r.Runs[0]
	who := words.Join(" ", s.ago(first.Began), quoted(first.Basis.Git.Title()), "by", first.Owner.User)
	return who + ", " + words.Join("; ", words.Join(": ", r.Ending, r.What()), r.Cause()) + " (" + r.RunIDs() + ")"
}
