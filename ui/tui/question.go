package tui

import (
	"cmp"
	"time"

	tea "charm.land/bubbletea/v2"

	"reclaim/ui/tui/widget"
)

// readingTime is how long a question is on the screen before it takes a yes, so that keys typed ahead cannot answer it.
const readingTime = 300 * time.Millisecond

// question stands before everything that changes AWS or the store.
type question struct {
	view
	title, verb string
	dangers     widget.Text                // come first, and must all have been on the screen
	rest        func(room int) widget.Text // room is the number of lines that fit without scrolling
	typed       string                     // must be typed after Y; "" for nothing
	refusal     func() string              // why the answer cannot be yes at the moment
	yes         func()
	other       widget.Keys // further answers

	unfolded bool // x: rest leaves nothing out
	over     screen
	shown    time.Time
}

// confirm opens a question over the current screen.
func (m *model) confirm(q *question) {
	q.view, q.over = m.newView(m.top().subject()), m.top()
	q.pager, q.modal, q.command = widget.NewPager(), true, q.over.base().command
	m.open(q)
}

func (q *question) frame() widget.Frame {
	if q.shown.IsZero() && q.busy == "" {
		q.shown = q.now()
	}
	f := frameOver(q.over, q.title)
	f.Text.Section("", q.dangers)
	f.Text = append(f.Text, q.rest(q.canvas.Height-6-len(q.dangers))...)
	buttons := line(plain("[ "), key("enter"), plain(" Go back ]   [ "), key("Y"), plain(" "+capital(q.verb)+" ]"))
	if why := q.refusal(); why != "" {
		buttons = line(warn(why))
	}
	f.Pinned = widget.Text{{}, buttons}
	return f
}

func (q *question) keys() widget.Keys {
	keys := append(widget.Keys{{Names: "Y", Word: q.verb, Help: "yes, do it", Effect: widget.Acts, Do: q.yes}}, q.other...)
	for i, k := range keys {
		keys[i].Do = func() { q.answer(k.Do) }
	}
	for _, name := range []string{"w", "r", "R"} { // refusals name these keys of the screen below
		if q.refusal() != "" {
			keys = append(keys, widget.Key{Names: name, Do: func() { q.back(); q.press(tea.KeyPressMsg{Text: name}) }})
		}
	}
	return append(keys,
		widget.Key{Names: "enter esc q n N", Word: "go back", Help: "no, go back", Do: q.back},
		widget.Key{Names: "x", Do: func() { q.unfolded = !q.unfolded }},
		widget.Key{Names: "y", Off: "Press capital Y to " + q.verb + "."},
		widget.Key{Names: "?", Word: "help", Help: "help", Do: q.openHelp})
}

func (q *question) whyNot() string {
	return cmp.Or(q.refusal(), q.waiting(),
		when(q.shown.IsZero() || q.now().Sub(q.shown) < readingTime, "Too quick to count. Read it, then press the key again."),
		when(!q.pager.Shown(len(q.dangers)), "Read all of the warnings first: ↓ or pgdn."))
}

func (q *question) answer(do func()) {
	accept := func() {
		if why := q.whyNot(); why != "" {
			q.tell("%s", why)
			return
		}
		q.close(q)
		do()
	}
	if q.typed != "" && q.whyNot() == "" {
		q.askTyped("type "+q.typed+": ", q.verb, q.typed, accept)
		return
	}
	accept()
}
