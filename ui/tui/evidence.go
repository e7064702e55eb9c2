package tui

import (
	"fmt"

	"reclaim/engine/recovery"
	"reclaim/engine/support/lists"
	"reclaim/ui/text/describe"
	"reclaim/ui/tui/theme"
	"reclaim/ui/tui/widget"
)

// This file draws the page that explains why an uncertain resource is, or is not, the result of the user's deploy. A
// recovery.Finding has that verdict with its evidence:
//
//	found     shop-orders: created 18:58:01, as your deploy asked
//	IS IT YOURS?
//	for       it did not exist before your deploy  (DescribeTable)
//	neutral   request 1 was about to be sent; no response is recorded  (journal)

// openEvidence shows all that the question leaves out: the whole finding, its evidence, and what each answer does.
func (s *recoveryScreen) openEvidence() {
	_, t := s.selected()
	f := t.finding
	p := s.openPage(func(p *page) widget.Detail {
		d := s.reasons()
		d.Lead.Say(theme.Bad, s.selectedResource().failure)
		d.Body = append(d.Body, s.candidates(f)...)
		d.Body.Section("", fullComparison(f, s.canvas.Width, p.unfolded))
		d.Body.Section("", s.why(f))
		d.Body.Section("", s.warningsOfRow())
		d.Choices.Say(theme.Dim, f.NoReplace)
		return p.withBanner(d)
	})
	p.own = widget.Keys{p.foldKey("equal parts")}
}

// evidence lists the signs for and against a finding, each with the call that showed it. Those against come first.
func evidence(f *recovery.Finding) widget.Text {
	sides := []recovery.Side{recovery.Against, recovery.Missing, recovery.For, recovery.Neutral}
	roles := map[recovery.Side]theme.Role{recovery.For: theme.Good, recovery.Against: theme.Warn}
	var out widget.Text
	for _, side := range sides {
		for _, l := range f.Lines {
			if l.Side != side {
				continue
			}
			out.Pair(widget.T(roles[side], string(side)), 10, plain(counted("%d: ", l.Candidate)+l.Text))
			if l.Source != "" {
				last := len(out) - 1
				out[last] = out[last].With(dim("  (" + describe.Source(l) + ")"))
			}
		}
	}
	return out
}

// why lists a finding's evidence, and the times of its requests and checks.
func (m *model) why(f *recovery.Finding) widget.Text {
	var out, timeline widget.Text
	out.Section("IS IT YOURS?", evidence(f))
	for _, moment := range f.Timeline {
		timeline.Labelled(m.clock(moment.At), moment.Text)
	}
	for _, check := range f.Looks {
		timeline.Labelled(m.clock(check.At), "checked: "+check.Result)
	}
	out.Section("WHAT HAPPENED", timeline)
	out.Section("SAME NAME, LEFT ALONE", lists.Map(f.SameName, func(c recovery.Candidate) widget.Line { return line(plain(c.Physical)) }))
	return out
}

// candidates says of each when it was created, and whether it is what the deploy asked for.
func (m *model) candidates(f *recovery.Finding) widget.Text {
	var out widget.Text
	for _, c := range f.Candidates {
		summary := likeness(c)
		if !c.CreatedAt.IsZero() {
			summary = "created " + m.clock(c.CreatedAt) + ", " + summary
		}
		summary += counted("; unverified %d", len(describe.Unverified(c.Fields)))
		summary += counted("; blocked %d", len(describe.BlockedFields(c.Fields)))
		out.Pair(dim(candidateLabel(f, c)), 10, plain(c.Physical+": "+summary))
	}
	return out
}

func candidateLabel(f *recovery.Finding, c recovery.Candidate) string {
	if len(f.Candidates) == 1 {
		return "found"
	}
	return fmt.Sprint("number ", c.N)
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
	return "unverified"
}
