package tui

import (
	"fmt"
	"slices"

	tea "charm.land/bubbletea/v2"

	"reclaim/engine/model/exposure"
	"reclaim/engine/words"
	"reclaim/ui/text"
	"reclaim/ui/text/describe"
	"reclaim/ui/tui/theme"
	"reclaim/ui/tui/widget"
)

// accessScreen is the sheet of what a plan changes about access.
type accessScreen struct {
	overlay
	plans  *planScreen
	counts string
}

// accessKey opens the sheet of all stacks under review.
func (s *planScreen) accessKey() widget.Key {
	changesAccess := slices.ContainsFunc(s.stacks, func(st *stackPlan) bool { return st.changesAccess })
	return widget.Key{Names: "a", Word: "access", Help: "all changes to access", Do: func() { s.openAccess(s) }}.InFooterIf(changesAccess)
}

func (m *model) openAccess(plans *planScreen) {
	s := &accessScreen{overlay: m.newOverlay(nil), plans: plans}
	switch {
	case plans.whole.IsForecast(): // No plan is saved that a command could show.
	case plans.whole.Several(), plans.stacks[0].step.Change.IsUnsaved:
		s.command = m.app.Adviser.ReplanCommand(plans.planSet) + " --all"
	default:
		s.command = m.app.Adviser.ShowAllCommand(plans.stacks[0].change)
	}
	sheet := plans.whole.Access()
	s.counts = sheet.Counts
	var rows []widget.Row
	for _, section := range sheet.Sections {
		rows = append(rows, widget.Heading(theme.Strong, section.Title, ""))
		for i := range section.Lines {
			rows = append(rows, accessRow(fmt.Sprint(len(rows)), &section.Lines[i]))
		}
	}
	s.list.Set(rows)
	m.open(s)
}

func accessRow(key string, l *describe.AccessLine) widget.Row {
	return widget.Row{Key: key, Role: accessRole(l), Mark: l.Sign, Name: l.Subject, Text: words.Join(" ", l.What, l.Reach, l.Note),
		Wraps: l.Opens, Urgent: l.Opens, Data: l, Values: func() string { return fmt.Sprint(l.Item.ID, l.Details) }}
}

func accessRole(l *describe.AccessLine) theme.Role {
	switch {
	case l.Broad:
		return theme.Bad
	case l.Opens:
		return theme.Warn
	case l.Effect == exposure.Same:
		return theme.Dim
	}
	return theme.Plain
}

func (s *accessScreen) crumb() string { return "access" }

func (s *accessScreen) frame() widget.Frame {
	f := s.titled("Access")
	f.Count = s.counts
	d := &f.Detail
	l := current[*describe.AccessLine](&s.view)
	if l == nil {
		d.Lead.Say(theme.Plain, "Reclaim found no change of access. Its checks do not cover every way to open access.")
		return f
	}
	d.Title = l.Subject
	d.Lead.Say(accessRole(l), capital(l.EffectWord())+": "+words.Join(" ", l.What, l.Reach, l.Note))
	for _, detail := range l.Details {
		d.Body.Labelled(detail.Label, detail.Text)
	}
	d.Body.Labelled("set by", l.Stack.Names.Of(l.Item.ID)+", "+describe.Noun(l.Item.Type))
	d.Body.Gap()
	d.Body.Say(theme.Dim, describe.AccessCaveat)
	return f
}

func (s *accessScreen) keys() widget.Keys {
	l := current[*describe.AccessLine](&s.view)
	var empty string
	if l == nil {
		empty = "No change of access was found."
	}
	return widget.Keys{
		{Names: "enter", Word: "go to the resource", Help: "go to the resource", Off: empty, Do: func() {
			s.back()
			s.plans.stackOf[l.Stack].goTo(l.Item)
		}},
		{Names: "y", Word: "copy as Markdown", Help: "copy the sheet as Markdown", Off: empty, Do: s.copyMarkdown},
		{Names: "esc a", Word: "back", Help: "back to the plan", Do: s.back},
	}
}

func (s *accessScreen) copyMarkdown() {
	s.do(tea.SetClipboard(text.AccessMarkdown(s.plans.whole, s.command)))
	s.tell("Copied the sheet as Markdown.")
}
