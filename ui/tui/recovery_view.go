package tui

import (
	"cmp"
	"path/filepath"
	"slices"

	"reclaim/engine/input/project"
	"reclaim/engine/model/record"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/ui/text/describe"
	"reclaim/ui/tui/theme"
	"reclaim/ui/tui/widget"
)

// rows lists the uncertain creates, and then the rest of the interrupted release.
func (s *recoveryScreen) rows() (rows []widget.Row) {
	if open := s.unanswered(); open > 0 {
		answered := counted(", %d answered", len(s.topics)-open)
		rows = append(rows, widget.Heading(theme.Warn, "UNCERTAIN: "+needYou(open)+answered, "choose with a number"))
	} else if len(s.topics) > 0 {
		rows = append(rows, widget.Heading(theme.Strong, "UNCERTAIN: all answered", ""))
	}
	for _, group := range []int{needsYou, ready} {
		rows = append(rows, lists.Map(lists.Filter(s.topics, func(t *topic) bool { return t.group == group }), s.topicRow)...)
	}
	if s.release != nil {
		s.release.showChecked(s.checkedSteps)
		rows = append(rows, s.release.rows(s.topics)...)
	}
	return rows
}

// topicRow fits a question into the columns of the release's rows.
func (s *recoveryScreen) topicRow(t *topic) widget.Row {
	row := s.row([]*topic{t})
	if t.decided() { // Before the name, a tick would mean that the resource is live.
		row.Note = row.Mark + " " + row.Note
	}
	row.Mark = stageMark(describe.StageUncertain.Mark(), cmp.Or(t.chosen, &answer{}).sign)
	row.Text = row.Type + ": " + row.Text
	row.Aside = widget.Aside{Role: row.Role, Full: row.Note, Short: row.Note}
	row.Type = ""
	row.Note = ""
	if s.release == nil {
		return row
	}
	row.Name = s.release.nameOf(t.finding)
	if s.release.hasSeveralStacks() {
		row.Place = s.release.pathOf(t.finding.Stack)
	}
	return row
}

func (s *recoveryScreen) frame() widget.Frame {
	f := s.sheet.frame()
	f.Question = len(s.topics) > 0
	f.Title = "Recover"
	f.Place = place(s.name(), plain("recover"))
	if r := s.release; r != nil {
		f.Title = r.summary
		f.Place = place(s.releaseName(), warn(s.howItStopped(r.Run, "")), plain(r.commits()))
		f.Count = "by " + describe.Who(r.Run.Owner)
		if r.isLocal {
			f.Count = "on this machine"
		}
	}
	s.placeStatus(&f)
	f.Banner = widget.Detail{Title: "Before you continue", Lead: s.cautions()}
	s.describeRow(&f.Detail)
	return f
}

// releaseName is the name of the app in this folder if the release is of that app, and otherwise names the stacks.
func (s *recoveryScreen) releaseName() string {
	isInApp := func(t project.Template) bool { return s.home.declares(t, s.home.lookup(s.stack)) }
	if s.release.hasSeveralStacks() && slices.ContainsFunc(s.home.templates, isInApp) {
		return filepath.Base(s.folder)
	}
	return s.name()
}

// placeStatus adds the account and Region to the first line. What does not fit there moves to the line above the keys.
func (s *recoveryScreen) placeStatus(f *widget.Frame) {
	scope := dim(someScopes(lists.Map(s.stacks, where)))
	both := dim(words.Join("   ", scope.Text, f.Status.Text))
	switch {
	case s.canvas.FitsHeader(f.Place, both):
		f.Status = both
	case s.canvas.FitsHeader(f.Place, scope):
		f.Message = line(f.Status)
		f.Status = scope
	default:
		f.Message = line(both)
		f.Status = dim("")
	}
}

// cautions says what the user must know before continuing the release.
func (s *recoveryScreen) cautions() (out widget.Text) {
	var job string
	if unproven := lists.Filter(s.locks(), func(st *stack) bool { return st.state() == elsewhere }); len(unproven) > 0 {
		st := unproven[0] // One process has them all.
		out.Say(theme.Warn, capital(s.lockedElsewhere(st))+"; it may still be running.")
		out.Say(theme.Plain, "Press w to watch the run. "+takeLockHint)
		job = st.Lock.Owner.Job
	}
	r := s.release
	if r != nil && r.Run.Owner.Job != "" {
		out.Say(theme.Plain, "A CI job started this. To finish it, recover and run the pipeline again.")
		job = cmp.Or(job, r.Run.Owner.Job)
	}
	out.Say(theme.Info, job)
	if r != nil && r.Overtaken {
		out.Say(theme.Warn, "A later run may have changed these resources. Press h for the history.")
	}
	if r != nil && !r.Overtaken && r.lacksWatch() {
		out.Say(theme.Plain, "The deploy has not finished watching its alarms.")
	}
	out.Say(theme.Plain, s.whyNoCheckout())
	return out
}

func (s *recoveryScreen) describeRow(d *widget.Detail) {
	switch row := s.list.Current().Data.(type) {
	case []*topic:
		finding := row[0].finding
		if left := finding.Until.Sub(s.now()); left > 0 {
			d.Lead.Say(theme.Info, "Reclaim checks again automatically in "+describe.Countdown(left)+".")
		}
		d.Body = s.briefComparison(finding)
	case *editRow:
		*d = s.editRowDetail(row)
	case *record.Member:
		d.Title = row.Path
		d.Lead.Say(theme.Plain, "The "+s.release.Run.Verb+" has not started this stack. The next plan lists its changes.")
	default: // The run had no plan, as an import has none.
		for _, st := range s.locks() {
			d.Lead.Say(theme.Plain, st.lock().Full+" Press D to unlock the stack.")
		}
		if len(d.Lead) == 0 && s.busy == "" {
			d.Lead.Say(theme.Plain, "Nothing to recover in "+s.name()+".")
		}
	}
}
