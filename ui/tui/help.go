package tui

import (
	"reclaim/ui/tui/theme"
	"reclaim/ui/tui/widget"
)

const helpColumn = 39

var signs = [][2]string{
	{"+ ~ -", "create, change, delete"}, {"-+", "delete first, then create"}, {"+-", "create first, then delete"},
	{"! =", "blocked, no change"}, {"? ✓ x", "uncertain, done, failed"}, {"* .", "running, not started"},
	{"[x] [?]", "ticked, out of date"}, {"…", "more, or: asks first"},
}

// helpScreen lists the keys of the screen below it. Typing searches them.
type helpScreen struct {
	view
	over   screen
	listed widget.Keys
}

func (m *model) openHelp() {
	s := &helpScreen{view: m.newView(m.top().subject()), over: m.top(), listed: m.activeKeys().Listed()}
	s.pager = widget.NewPager()
	s.field = &field{Input: widget.NewInput(""), prompt: "type to search: ", keys: s.keys()}
	s.field.changed = func(text string) {
		if text == "q" { // closes every other screen too
			s.back()
		}
	}
	m.open(s)
}

func (s *helpScreen) keys() widget.Keys {
	return append(arrowKeys(&s.view), widget.Key{Names: "esc enter ?", Word: "close", Help: "close", Do: s.back})
}

// arrowKeys move while letters go to a field.
func arrowKeys(v *view) widget.Keys {
	s := v.scroller()
	return widget.Keys{
		{Names: "down", Show: "↑↓", Word: "move", Help: "move", Do: func() { s.Move(1) }},
		{Names: "up", Do: func() { s.Move(-1) }},
		{Names: "pgdown", Do: func() { s.Move(s.Height()) }},
		{Names: "pgup", Do: func() { s.Move(-s.Height()) }},
	}
}

func (s *helpScreen) frame() widget.Frame {
	var groups [widget.Acts + 1]widget.Text
	var legend, left, right widget.Text
	add := func(to *widget.Text, label, help widget.Span) {
		if widget.Contains(label.Text+" "+help.Text, s.field.Value()) {
			to.Pair(label, 11, help)
		}
	}
	for _, k := range s.listed {
		add(&groups[k.Effect], pick(k.Off == "", key, dim)(k.Label()), pick(k.Off == "", plain, dim)(k.Help))
	}
	for _, sign := range signs {
		add(&legend, plain(sign[0]), plain(sign[1]))
	}
	left.Section("READ", groups[widget.Reads])
	right.Section("CHOOSE (sends nothing)", groups[widget.Chooses])
	right.Section("ACT (asks first)", groups[widget.Acts])
	right.Section("SIGNS", legend)
	f := frameOver(s.over, "Keys: only capitals can lead to a change")
	if f.Text = left; s.canvas.Width < 2*helpColumn+2 {
		f.Text.Section("", right)
	} else {
		f.Text = beside(left.Wrap(helpColumn-1), right.Wrap(helpColumn), helpColumn)
	}
	return f
}

// beside puts two texts next to each other. They keep their roles, which a pager needs and lipgloss's joins would lose.
func beside(left, right widget.Text, width int) widget.Text {
	out := make(widget.Text, max(len(left), len(right)))
	copy(out, left)
	for i, l := range right {
		out[i] = out[i].With(widget.Cell(theme.Plain, "", width-out[i].Width())).With(l.Spans...)
		out[i].Stop = out[i].Stop || l.Stop
	}
	return out
}
