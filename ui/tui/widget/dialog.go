package widget

import (
	"slices"

	"github.com/charmbracelet/x/ansi"

	"reclaim/ui/tui/theme"
)

// Sizes of a dialog, with its borders.
const (
	widestDialog = 104
	widestMenu   = 76
	tallestMenu  = 18
	dialogInset  = 2  // the columns of the screen that stay visible on each side
	insetFrom    = 60 // the width from which the terminal has room for that
)

// Dialog is a box over the faded screen. It has either a pager or a list.
type Dialog struct {
	Title, Count string
	Dangerous    bool // its border is red

	Pager  *Pager
	Text   Text // of the pager
	Pinned Text // stays in view below the pager

	List   *List
	Prompt Line // stands above the list
}

func (c Canvas) dialogWidth() int {
	if c.Width < insetFrom {
		return c.Width
	}
	return min(c.Width-2*dialogInset, widestDialog)
}

// DialogWidth is the width at which the text of a dialog wraps.
func (c Canvas) DialogWidth() int { return c.dialogWidth() - textMargins }

// FitsDialog reports whether all of a dialog's text is in view without scrolling.
func (c Canvas) FitsDialog(text, pinned Text) bool {
	const borders = 3 // its own two, and the last one of the screen
	room := c.Height - headerAndFooter - borders - len(pinned.Wrap(c.DialogWidth()))
	return len(text) <= room && len(text.Wrap(c.DialogWidth())) <= room
}

// cover fades the lines of a screen's body, and draws a dialog over them. It splices lines, because the faded text has
// no styles to preserve, and lipgloss's compositor would take several times as long as the rest of the frame.
func (c Canvas) cover(body []string, d *Dialog) []string {
	c.Sought = ""
	width := c.dialogWidth()
	var p pane
	if d.List != nil {
		width = min(width, widestMenu)
		p = menuPane(d, width, min(len(body), tallestMenu)-2)
	} else {
		p = textPane(d, width, len(body)-2)
	}
	p.title = d.Title
	p.count = d.Count
	p.role = theme.Info
	if d.Dangerous {
		p.role = theme.Bad
	}
	box, last := c.column(width, p)
	box = append(box, c.border(last, Line{}, Line{}))

	left := (c.Width - width) / 2
	top := (len(body) - len(box) + 1) / 2
	margin := spaces(min(left, 1))
	faded := c.Theme.Faded()
	covered := make([]string, len(body))
	for y, line := range body {
		behind := ansi.Strip(line)
		if y < top || y >= top+len(box) {
			covered[y] = faded.Style(theme.Rule, behind)
			continue
		}
		before, after := around(behind, left-len(margin), left+width+len(margin))
		covered[y] = faded.Style(theme.Rule, before) + margin + box[y-top] + margin + faded.Style(theme.Rule, after)
	}
	return covered
}

// around returns the text before and after some columns of a line. A space replaces half of a wide character.
func around(line string, from, to int) (before, after string) {
	before, _, used := split(line, from)
	before += spaces(from - used)
	_, after, used = split(line, to)
	if used < to && after != "" {
		cluster, width := first(after)
		after = spaces(used+width-to) + after[len(cluster):]
	}
	return before, after
}

// textPane lays out a pager and the pinned lines in at most room lines. Empty lines get only the room that the text leaves.
func textPane(d *Dialog, width, room int) pane {
	pinned := d.Pinned.Wrap(width - textMargins)
	pinned = pinned[max(len(pinned)-(room-1), 0):] // The last lines have the buttons or the field.
	room -= len(pinned)
	spare := room - d.Pager.wrap(d.Text, width-textMargins)
	const roomForGap = 8
	scrollsAnyway := spare < 0 && room > roomForGap
	if spare > 0 || scrollsAnyway {
		pinned = append(Text{{}}, pinned...)
		room--
	}
	text, shown := d.Pager.view(d.Text, width-textMargins, room)
	text = slices.Concat(text, pinned)
	if spare > 2 {
		text = slices.Concat(Text{{}}, text, Text{{}})
	}
	return pane{text: text, height: len(text), margin: 1, shown: shown}
}

// menuPane has a fixed height if there is a prompt, so that typing does not move it.
func menuPane(d *Dialog, width, height int) pane {
	head := Text{L(T(theme.Plain, " ")).With(d.Prompt.Spans...), {}}
	if len(d.Prompt.Spans) == 0 {
		const gaps = 2 // above and below the list
		head = Text{{}}
		height = min(height, len(d.List.Rows())+gaps)
	}
	rows, shown := d.List.view(width-sideBorders, height-len(head), false)
	if len(rows) == 0 {
		rows.Say(theme.Dim, " Nothing matches.")
	}
	return pane{text: append(head, rows...), height: height, shown: shown}
}
