package tui

import (
	"cmp"
	"context"
	"fmt"
	"strings"

	"reclaim/engine/model/record"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/ui/text/describe"
	"reclaim/ui/tui/theme"
	"reclaim/ui/tui/widget"
)

// releasesScreen is the history of an app or a stage: one row for each command, over all its stacks. Adjacent attempts of one
// release share a row.
type releasesScreen struct {
	view
	name     string
	stacks   []record.StackID
	runsSeen int // model.runsEnded at the last read
}

func (m *model) openReleases(a *appRow) {
	s := &releasesScreen{view: m.newView(record.StackID{}), name: a.word(), stacks: a.ids()}
	s.command = m.app.Line(lists.Without([]string{"history", a.stage}, "")...)
	m.open(s)
	s.refresh()
}

// tick reads again only after a run of ours, since each read decodes every plan.
func (s *releasesScreen) tick() {
	if s.idle() && s.runsSeen != s.runsEnded {
		s.refresh()
	}
}

func (s *releasesScreen) refresh() {
	s.runsSeen = s.runsEnded
	load(&s.view, "reading the store", func(ctx context.Context) ([]*describe.Release, error) {
		releases, err := s.app.StackInfo.Releases(ctx, s.stacks)
		if err != nil {
			return nil, err
		}
		releases, err = s.app.StackInfo.FoldAttempts(ctx, releases)
		return lists.Map(releases, describe.TellRelease), err
	}, func(releases []*describe.Release) { s.list.Set(lists.Map(releases, s.row)) })
}

func (s *releasesScreen) row(r *describe.Release) widget.Row {
	row := s.runRow(r.Worst, r.Commit, r.Lock)
	if !r.Succeeded() && !row.Urgent { // Its runs have succeeded, but a stack never started.
		row.Mark = "!"
		row.State = theme.Plain
		row.Urgent = true
	}
	row.Key = r.Runs[0].ID
	row.Type = r.Runs[0].Owner.User
	ending := r.Ending
	if len(r.Attempts) > 0 {
		ending += fmt.Sprintf(" (%d attempts)", len(r.Attempts)+1)
	}
	row.Text = words.Join(": ", ending, r.What())
	row.Values = func() string {
		return r.RunIDs() + " " + r.Runs[0].Basis.Git.Subject + " " + strings.Join(lists.Map(r.Attempts, s.attemptLine), " ")
	}
	row.Data = r
	return row
}

// attemptLine describes an earlier attempt of a release.
func (s *releasesScreen) attemptLine(r *describe.Release) string {
	first := &r.Runs[0]
	who := words.Join(" ", s.ago(first.Began), r.Commit, "by", first.Owner.User)
	return who + ", " + words.Join(": ", r.Ending, r.What()) + " (" + r.RunIDs() + ")"
}

func (s *releasesScreen) subject() record.StackID {
	if r := current[*describe.Release](&s.view); r != nil {
		return r.Worst.Stack
	}
	return record.StackID{}
}

func (s *releasesScreen) crumb() string { return s.name + " history" }

func (s *releasesScreen) frame() widget.Frame {
	f := widget.Frame{Title: "Releases: newest first"}
	f.Scope = someScopes(lists.Map(s.stacks, where))
	d := &f.Detail
	r := current[*describe.Release](&s.view)
	if r == nil {
		if s.busy == "" {
			d.Lead.Say(theme.Plain, "Nothing has run in this app yet.")
		}
		return f
	}
	first := &r.Runs[0]
	d.Title = capital(describe.Verb(first)) + " by " + describe.Who(first.Owner)
	d.Lead.Say(theme.Bad, r.Cause())
	d.Body.Labelled("began", s.clock(first.Began))
	d.Body.Labelled("commit", describe.Commit(first).Full)
	d.Body.Labelled("subject", describe.CommitStory(first.Basis.Git))
	d.Body.Labelled("runs", r.RunIDs())
	edits := lists.Map(r.Edits[:min(len(r.Edits), listedInDetail)], func(e *describe.Entry) listedEntry {
		return listedEntry{roleOf(e.Class), e.Sign, e.Stack.Path, e.Label, e.SaysWithNoun()}
	})
	d.Body.Section("ITS PLAN", entryText(edits))
	d.Body.Say(theme.Dim, counted("and %d more", len(r.Edits)-listedInDetail))
	var attempts widget.Text
	for _, attempt := range r.Attempts {
		attempts.Say(theme.Plain, s.attemptLine(attempt))
	}
	d.Body.Section("EARLIER ATTEMPTS", attempts)
	return f
}

func (s *releasesScreen) keys() widget.Keys {
	r := current[*describe.Release](&s.view)
	off := s.waiting()
	var undoable []record.Run
	if r == nil {
		off = cmp.Or(off, "No release is selected.")
	} else {
		undoable = r.Undoable()
		for _, attempt := range r.Attempts {
			undoable = append(undoable, attempt.Undoable()...)
		}
	}
	locked := cmp.Or(lists.Map(undoable, func(e record.Run) string { return s.home.lookup(e.Stack).whyLocked() })...)
	back := widget.Key{Names: "Z", Word: undoRelease, Help: "plan the release's rollback", Effect: widget.Acts,
		Off: cmp.Or(off, locked), Do: func() { s.openNamed(record.StackID{}, wholeRollback(&undoable[0])) }}
	return widget.Keys{
		{Names: "enter", Word: "timeline", Help: "what it did, and when", Off: off, Do: func() { s.openRun(r.Worst) }},
		back.OffIf(len(undoable) == 0, "Only a deploy that has changed something can be rolled back."),
		s.refreshKey(s.refresh),
	}
}
