package tui

import (
	"slices"

	tea "charm.land/bubbletea/v2"

	"reclaim/engine/model/names"
	"reclaim/engine/support/lists"
	"reclaim/ui/text/clean"
	"reclaim/ui/text/describe"
	"reclaim/ui/tui/theme"
	"reclaim/ui/tui/widget"
)

// paletteField is the width of the field in the command palette.
const paletteField = 60

// field is a text field that has the keyboard.
type field struct {
	*widget.Input
	prompt   string
	keys     widget.Keys
	changed  func(text string) // may be nil
	dialog   *widget.Dialog    // a dialog of its own; may be nil
	mustType bool              // pasted text does not count
}

func (f *field) edit(msg tea.Msg) {
	f.Update(msg)
	if f.changed != nil {
		f.changed(f.Value())
	}
}

// show puts the field into the frame's dialog, or else into its last border.
func (f *field) show(frame *widget.Frame, c widget.Canvas) {
	if f.dialog != nil {
		frame.Dialog = new(*f.dialog)
	}
	switch d := frame.Dialog; {
	case d == nil:
		frame.Message = f.Line(f.prompt, c.MessageWidth())
	case d.List != nil:
		d.Prompt = f.Line(f.prompt, min(c.DialogWidth(), paletteField))
	default:
		d.Pinned = append(d.Pinned, line(strong(f.prompt)), f.Line("> ", c.DialogWidth()))
	}
}

// ask opens a field. accept returns whether the text will do.
func (v *view) ask(prompt, word string, accept func(text string) bool) *field {
	f := &field{Input: widget.NewInput(""), prompt: prompt}
	f.keys = widget.Keys{
		{Names: "enter", Word: word, Help: word, Do: func() {
			if accept(f.Value()) {
				v.field = nil
			}
		}},
		{Names: "esc", Word: "cancel", Help: "cancel", Do: func() {
			v.field = nil
			if f.changed != nil {
				f.changed("")
			}
		}},
	}
	v.field = f
	return f
}

func (v *view) askFind() {
	v.ask("find: ", "find", func(text string) bool {
		v.search(text, v.list.Filter())
		v.find(1)
		return true
	})
}

func (v *view) askFilter() {
	f := v.ask("filter: ", "keep it", func(string) bool { return true })
	f.Input = widget.NewInput(v.list.Filter())
	f.changed = func(text string) { v.search(v.sought, text) }
}

// askTyped calls then once name or one of its aliases was typed.
func (v *view) askTyped(prompt, word, name string, then func(), aliases ...string) *field {
	f := v.ask(prompt, word, func(text string) bool {
		if text != clean.Clean(name) && !slices.Contains(lists.Map(aliases, clean.Clean), text) {
			v.tell("That does not match. Type " + name + ", or press esc to cancel.")
			return false
		}
		then()
		return true
	})
	f.mustType = true
	return f
}

// askName asks for a typed consent, with what it costs in sight (S25).
func (m *model) askName(title, cost, name string, then func(), aliases ...string) {
	f := m.top().base().askTyped("To confirm, type "+name, "confirm", name, then, aliases...)
	f.dialog = &widget.Dialog{Title: title, Dangerous: true, Pager: widget.NewPager()}
	f.dialog.Text.Say(theme.Bad, cost)
	f.dialog.Text.Gap()
	f.dialog.Text.Say(theme.Dim, "Nothing changes yet. D shows a summary and asks you to confirm.")
}

// nameToConfirm is what confirms a loss: the name that a person gave the resource in a CDK app, whose names in AWS are generated.
func nameToConfirm(table *names.Table, id, physical string) string {
	if table.Construct(id) != "" {
		return table.Typed(id)
	}
	return describe.NameToType(physical, table.Typed(id))
}
