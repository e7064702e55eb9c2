package widget

import (
	"fmt"
	"slices"
	"strings"

	"charm.land/bubbles/v2/progress"
	"charm.land/lipgloss/v2"

	"reclaim/ui/tui/theme"
)

// Sizes at which the layout changes.
const (
	minWidth        = 40
	minHeight       = 12
	detailHeight    = 18  // from which a narrow screen has a detail below its list
	TwoPanes        = 100 // the width from which the detail may stand beside the list
	ThreePanes      = 160 // the width from which there is room for Frame.Side
	longestLine     = 76
	longestWideLine = 110 // of a diff, and of a detail below the list, where lines are scarce
	titleMargins    = 7   // the dashes and spaces around a title and its notes
	linesAboveList  = 2
)

// Frame is everything on a screen. Its body is a list with a detail, or a pager.
type Frame struct {
	Place        Line // first line, left
	Status       Span // first line, right
	Title, Count string

	Banner Detail // its title and lead stand above the list
	List   *List
	Detail Detail
	Side   func() Detail // a third pane on wide screens; may be nil
	// Diff says that the detail is what the reader has come for, so a list above it leaves it more lines.
	Diff bool
	// Question says that the detail has a question with its answers, so it gets its width and height before the list does.
	Question bool
	// Table says that the detail may have a table, which needs Canvas.DetailWidth columns.
	Table bool
	// Wide says that the rows use any width. Only the widest terminals have the detail beside them.
	Wide   bool
	Asking bool // the detail has a text field, so it must be in view

	Pager  *Pager
	Text   Text
	Pinned Text // stays in view below the pager

	Message Line // above the keys
	Urgent  bool // the message wraps instead of being cut
	Keys    Keys
}

// Canvas is the terminal that frames are drawn on.
type Canvas struct {
	Theme         *theme.Theme
	Width, Height int
	Sought        string // is highlighted
}

// TooSmall reports whether no frame fits.
func (c Canvas) TooSmall() bool { return c.Width < minWidth || c.Height < minHeight }

// Short reports whether lists are shown without their detail.
func (c Canvas) Short() bool { return c.Height < detailHeight && c.Width < TwoPanes }

// FitsMessage reports whether a message fits on the line above the keys.
func (c Canvas) FitsMessage(message Line) bool { return message.Width() <= c.Width-4 }

// FitsHeader reports whether a place and a status both fit on the first line.
func (c Canvas) FitsHeader(place Line, status Span) bool {
	return place.Width()+Width(status.Text) <= c.Width-4
}

// Draw returns the terminal output for a frame.
func (c Canvas) Draw(f Frame) string {
	if c.TooSmall() {
		text := fmt.Sprintf("Reclaim needs %d columns and %d rows, but has %d and %d.", minWidth, minHeight, c.Width, c.Height)
		return lipgloss.NewStyle().Width(c.Width).MaxHeight(c.Height).Render(text)
	}
	message := Text{f.Message}
	if f.Urgent {
		message = message.Wrap(c.Width - 4)
		message = message[:min(len(message), 4)]
	}
	height := c.Height - 2 - len(message)
	out := []string{c.header(f), fill(c.bannerAndBody(f, height), height)}
	for _, l := range message {
		out = append(out, c.rule(l, "", c.Width))
	}
	return strings.Join(append(out, c.footer(f.Keys)), "\n")
}

// header shortens the place for a status that needs attention, and otherwise drops the status.
func (c Canvas) header(f Frame) string {
	place := f.Place
	for f.Status.Role != theme.Dim && len(place.Spans) > 1 && !c.FitsHeader(place, f.Status) {
		place.Spans = place.Spans[:len(place.Spans)-1]
	}
	return " " + Spread(place, f.Status, c.Width-2).Render(c.Theme, c.Width-2)
}

func (c Canvas) body(f Frame, height int) string {
	if f.List != nil {
		f.List.dropHeadings(f.Diff && c.Width < TwoPanes, c.Width, height/2)
	}
	switch {
	case f.Asking && (f.Pager != nil || c.Short()):
		return c.detail(f, f.Detail, c.Width, height)
	case f.Pager != nil:
		return c.page(f, height)
	case len(f.List.all) == 0:
		f.Detail.Title = f.Title
		return c.detail(f, f.Detail, c.Width, height)
	case c.Short():
		return c.list(f, c.Width, height)
	}
	return c.listAndDetail(f, height)
}

func (c Canvas) list(f Frame, width, height int) string {
	rows, position := f.List.view(width, height-1, c.airy())
	if f.List.filter != "" {
		f.Title = "Filter: " + f.List.filter
	}
	return strings.Join(append([]string{c.titleOfPart(f, width, position)}, c.lines(rows, "", width)...), "\n")
}

func (c Canvas) detail(f Frame, d Detail, width, height int) string {
	text := d.fit(c.lineWidth(f, width), height-1)
	return strings.Join(append([]string{c.title(d.Title, width)}, c.lines(text, " ", width)...), "\n")
}

// lineWidth is the width at which a detail's text wraps.
func (c Canvas) lineWidth(f Frame, pane int) int {
	if f.Diff || f.Question || f.Table || (pane == c.Width && pane >= TwoPanes) {
		return min(pane-2, longestWideLine)
	}
	return min(pane-2, longestLine)
}

func (c Canvas) page(f Frame, height int) string {
	pinned := c.lines(f.Pinned.Wrap(c.Width-2), " ", c.Width)
	text, position := f.Pager.view(c, f.Text, height-1-len(pinned))
	return strings.Join(append([]string{c.titleOfPart(f, c.Width, position), text}, pinned...), "\n")
}

func (c Canvas) lines(t Text, margin string, width int) []string {
	out := make([]string, len(t))
	for i, l := range t {
		out[i] = margin + l.highlight(c.Sought).Render(c.Theme, width-len(margin))
	}
	return out
}

// titleOfPart is the title of a list or a pager. That there is more to see matters more than the count, or the end of the title.
func (c Canvas) titleOfPart(f Frame, width int, position string) string {
	if position == "" {
		return c.title(f.Title, width, f.Count)
	}
	if Width(f.Title+f.Count+", "+position)+titleMargins <= width {
		return c.title(f.Title, width, f.Count, position)
	}
	return c.title(Cut(f.Title, width-titleMargins-Width(position)), width, position)
}

// title draws a rule with a title, and as many notes as fit.
func (c Canvas) title(title string, width int, notes ...string) string {
	notes = slices.DeleteFunc(notes, func(s string) bool { return s == "" })
	for len(notes) > 0 && Width(title+strings.Join(notes, ", "))+titleMargins > width {
		notes = notes[:len(notes)-1]
	}
	return c.rule(L(T(theme.Strong, title)), strings.Join(notes, ", "), width)
}

func (c Canvas) rule(left Line, right string, width int) string {
	dashes := func(n int) string {
		return c.Theme.Style(theme.Rule, strings.Repeat(lipgloss.NormalBorder().Top, max(n, 0)))
	}
	text := left.Render(c.Theme, width-4)
	if text != "" {
		text = " " + text + " "
	}
	if right != "" {
		right = L(T(theme.Dim, " "+right+" ")).Render(c.Theme, width)
	}
	return dashes(1) + text + dashes(width-2-lipgloss.Width(text+right)) + right + dashes(1)
}

// fill makes a block exactly height lines high.
func fill(block string, height int) string { return strings.Join(linesOf(block, height), "\n") }

func linesOf(block string, height int) []string {
	lines := make([]string, height)
	copy(lines, strings.Split(block, "\n"))
	return lines
}

// Bar draws how much of a run is done.
func Bar(done, total, width int) Span {
	bar := progress.New(progress.WithWidth(width), progress.WithoutPercentage(), progress.WithFillCharacters('█', '░'))
	bar.FullColor = lipgloss.NoColor{}
	bar.EmptyColor = lipgloss.NoColor{}
	return T(theme.Info, bar.ViewAs(float64(done)/float64(max(total, 1))))
}

// ASCII replaces the signs of a drawn frame, cell for cell, for terminals that lack them.
var ASCII = strings.NewReplacer("─", "-", "│", "|", "┬", "+", "✓", "v", "→", ">", "←", "<", "…", "~", "‹", "<", "›", ">",
	"«", "[", "»", "]", "█", "#", "░", ".", "↑", "^", "↓", "v", "▸", ">", "▾", "v", "└", "`", "≠", "~", BarEnd, " ")
