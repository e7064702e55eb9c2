package widget

import (
	"slices"

	"reclaim/ui/tui/theme"
)

// Detail describes one row. Where room is short, its body is cut before its lead or its choices.
type Detail struct {
	Title               string
	Lead, Body, Choices Text
	// BriefChoices takes the place of Choices if those would cut the lead or the body. It may be nil.
	BriefChoices Text
}

// All returns the whole detail.
func (d Detail) All() Text {
	var out Text
	for _, part := range []Text{d.Lead, d.Body, d.Choices} {
		out.Section("", part)
	}
	return out
}

// height returns the lines that the whole detail takes, and how many of them are gaps. It measures at most longest paragraphs of the body.
func (d Detail) height(width, longest int) (lines, gaps int) {
	d.Body = d.Body[:min(len(d.Body), longest)]
	all := d.All().Wrap(width)
	lines = len(all)
	return lines, lines - len(slices.DeleteFunc(all, blank))
}

// leastHeight is the number of lines that the lead and the choices take, with a line that stands for the body.
func (d Detail) leastHeight(width int) int {
	return len(d.Lead.Wrap(width)) + len(d.Choices.Wrap(width)) + min(len(d.Body), 1)
}

// fit wraps the detail and shortens it to height lines. It first drops gaps, one by one from the top.
func (d Detail) fit(width, height int) Text {
	d.Lead = d.Lead.Wrap(width)
	d.Body = d.Body[:min(len(d.Body), 2*height)].Wrap(width) // the rest cannot be seen, so it is not worth wrapping
	d.Choices = d.Choices.Wrap(width)
	if lines, gaps := d.height(width, height); d.BriefChoices != nil && lines-gaps > height {
		d.Choices = d.BriefChoices.Wrap(width)
	}
	all := d.All()
	for len(all) > height && slices.ContainsFunc(all, blank) {
		gap := slices.IndexFunc(all, blank)
		all = slices.Delete(all, gap, gap+1)
	}
	if len(all) <= height {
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
