package tui

import (
	"slices"
	"strconv"
	"strings"

	tea "charm.land/bubbletea/v2"

	"reclaim/ui/text/clean"
	"reclaim/ui/tui/theme"
	"reclaim/ui/tui/widget"
)

// menu is a list of things to do: the command palette, or what to copy.
type menu struct {
	view
	over        screen
	title, verb string
	rows        []widget.Row
}

func (m *model) newMenu(title, verb string) *menu {
	s := &menu{view: m.newView(m.top().subject()), over: m.top(), title: title, verb: verb}
	s.modal = true
	return s
}

func (s *menu) add(name, text string, do func()) {
	s.rows = append(s.rows, widget.Row{Key: strconv.Itoa(len(s.rows)), Name: name, Text: text, Data: do})
}

func (s *menu) frame() widget.Frame {
	f, row := frameOver(s.over, s.title), s.list.Current()
	f.Detail.Title = row.Name
	f.Detail.Lead.Say(theme.Plain, pick(row.Key == "", "Nothing matches.", row.Text))
	return f
}

func (s *menu) keys() widget.Keys {
	return widget.Keys{
		{Names: "enter" + when(s.field == nil, " y"), Word: s.verb, Help: s.verb, Do: func() {
			if do := current[func()](&s.view); do != nil {
				s.back()
				do()
			}
		}},
		{Names: "esc" + when(s.field == nil, " q"), Word: "close", Help: "close", Do: s.back},
	}
}

// openPalette offers every key of the screen, every stack and every row by name.
func (m *model) openPalette() {
	s := m.newMenu("Commands", "go")
	for _, k := range m.activeKeys().Listed() {
		s.add(k.Help, "key "+k.Label()+when(k.Effect == widget.Acts, ", asks first"), func() { m.perform(k) })
	}
	s.add("stacks", "the first screen", m.goHome)
	for _, st := range m.home.stacks {
		s.add(st.word, "go to this stack", func() {
			m.goHome()
			m.home.search("", "")
			m.home.goTo(st.ID.String())
		})
	}
	if below := s.over.base(); below != m.home.base() {
		for _, row := range below.list.Rows() {
			if row.Key != "" {
				s.add(row.Name, "go to this row", func() { below.goTo(row.Key) })
			}
		}
	}
	s.field = &field{Input: widget.NewInput(""), prompt: ": ", changed: s.narrow}
	s.field.keys = slices.Concat(s.keys(), arrowKeys(&s.view), widget.Keys{{Names: "tab", Word: "complete", Help: "complete", Do: func() {
		s.field.Input = widget.NewInput(s.list.Current().Name)
		s.narrow(s.field.Value())
	}}})
	s.narrow("")
	m.open(s)
}

// narrow keeps the rows whose name contains text. An exact name comes first, then those that start with it.
func (s *menu) narrow(text string) {
	var exact, starts, contains []widget.Row
	for _, row := range s.rows {
		switch name, text := strings.ToLower(row.Name), strings.ToLower(text); {
		case name == text:
			exact = append(exact, row)
		case strings.HasPrefix(name, text):
			starts = append(starts, row)
		case strings.Contains(name, text):
			contains = append(contains, row)
		}
	}
	s.list = widget.List{}
	s.list.Set(slices.Concat(exact, starts, contains))
}

func (v *view) goTo(key string) {
	v.list.Seek(1, func(r *widget.Row) bool { return r.Key == key })
}

// clip is a text that y can copy.
type clip struct{ name, text string }

// openCopy shows each text in full too, since many terminals refuse OSC 52.
func (m *model) openCopy(from screen) {
	s := m.newMenu("Copy", "copy")
	for _, c := range append([]clip{{"command", from.base().command}}, from.copies()...) {
		if c.text != "" {
			s.add(c.name, c.text, func() {
				m.do(tea.SetClipboard(clean.Clean(c.text)))
				m.tell("Copied: %s", c.text)
			})
		}
	}
	if len(s.rows) == 0 {
		m.tell("Nothing to copy here.")
		return
	}
	s.list.Set(s.rows)
	m.open(s)
}
