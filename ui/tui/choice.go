package tui

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"reclaim/ui/text/describe"
	"reclaim/ui/tui/widget"
)

// This file draws the numbered answers in the detail pane, and binds the digits to them:
//
//	1 keep for now ✓  it stays in the stack, and every plan asks again
//	2 let it go       it stays in AWS, unmanaged, with JobsPolicy
//	3 delete it       deletes it with ALL MESSAGES

// choice is a numbered answer for a row. Number 1 never deletes, and 0 is always "later".
type choice struct {
	number       int
	name, effect string
	risky        bool
	chosen       bool
	do           func()
}

// choiceOf returns the choice for one of the answers that a command's questions offer too.
func choiceOf(a describe.RowAnswer, do func()) choice {
	return choice{number: a.Number, name: a.Name, effect: a.Effect, risky: a.Risky, do: do}
}

// hasKey reports whether one digit chooses it. The others are reached through the palette.
func (c choice) hasKey() bool { return c.number <= 9 }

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

// label returns the keys that choose it, and its name with a mark if it is chosen.
func (c choice) label() (press, name string) {
	press = strconv.Itoa(c.number)
	if !c.hasKey() {
		press = ":" + press
	}
	if c.chosen {
		return press, c.name + " ✓"
	}
	return press, c.name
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
		if c.risky {
			label = warn(label.Text)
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
		if c.risky {
			effect = warn(c.effect)
		}
		out = append(out, offerLine(press, name, effect, column))
	}
	return out
}

// choiceKeys binds the digits. off is why nothing can be chosen now.
func choiceKeys(choices []choice, off string) widget.Keys {
	var keys widget.Keys
	var numbers []string
	for _, c := range choices {
		n := strconv.Itoa(c.number)
		numbers = append(numbers, n)
		help := c.name
		if !c.hasKey() {
			help = n + " " + help
		}
		keys = append(keys, widget.Key{Names: n, Help: help, Effect: widget.Chooses, Off: off, Do: c.do})
	}
	wrong := "Nothing to choose for this row."
	if len(choices) > 0 {
		wrong = "Press " + strings.Join(numbers, ", ") + "."
		keys = append(keys, widget.Key{Names: "digits", Show: strings.Join(numbers[:min(len(numbers), 9)], " "), Word: "choose", Effect: widget.Chooses})
	}
	return append(keys, widget.Key{Names: "0 1 2 3 4 5 6 7 8 9", Effect: widget.Chooses, Off: cmp.Or(off, wrong)})
}
