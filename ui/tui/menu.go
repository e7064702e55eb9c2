package tui

import (
	"slices"
	"strconv"
	"strings"

	tea "charm.land/bubbletea/v2"
	"github.com/sahilm/fuzzy"

	"reclaim/engine/support/lists"
	"reclaim/ui/text/clean"
	"reclaim/ui/tui/theme"
	"reclaim/ui/tui/widget"
)

// menu is a list of things to do: the command palette, what to plan, or what to copy.
type menu struct {
	overlay
	title, verb string
	rows        []widget.Row
	isDialog    bool // the screen behind it stays in view
}

func (m *model) newMenu(title, verb string) *menu {
	s := &menu{overlay: m.newOverlay(nil), title: title, verb: verb}
	s.modal = true
	return s
}

func (s *menu) add(name, text string, do func()) {
	s.rows = append(s.rows, widget.Row{Key: strconv.Itoa(len(s.rows)), Name: name, Text: text, OneLine: true, Data: do})
}

func (s *menu) crumb() string { return strings.ToLower(s.title) }

func (s *menu) frame() widget.Frame {
	if s.isDialog {
		return s.asDialog(&widget.Dialog{Title: s.title, List: &s.list})
	}
	f := s.titled(s.title)
	f.Split = widget.Copy
	row := s.list.Current()
	f.Detail.Title = row.Name
	f.Detail.Lead.Say(theme.Plain, row.Text)
	return f
}

func (s *menu) keys() widget.Keys {
	choose := widget.Key{Names: "enter", Word: s.verb, Help: s.verb, Do: func() {
		if do := current[func()](&s.view); do != nil {
			s.back()
			do()
		}
	}}
	leave := widget.Key{Names: "esc", Word: "close", Help: "close", Do: s.back}
	if s.field == nil { // otherwise letters are typed
		choose.Names += " y"
		leave.Names += " q"
	}
	return widget.Keys{choose, leave}
}

// openPalette offers every key of the screen, every stack and every row by name.
func (m *model) openPalette() {
	s := m.newMenu("Commands", "go")
	s.isDialog = true
	for _, k := range m.activeKeys().Listed() {
		text := "key " + k.Label()
		if k.Effect == widget.Acts {
			text += ", asks first"
		}
		s.add(k.Help, text, func() { m.press(tea.KeyPressMsg{Text: k.Name()}) })
	}
	s.add("stacks", "the first screen", m.goHome)
	if len(m.home.stages) > 0 {
		for _, c := range m.home.targets() {
			s.add("plan "+c.name, m.home.describeTarget(c), func() { m.planFromPalette(c) })
		}
	}
	for _, stage := range m.home.stages {
		s.add(stage.stage, "go to this stage", func() { m.goToRow(stageKey(stage.stage)) })
	}
	for _, st := range m.home.stacks {
		s.add(st.word, "go to this stack", func() { m.goToRow(st.ID.String()) })
	}
	if below := s.below.base(); below != m.home.base() {
		for _, row := range below.list.Rows() {
			if row.Key != "" {
				s.add(row.Name, "go to this row", func() { below.goTo(row.Key) })
			}
		}
	}
	s.field = &field{Input: widget.NewInput(""), prompt: ": ", changed: s.narrow}
	s.field.keys = slices.Concat(s.keys(), moveKeys(&s.view), widget.Keys{{Names: "tab", Word: "complete", Help: "complete", Do: func() {
		s.field.Input = widget.NewInput(s.list.Current().Name)
		s.narrow(s.field.Value())
	}}})
	s.narrow("")
	m.open(s)
}

// goToRow selects a row of the first screen.
func (m *model) goToRow(key string) {
	m.goHome()
	m.home.search("", "")
	m.home.goTo(key)
}

func (m *model) planFromPalette(c *planCommand) {
	if m.isChanging(c) {
		m.tell(notWhileChanged)
		return
	}
	m.startCommand(c)
}

// narrow keeps the rows whose name has the letters of text in order. Those that start with it come first, then those that contain it.
func (s *menu) narrow(text string) {
	s.list = widget.List{}
	if text == "" {
		s.list.Set(s.rows)
		return
	}
	matches := fuzzy.Find(text, lists.Map(s.rows, func(r widget.Row) string { return clean.Clean(r.Name) }))
	rank := func(m fuzzy.Match) int {
		switch at := strings.Index(strings.ToLower(m.Str), strings.ToLower(text)); {
		case at == 0:
			return 0
		case at > 0:
			return 1
		}
		return 2
	}
	slices.SortStableFunc(matches, func(a, b fuzzy.Match) int { return rank(a) - rank(b) })
	s.list.Set(lists.Map(matches, func(m fuzzy.Match) widget.Row { return s.rows[m.Index] }))
}

func (v *view) goTo(key string) {
	v.list.Seek(1, func(r *widget.Row) bool { return r.Key == key })
}

// clip is a text that y can copy.
type clip struct{ name, text string }

// openCopy shows each text in full too, since many terminals refuse OSC 52.
func (m *model) openCopy() {
	s := m.newMenu("Copy", "copy")
	for _, c := range append([]clip{{"command", s.below.base().command}}, s.below.copies()...) {
		if c.text != "" {
			s.add(c.name, c.text, func() { m.copyText(c.text) })
		}
	}
	if len(s.rows) == 0 {
		m.tell("Nothing to copy here.")
		return
	}
	s.list.Set(s.rows)
	m.open(s)
}

func (m *model) copyText(text string) {
	m.do(tea.SetClipboard(clean.Clean(text)))
	m.tell("Copied: " + text)
}
