package widget

import (
	"slices"

	"reclaim/ui/tui/theme"
)

// Detail describes one row. Where room is short, its body is cut before its lead or its choices.
type Detail struct {
	Title               string
	Lead, Body, Choices Text
}

// All returns the whole detail.
func (d Detail) All() Text {
	var out Text
	for _, part := range []Text{d.Lead, d.Body, d.Choices} {
		out.Section("", part)
	}
	return out
}

// needs is the height of what must not be cut, with some lines of the body.
func (d Detail) needs(width, bodyLines int) int {
	return len(d.Lead.Wrap(width)) + len(d.Choices.Wrap(width)) + min(len(d.Body), bodyLines)
}

// height is the number of lines that the whole detail takes, up to most.
func (d Detail) height(width, most int) int {
	d.Body = d.Body[:min(len(d.Body), most)]
	return min(len(d.All().Wrap(width)), most)
}

// fit wraps the detail and shortens it to height lines.
func (d Detail) fit(width, height int) Text {
	d.Lead = d.Lead.Wrap(width)
	d.Body = d.Body[:min(len(d.Body), 2*height)].Wrap(width) // the rest cannot be seen, so it is not worth wrapping
	d.Choices = d.Choices.Wrap(width)
	if all := d.All(); len(all) <= height {
		return all
	}
	top := slices.DeleteFunc(slices.Concat(d.Lead, d.Body), blank)
	return shorten(append(shorten(top, max(height-len(d.Choices), 2)), d.Choices...), height)
}

// shorten cuts a text to height lines, of which the last says how to see the rest.
func shorten(t Text, height int) Text {
	if len(t) <= height {
		return t
	}
	return append(t[:height-1], L(T(theme.Dim, "… z shows the rest")))
}
