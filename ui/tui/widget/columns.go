package widget

import (
	"strconv"
	"strings"

	"reclaim/ui/tui/theme"
)

// Widths in cells, by which the columns of a list share a line.
const (
	columnGap    = 2
	levelIndent  = 2
	readableText = 40 // names and then types give way to this much text
	shortText    = 20 // or to this much, where a note follows it
	shortName    = 20 // a name gives way no further
	usefulText   = 64 // more text is not worth a shorter aside
	notedText    = 32 // of a text that has a note after it
	typesFrom    = 64 // a narrower list has no column of types
)

// columns has a width for each column: that of its widest cell, or after share what it gets.
type columns struct {
	mark, place, name, kind, text, note, fold int
}

func (c *columns) include(r *Row) {
	c.mark = max(c.mark, quickWidth(r.Mark))
	c.place = max(c.place, quickWidth(r.Place))
	c.name = max(c.name, levelIndent*r.Depth+quickWidth(r.Name))
	c.kind = max(c.kind, quickWidth(r.Type))
	c.text = max(c.text, len(r.Text)) // Bytes are near enough, since nothing is aligned after it.
	c.note = max(c.note, quickWidth(r.Note))
	if r.Within > 0 {
		c.fold = max(c.fold, 2+len(strconv.Itoa(r.Within)))
	}
}

// quickWidth is Width for what is measured in every row of a long list. Most texts are ASCII.
func quickWidth(s string) int {
	for i := range len(s) {
		if s[i] < ' ' || s[i] > '~' {
			return Width(s)
		}
	}
	return len(s)
}

// beforeText is the width of all that stands left of the text.
func (c columns) beforeText() int {
	return 2 + c.mark + padded(c.place) + c.name + columnGap + padded(c.kind)
}

// share divides a line among the columns. All rows get the same, so that the columns line up whatever the longest name.
func (c columns) share(width int) columns {
	longestName := width * 2 / 5
	if c.mark == 0 { // a list of plain names
		longestName = width * 3 / 5
	}
	c.place = min(c.place, width/5)
	c.name = max(min(c.name, longestName), 1)
	c.kind = min(c.kind, width/5)
	if width < typesFrom {
		c.kind = 0
	}
	needed := min(c.text, readableText)
	if c.note > 0 {
		needed = min(c.text, notedText) + c.note + 1
	}
	lacking := func() int { return needed - (width - 1 - c.beforeText() - padded(c.fold)) }
	shortest := min(shortName, width/3)
	if c.mark > 0 && lacking() > 0 {
		c.name = max(c.name-lacking(), min(c.name, shortest))
	}
	if c.note > 0 {
		needed = min(c.text, shortText)
	}
	if lacking() > columnGap {
		c.name = min(c.name+max(padded(c.kind)-lacking(), 0), max(c.name, shortest))
		c.kind = 0
	}
	return c
}

// draw lays out a row that is no heading. fold is its sign if it contains others.
func (c columns) draw(r *Row, fold string, width int) Text {
	out := L(T(r.Role, " "+r.Mark+spaces(c.mark-Width(r.Mark)+1)))
	if c.place > 0 {
		out = out.With(Cell(theme.Dim, CutPath(r.Place, c.place), c.place+columnGap))
	}
	indent := min(levelIndent*r.Depth, c.name-1)
	out = out.With(Cell(theme.Plain, spaces(indent)+CutPath(r.Name, c.name-indent), c.name+columnGap))
	if c.kind > 0 {
		out = out.With(Cell(theme.Dim, Cut(r.Type, c.kind), c.kind+columnGap))
	}
	room := width - 1 - out.Width()
	if r.Note != "" {
		note := min(c.note, room/2)
		return Text{out.With(Cell(r.Role, r.Text, min(room-note-1, notedText)), T(theme.Plain, " "+Cut(r.Note, note)))}
	}
	first, rest := beside(r, fold, room)
	lines := Text{out.With(first.Spans...)}
	if rest != "" {
		hang := max(min(out.Width(), width-1-readableText), min(c.mark+2, width))
		lines = append(lines, L(T(theme.Plain, spaces(hang)), T(r.Role, Cut(rest, width-1-hang))))
	}
	return lines
}

// beside lays out a row's text, with its aside and the sign of its fold at the right edge. rest is for a second line.
func beside(r *Row, fold string, room int) (line Line, rest string) {
	left := func(aside string) int { return room - padded(Width(aside)) - padded(Width(fold)) }
	aside := r.Aside.Full
	cutAnyway := left(r.Aside.Short) < Width(r.Text) && left(aside) >= usefulText
	if left(aside) < Width(r.Text) && !cutAnyway {
		aside = r.Aside.Short
	}
	width := left(aside)
	first, rest := breakAt(r.Text, width, r.Wraps)
	line = L(T(r.Role, first))
	if aside+fold != "" {
		line = L(Cell(r.Role, first, width))
	}
	if aside != "" {
		line = line.With(T(r.Aside.Role, spaces(columnGap)+aside))
	}
	if fold != "" {
		line = line.With(T(theme.Dim, spaces(columnGap)+fold))
	}
	return line, rest
}

// breakAt returns the words of a text that fit in a width, and the others. Unless it may break, it cuts the text instead.
func breakAt(text string, width int, mayBreak bool) (first, rest string) {
	cut := Cut(text, width)
	if !mayBreak || width < 1 || Width(text) <= width {
		return cut, ""
	}
	text = L(T(theme.Plain, text)).String()
	head, tail, _ := split(text, width)
	if space := strings.LastIndex(head, " "); space > 0 && !strings.HasPrefix(tail, " ") {
		head = head[:space]
	}
	head = strings.TrimSuffix(head, " +") // The sign belongs to the word after it.
	return head, strings.TrimLeft(text[len(head):], " ")
}

// padded is the room that a column takes with its gap.
func padded(width int) int {
	if width == 0 {
		return 0
	}
	return width + columnGap
}
