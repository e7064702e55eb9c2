package tui

import (
	"cmp"
	"math"
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"reclaim/engine/model/record"
	"reclaim/ui/tui/widget"
)

// press runs the row for a key, or says why it does nothing.
func (m *model) press(msg tea.KeyPressMsg) {
	m.notice = ""
	name := msg.String()
	v := m.top().base()
	if m.canvas.TooSmall() && !strings.HasPrefix(name, "ctrl+") { // nobody can see what the key would do
		return
	}
	k, found := m.activeKeys().Find(name)
	switch {
	case k.Off != "":
		m.tell(k.Off)
	case found:
		if k.Effect == widget.Chooses {
			v.list.Pin()
		}
		k.Do()
	case v.field != nil:
		v.field.edit(msg)
	case v.modal:
		m.tell(name + " does nothing here. esc goes back.")
	default:
		m.tell(name + " does nothing here. ? shows the keys.")
	}
}

// activeKeys is the whole key table of the moment.
func (m *model) activeKeys() widget.Keys {
	s := m.top()
	v := s.base()
	_, isChoosing := s.(*answerList)
	switch {
	case v.field != nil:
		return slices.Concat(v.field.keys, m.processKeys())
	case isChoosing:
		return slices.Concat(s.keys(), m.processKeys())
	case v.modal:
		return slices.Concat(s.keys(), moveKeys(v), m.processKeys())
	}
	own := s.keys()
	z, _ := own.Find("z")
	var short widget.Keys
	if m.canvas.Short() && v.pager == nil && z.Word == "" { // The detail pane is not in view.
		short = widget.Keys{{Names: "z", Word: "detail", Help: "the detail alone", Do: v.zoom}}
	}
	return slices.Concat(matchKeys(v), short, own, m.appOutputKeys(), m.placeKeys(s), m.backKeys(),
		moveKeys(v), readKeys(v), m.wayKeys(), m.processKeys())
}

// moveKeys leave to a text field the keys that type or edit.
func moveKeys(v *view) widget.Keys {
	s := v.scroller()
	by := func(n int) func() { return func() { s.Move(n) } }
	free := func(names string) string {
		if v.field != nil {
			return ""
		}
		return names
	}
	var word string
	switch {
	case v.field != nil:
		word = "move"
	case v.pager != nil:
		word = "read"
	}
	return widget.Keys{
		{Names: "down" + free(" j"), Show: "↑↓", Word: word, Help: "one row (or j k)", Do: by(1)},
		{Names: "up" + free(" k"), Do: by(-1)},
		{Names: "pgdown", Show: "pgdn pgup", Help: "one page", Do: by(s.Height())},
		{Names: "pgup", Do: by(-s.Height())},
		{Names: free("ctrl+d"), Do: by(s.Height() / 2)},
		{Names: free("ctrl+u"), Do: by(-s.Height() / 2)},
		{Names: free("g home"), Show: "g G", Help: "first, last row", Do: by(-math.MaxInt32 / 2)},
		{Names: free("G end"), Do: by(math.MaxInt32 / 2)},
	}
}

// matchKeys work while a search or a filter is active.
func matchKeys(v *view) widget.Keys {
	switch {
	case v.sought != "":
		return widget.Keys{
			{Names: "n", Show: "n N", Word: "next match", Help: "next, previous match", Do: func() { v.find(1) }},
			{Names: "N", Do: func() { v.find(-1) }},
			{Names: "esc", Word: "end search", Help: "end the search", Do: func() { v.search("", v.list.Filter()) }},
		}
	case v.list.Filter() != "":
		return widget.Keys{{Names: "esc", Word: "all rows", Help: "show all rows", Do: func() { v.search("", "") }}}
	}
	return nil
}

// worthFiltering is the number of rows above which the last line names the filter.
const worthFiltering = 12

func readKeys(v *view) widget.Keys {
	keys := widget.Keys{
		{Names: "tab n", Help: "next one that needs you", Do: v.next},
		{Names: "/", Word: "find", Help: "find, also in values", Do: v.askFind},
	}
	if v.pager == nil {
		keys = append(keys,
			widget.Key{Names: "f", Word: "filter", Help: "show only some rows", Do: v.askFilter}.InFooterIf(len(v.list.Rows()) > worthFiltering),
			widget.Key{Names: "z enter", Help: "the detail alone", Do: v.zoom})
	}
	return append(keys, widget.Key{Names: "y", Word: "copy", Help: "copy command, name or ID", Do: v.openCopy})
}

// placeKeys lead to the other screens of the store.
func (m *model) placeKeys(s screen) widget.Keys {
	if m.inspecting {
		return nil
	}
	id := s.subject()
	st := m.home.lookup(id)
	noStack := whyNoStack(id)
	first := len(m.screens) == 1
	recovery := widget.Key{Names: "R", Word: "recover", Help: "open an unfinished deploy", Effect: widget.Acts,
		Off: cmp.Or(noStack, st.whyNoRecovery()), Do: func() { m.openRecovery(id, "") }}
	stop := widget.Key{Names: "S", Help: "stop your deploy", Effect: widget.Acts, Do: func() { cmp.Or(m.runOf(id), m.runs[0]).askStop() }}
	history := widget.Key{Names: "h", Word: "history", Help: "history of this stack", Off: noStack, Do: func() { m.openHistory(id) }}
	watch := widget.Key{Names: "w", Help: "watch the running deploy", Off: noStack, Do: func() { m.watch(st) }}
	orphans := widget.Key{Names: "o", Word: "orphans", Help: "orphans of " + cmp.Or(m.selectedStage(), "all stacks"), Do: m.openOrphans}
	return widget.Keys{
		m.planKey(s),
		recovery.InFooterIf(first),
		stop.OffIf(len(m.runs) == 0, "No deploy of yours is running."),
		history.InFooterIf(first),
		watch.OffIf(st.Lock == nil && m.runOf(id) == nil, "Nobody is deploying "+id.Name+". Press h for its history."),
		orphans.InFooterIf(first),
		m.logsKey(s),
		{Names: "t", Help: "types for templates", Do: m.openTypes},
	}
}

// whyNoStack is the refusal for keys that act on a stack, while the cursor is on none.
func whyNoStack(id record.StackID) string {
	if id.IsZero() {
		return "Select a stack first."
	}
	return ""
}

// backKeys lead to the screen before this one, or out of the UI.
func (m *model) backKeys() widget.Keys {
	first := m.isOutermost()
	return widget.Keys{
		widget.Key{Names: "esc", Word: "back", Help: "one step back", Do: m.back}.OffIf(first, "This is the first screen. q quits."),
		widget.Key{Names: "q", Word: "quit", Help: "back, or quit", Do: m.quit}.InFooterIf(first),
	}
}

// wayKeys lead to the lists of keys, and switch the mouse.
func (m *model) wayKeys() widget.Keys {
	return widget.Keys{
		{Names: ":", Word: "commands", Help: "commands, stacks and rows", Do: m.openPalette},
		{Names: "m", Help: "mouse on or off", Do: m.toggleMouse},
		{Names: "?", Word: "help", Help: "help", Do: m.openHelp},
	}
}

func (m *model) processKeys() widget.Keys {
	return widget.Keys{
		{Names: "ctrl+c", Help: "stop your deploy, or quit", Do: m.interrupt},
		{Names: "ctrl+z", Help: "suspend", Off: m.whyNoPause(), Do: func() { m.do(tea.Suspend) }},
	}
}

// whyNoPause refuses to give the terminal away during a run, whose calls could time out meanwhile.
func (m *model) whyNoPause() string {
	if len(m.runs) > 0 {
		return "Not while your deploy is running. Press S to stop it."
	}
	return ""
}

func (m *model) toggleMouse() {
	m.mouse = !m.mouse
	if m.mouse {
		m.tell("Mouse on: the wheel scrolls.")
	} else {
		m.tell("Mouse off: the terminal selects text.")
	}
}

func (v *view) refreshKey(do func()) widget.Key {
	return widget.Key{Names: "r", Word: "refresh", Help: "refresh", Off: v.waiting(), Do: do}
}

// switchKey turns a way of showing the screen on and off.
func (v *view) switchKey(name, word, help string, on *bool) widget.Key {
	return widget.Key{Names: name, Word: word, Help: help, Do: func() {
		*on = !*on
		v.top().arrange()
	}}
}

func (v *view) foldKey(word string) widget.Key {
	return v.switchKey("x", word, "show what is folded", &v.unfolded)
}

func (v *view) next() {
	if !v.scroller().Next() {
		v.tell("Nothing else needs you here.")
	}
}

func (v *view) find(dir int) {
	if v.sought != "" && !v.scroller().Find(v.sought, dir) {
		v.tell("Nothing matches " + v.sought + ".")
		v.search("", v.list.Filter())
	}
}
