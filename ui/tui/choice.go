package tui

import (
	"cmp"
	"slices"
	"strings"

	"reclaim/engine/support/lists"
	"reclaim/ui/text/describe"
	"reclaim/ui/tui/widget"
)

// This file draws the answers in the detail pane, and binds the digits to them (see describe.Key):
//
//	2 let it go   it stays in AWS, unmanaged, with JobsPolicy
//	3 delete it   deletes it with ALL MESSAGES
//	0 later ✓     it stays in the stack, and the next plan asks again

// choice is an answer for a row.
type choice struct {
	key          describe.Key
	name, effect string
	chosen       bool
	do           func()
}

// choiceOf returns the choice for one of the answers that a command's questions offer too.
func choiceOf(a describe.RowAnswer, do func()) choice {
	return choice{key: a.Key, name: a.Name, effect: a.Effect, do: do}
}

func (c choice) isDanger() bool { return c.key == describe.KeyDelete || c.key == describe.KeyReplace }

// The column in which the effect of a key begins, unless the names of some choices need a wider one.
const usualEffectColumn, widestEffectColumn = 18, 24

// offer adds a key, what it is called and what it does.
func offer(to *widget.Text, name, word string, effect widget.Span) {
	column := max(usualEffectColumn, widget.Width(name+" "+word+"  "))
	*to = append(*to, offerLine(name, word, effect, column))
}

func offerLine(name, word string, effect widget.Span, column int) widget.Line {
	gap := strings.Repeat(" ", max(column-widget.Width(name+word)-1, 2))
	return widget.Line{Spans: []widget.Span{key(name), strong(" " + word + gap), effect}, Hang: column}
}

// label returns the key that chooses it, and its name with a mark if it is chosen.
func (c choice) label() (press, name string) {
	if c.chosen {
		return c.key.String(), c.name + " ✓"
	}
	return c.key.String(), c.name
}

func choiceText(choices []choice) widget.Text { return choiceLines(choices, effectColumn(choices)) }

// answerText is choiceText with room for a mark behind every name, so that choosing an answer moves no text.
func answerText(choices []choice) widget.Text {
	marked := slices.Clone(choices)
	for i := range marked {
		marked[i].chosen = true
	}
	return choiceLines(choices, effectColumn(marked))
}

// briefChoices names all choices on one line, without their effects.
func briefChoices(choices []choice) widget.Text {
	var l widget.Line
	for _, c := range choices {
		press, name := c.label()
		label := strong(" " + name + "   ")
		if c.isDanger() {
			label = bad(label.Text)
		}
		l = l.With(key(press), label)
	}
	return widget.Text{l}
}

func effectColumn(choices []choice) int {
	column := usualEffectColumn
	for _, c := range choices {
		press, name := c.label()
		column = max(column, min(widget.Width(press+" "+name)+2, widestEffectColumn))
	}
	return column
}

func choiceLines(choices []choice, column int) widget.Text {
	var out widget.Text
	for _, c := range choices {
		press, name := c.label()
		effect := plain(c.effect)
		if c.isDanger() {
			effect = bad(c.effect)
		}
		out = append(out, offerLine(press, name, effect, column))
	}
	return out
}

// choiceKeys binds the digits. off is why nothing can be chosen now.
func (m *model) choiceKeys(choices []choice, off string) widget.Keys {
	var keys widget.Keys
	var digits []string
	for _, same := range lists.GroupBy(choices, func(c choice) describe.Key { return c.key }) {
		k := widget.Key{Names: same[0].key.String(), Help: same[0].name, Effect: widget.Chooses, Off: off, Do: same[0].do}
		if len(same) > 1 {
			k.Help += ", or another"
			k.Do = func() { m.askWhich(same) }
		}
		keys = append(keys, k)
		digits = append(digits, k.Names)
	}
	wrong := "Nothing to choose for this row."
	if len(choices) > 0 {
		wrong = "Press " + strings.Join(digits, ", ") + "."
		keys = append(keys, widget.Key{Names: "digits", Show: strings.Join(digits, " "), Word: "choose", Effect: widget.Chooses})
	}
	return append(keys, widget.Key{Names: "0 1 2 3 4 5 6 7 8 9", Effect: widget.Chooses, Off: cmp.Or(off, wrong)})
}

const whichMenuTitle = "Which one?"

// askWhich opens the menu of the answers that share a key. A screen that replaces its rows closes it; see uncover.
func (m *model) askWhich(same []choice) {
	menu := m.newMenu(whichMenuTitle, "choose")
	for _, c := range same {
		menu.add(c.name, c.effect, c.do)
	}
	menu.isDialog = true
	menu.list.Set(menu.rows)
	m.open(menu)
}
