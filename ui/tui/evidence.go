package tui

import (
	"fmt"

	"reclaim/engine/diff"
	"reclaim/engine/model/value"
	"reclaim/engine/recovery"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/ui/text/describe"
	"reclaim/ui/tui/theme"
	"reclaim/ui/tui/widget"
)

// evidence lists the signs of some sides, in that order, each with the call that showed it.
func evidence(f *recovery.Finding, sources bool, sides ...recovery.Side) widget.Text {
	roles := map[recovery.Side]theme.Role{recovery.For: theme.Good, recovery.Against: theme.Warn}
	var out widget.Text
	for _, side := range sides {
		for _, l := range f.Lines {
			if l.Side != side {
				continue
			}
			out.Pair(widget.T(roles[side], string(side)), 10, plain(counted("%d: ", l.Candidate)+l.Text))
			if sources && l.Source != "" {
				last := len(out) - 1
				out[last] = out[last].With(dim("  (" + describe.Source(l) + ")"))
			}
		}
	}
	return out
}

// why is all evidence and what happened. What speaks against comes first, so that a short pane still shows it.
func (m *model) why(f *recovery.Finding, sources bool) widget.Text {
	var out, timeline widget.Text
	out.Section("IS IT YOURS?", evidence(f, sources, recovery.Against, recovery.Missing, recovery.For, recovery.Neutral))
	for _, moment := range f.Timeline {
		timeline.Fact(m.clock(moment.At), moment.Text)
	}
	for _, check := range f.Looks {
		timeline.Fact(m.clock(check.At), "checked: "+check.Result)
	}
	out.Section("WHAT HAPPENED", timeline)
	out.Section("SAME NAME, LEFT ALONE", lists.Map(f.Namesakes, func(c recovery.Candidate) widget.Line { return line(plain(c.Physical)) }))
	return out
}

// candidates says of each when it was created, and whether it is what the deploy asked for.
func (m *model) candidates(f *recovery.Finding) widget.Text {
	var out widget.Text
	for _, c := range f.Candidates {
		label := "found"
		if len(f.Candidates) > 1 {
			label = fmt.Sprintf("number %d", c.N)
		}
		facts := likeness(c)
		if !c.CreatedAt.IsZero() {
			facts = "created " + m.clock(c.CreatedAt) + ", " + facts
		}
		facts += counted("; unverified %d", len(describe.Unverified(c.Fields)))
		facts += counted("; blocked %d", len(describe.BlockedFields(c.Fields)))
		out.Pair(dim(label), 10, plain(c.Physical+": "+facts))
	}
	return out
}

// likeness says whether a candidate has the settings that the deploy asked for.
func likeness(c recovery.Candidate) string {
	const shortValues = 16 // bytes of both values, from which only the setting is named
	differences := lists.Map(describe.FieldChanges(c.Fields), func(c describe.Change) string {
		if len(c.Old+c.New) >= shortValues {
			return c.Label
		}
		return c.Label + " is " + c.Old + " instead of " + c.New
	})
	switch {
	case len(differences) > 0:
		return "differs: " + some(differences)
	case len(c.Fields) > 0:
		return "as your deploy asked"
	}
	return "not compared"
}

// comparison sets the candidates beside what the deploy asked for. Values wrap, so none is cut.
func comparison(f *recovery.Finding, width int, all bool) widget.Text {
	var paths []value.Path
	cells := map[value.Path][]widget.Span{} // of each row: the label, what was asked, and what each candidate has
	differs := map[value.Path]bool{}
	head := []widget.Span{dim(""), strong("your deploy asked")}
	for i, c := range f.Candidates {
		head = append(head, strong(fmt.Sprintf("%d %s", c.N, c.Physical)))
		for _, field := range c.Fields {
			if cells[field.Path] == nil {
				paths = append(paths, field.Path)
				cells[field.Path] = append([]widget.Span{dim(describe.Label(field.Path)), plain(describe.Value(field.Desired))},
					make([]widget.Span, len(f.Candidates))...)
			}
			cells[field.Path][i+2] = observed(field)
			if !matches(field) && !field.Folded {
				differs[field.Path] = true
			}
		}
	}
	if len(paths) == 0 {
		return nil
	}
	shown := lists.Filter(paths, func(p value.Path) bool { return all || differs[p] })
	out := tableRow(head, width)
	for _, path := range shown {
		out = append(out, tableRow(cells[path], width)...)
	}
	if len(shown) < len(paths) {
		out.Say(theme.Dim, "… "+words.Count(len(paths)-len(shown), "matching value")+": x shows them")
	}
	return out
}

func observed(f diff.Field) widget.Span {
	switch {
	case matches(f) || f.Folded:
		return plain(describe.Value(f.Observed))
	case f.Verdict == diff.Blocked || f.Verdict == diff.Invalid:
		return warn("blocked: " + f.Reason)
	case !f.Observed.IsSet() && (f.Verdict == diff.Unverified || f.Verdict == diff.Changed):
		return dim("unverified: " + f.Reason)
	}
	return warn(describe.Value(f.Observed))
}

func tableRow(cells []widget.Span, width int) widget.Text {
	column := min(max((width-2)/len(cells), 9), 36)
	var out widget.Text
	for i, cell := range cells {
		out = widget.Beside(out, widget.Text{line(cell)}.Wrap(column-1), i*column)
	}
	return out
}

// openEvidence shows why a resource counts as yours or not. Among several, their comparison matters most.
func (s *recoveryScreen) openEvidence() {
	_, t := s.selected()
	f := t.finding
	p := s.openPage(func(p *page) widget.Detail {
		d := widget.Detail{Lead: paragraphs(t.Full), Facts: comparison(f, s.canvas.Width, p.unfolded), Choices: choiceText(s.choices())}
		d.Lead.Section("", s.candidates(f))
		if len(f.Candidates) > 1 {
			d.Title = t.title() + "   which one is yours?"
			d.Choices.Section("", s.why(f, true))
		} else {
			d.Title = t.title() + "   " + t.Row + ": why"
			d.Lead.Section("", s.why(f, true))
		}
		return d
	})
	p.own = widget.Keys{p.foldKey("equal parts")}
}
