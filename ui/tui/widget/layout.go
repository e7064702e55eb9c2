package widget

import (
	"slices"
	"strings"

	"charm.land/lipgloss/v2"

	"reclaim/ui/tui/theme"
)

// Sizes by which a list and its detail share the screen.
const (
	narrowestPane = 48  // of a detail beside a list, with the divider
	wideList      = 120 // a list that has this many columns wraps its rows instead of pushing the detail below it
	asideRoom     = 8   // for an aside that appears after the list was measured, such as "waits"
	leastDetail   = 4   // lines that a long list leaves to a short detail below it
	usefulDetail  = 10  // and to a long one
	titleLines    = 2   // of a list and the detail below it
)

// listAndDetail draws the detail beside the list if the list's rows fit there, and below the list otherwise.
func (c Canvas) listAndDetail(f Frame, height int) string {
	left := c.listWidth(f)
	var third []Detail
	if f.Side != nil && c.Width >= ThreePanes {
		side := f.Side()
		if !f.Wide && c.Width-left >= 2*narrowestPane {
			third = []Detail{side}
		} else {
			f.Detail.Body.Section(strings.ToUpper(side.Title), side.Body)
		}
	}
	if left == c.Width {
		return c.stacked(f, height)
	}
	panes := append([]Detail{f.Detail}, third...)
	body := c.list(f, left, height)
	used := left
	for i, d := range panes {
		width := (c.Width - left + i) / len(panes)
		body = c.sideBySide(body, used, c.detail(f, d, width-1, height), height)
		used += width
	}
	return body
}

// listWidth sizes the list by its content. It returns the terminal's width if the detail belongs below the list.
func (c Canvas) listWidth(f Frame) int {
	mayStack := c.Height >= detailHeight
	switch {
	case c.Width < TwoPanes:
		return c.Width
	case f.Wide && c.Width >= ThreePanes:
		return c.Width * 2 / 3
	case f.Question && c.Width >= ThreePanes:
		return c.Width * 2 / 5
	case f.Table:
		return c.listWidthBesideTable()
	case (f.Wide || f.Question) && mayStack:
		return c.Width
	}
	topRows, all := f.List.neededWidths(Width(f.Title+f.Count) + titleMargins)
	most := c.Width - max(narrowestPane, c.Width/3)
	if mayStack && most < min(topRows, wideList) {
		return c.Width
	}
	return min(max(all+asideRoom, c.Width*2/5), most)
}

func (c Canvas) listWidthBesideTable() int {
	mayStack := c.Height >= detailHeight && c.Width < ThreePanes
	if c.Width < TwoPanes || mayStack {
		return c.Width
	}
	return c.Width / 2
}

// DetailWidth is the width at which the detail of a frame with a table wraps.
func (c Canvas) DetailWidth() int {
	pane := c.Width
	if list := c.listWidthBesideTable(); list < c.Width {
		pane -= list + 1
	}
	return c.lineWidth(Frame{Table: true}, pane)
}

// neededWidths returns the width that the rows outside folds need, and the width that all visible rows and the title need.
// Neither ever shrinks, so that the panes do not jump back and forth while the user filters, ticks or folds.
func (l *List) neededWidths(title int) (topRows, all int) {
	l.widestTop = max(l.widestTop, l.topColumns.width())
	l.widest = max(l.widest, l.columns.widthWithSentences(), title-asideRoom)
	return l.widestTop, l.widest
}

// sideBySide puts a divider and a pane to the right of a block. lipgloss would measure each line of both twice, in a third of a frame's time.
func (c Canvas) sideBySide(block string, width int, pane string, height int) string {
	border := lipgloss.NormalBorder()
	dividers := slices.Repeat([]string{c.Theme.Style(theme.Rule, border.Left)}, height)
	dividers[0] = c.Theme.Style(theme.Rule, border.MiddleTop)
	lines := linesOf(block, height)
	for i, right := range linesOf(pane, height) {
		lines[i] += spaces(width-lipgloss.Width(lines[i])) + dividers[i] + right
	}
	return strings.Join(lines, "\n")
}

// leastBody is how many lines of the body a detail below the list keeps, unless a tall row needs them.
const leastBody = 3

// stacked draws the detail below the list.
func (c Canvas) stacked(f Frame, height int) string {
	share := height * 3 / 5
	if f.Diff || f.Table {
		share = height / 2
	}
	width := c.lineWidth(f, c.Width)
	share = max(share, height-titleLines-f.List.roomForDetail(f.Detail, width, usefulDetail))
	tall := f.List.furtherTallLines(c.Width)
	bodyLines := max(leastBody-tall, 1) // The last line says how to see the rest.
	most := min(share+tall, height-titleLines-f.Detail.needs(width, bodyLines))
	if f.Question {
		most = height - titleLines - f.List.roomForDetail(f.Detail, width, height)
	}
	rows := min(max(f.List.lines(c.Width, most, c.airy()), 1), max(most, 3)) + 1
	return fill(c.list(f, c.Width, rows), rows) + "\n" + c.detail(f, f.Detail, c.Width, height-rows)
}

// roomForDetail returns the lines that a long list leaves to the detail below it: those of the tallest detail that has been shown
// at this width, up to most. The list thus uses the lines that short details leave empty, but does not change its height with
// every row.
func (l *List) roomForDetail(d Detail, width, most int) int {
	if width != l.detailWidth {
		l.detailWidth = width
		l.tallestDetail = leastDetail
	}
	if l.tallestDetail < most {
		l.tallestDetail = max(l.tallestDetail, d.height(width, most))
	}
	return l.tallestDetail
}

// airy reports whether lists have an empty line above each heading, if their height allows it.
func (c Canvas) airy() bool { return c.Width >= TwoPanes }
