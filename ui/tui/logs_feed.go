package tui

import (
	"slices"
	"strings"
	"time"

	"reclaim/engine/logtail"
	"reclaim/engine/support/lists"
	"reclaim/ui/text/describe"
	"reclaim/ui/tui/theme"
	"reclaim/ui/tui/widget"
)

// These limits keep a busy function from growing the UI's memory.
const (
	mostLogRows  = 2000
	mostLogBytes = 4000 // of one event
)

// A logFeed keeps the newest rows of the logs screen, and gives their lines to the pager. While the user has scrolled
// up, the pager keeps the rows of that moment, so that new events cannot push out what the user is reading.
type logFeed struct {
	pager *widget.Pager

	rows      []*logRow // oldest first
	hasEvents bool
	nameWidth int // of the longest name so far

	runBegan      time.Time // of the last command that has a mark
	keptErrors    int       // since then
	droppedErrors int       // likewise

	// What the pager has.
	shown   []*logRow
	layout  logLayout
	closing widget.Text
	isStale bool // rows has changed since
	unshown int  // the events among those changes
}

// A logRow is an event, the mark of a run, or a note.
type logRow struct {
	at      time.Time
	kind    logRowKind
	name    string // of an event's resource, or the ID of a mark's run
	text    string
	summary describe.LogSummary // of an event
	role    theme.Role          // of a mark

	layout logLayout
	lines  widget.Text // wrapped for that layout
}

type logRowKind uint8

const (
	eventRow logRowKind = iota
	startRow
	endRow
	noteRow
)

// A logLayout is everything that a row's lines depend on.
type logLayout struct {
	width, nameWidth int
	isRaw            bool
	zone             *time.Location
}

// A logBatch is one update of the tail, prepared off the UI's goroutine.
type logBatch struct {
	rows          []*logRow
	events        int
	droppedErrors []time.Time // of the rows that did not fit
	runBegan      time.Time
	nameWidth     int
}

func newLogBatch(update logtail.Update, now time.Time, layout logLayout) (b logBatch) {
	for _, entry := range update.Entries {
		row := rowOfEntry(entry)
		b.rows = append(b.rows, row)
		switch row.kind {
		case eventRow:
			b.events++
			layout.nameWidth = max(layout.nameWidth, widget.Width(row.name))
		case startRow:
			b.runBegan = entry.At
			if release := entry.Run.Release; release != nil {
				b.runBegan = release.Began
			}
		}
	}
	for _, note := range update.Notes {
		b.rows = append(b.rows, &logRow{at: now, kind: noteRow, text: capital(note.String())})
	}
	b.rows, b.droppedErrors = newestRows(b.rows)
	b.nameWidth = layout.nameWidth
	for _, row := range b.rows {
		row.linesFor(layout)
	}
	return b
}

func rowOfEntry(e logtail.Entry) *logRow {
	switch {
	case e.Run == nil:
		summary := describe.SummarizeLog(e.Message)
		summary.Text = cutMessage(summary.Text)
		return &logRow{at: e.At, name: e.Name, text: cutMessage(e.Message), summary: summary}
	case !e.IsEnd:
		return &logRow{at: e.At, kind: startRow, name: e.Run.ID, text: describe.LogMark(e), role: theme.Info}
	case e.Run.HasStoppedShort():
		return &logRow{at: e.At, kind: endRow, name: e.Run.ID, text: describe.LogMark(e), role: theme.Warn}
	}
	return &logRow{at: e.At, kind: endRow, name: e.Run.ID, text: describe.LogMark(e), role: theme.Good}
}

// cutMessage returns a copy, so that the rest of a long message can be freed.
func cutMessage(text string) string {
	if len(text) <= mostLogBytes {
		return strings.Clone(text)
	}
	return strings.ToValidUTF8(text[:mostLogBytes], "") + "…"
}

// newestRows returns the rows that a feed keeps, and the times of the errors among the others.
func newestRows(rows []*logRow) (kept []*logRow, droppedErrors []time.Time) {
	dropped := max(len(rows)-mostLogRows, 0)
	for _, row := range rows[:dropped] {
		if row.summary.IsError {
			droppedErrors = append(droppedErrors, row.at)
		}
	}
	return slices.Clone(rows[dropped:]), droppedErrors
}

// add puts the rows of a batch in their places by time, since events arrive late.
func (f *logFeed) add(b logBatch) {
	if len(b.rows) == 0 {
		return
	}
	if b.runBegan.After(f.runBegan) {
		f.runBegan = b.runBegan
		f.droppedErrors = 0
	}
	all := slices.Concat(f.rows, b.rows)
	slices.SortStableFunc(all, func(a, b *logRow) int { return a.at.Compare(b.at) })
	rows, droppedErrors := newestRows(all)
	isNew := func(at time.Time) bool { return !at.Before(f.runBegan) }
	f.rows = rows
	f.droppedErrors += len(lists.Filter(slices.Concat(droppedErrors, b.droppedErrors), isNew))
	f.keptErrors = len(lists.Filter(rows, func(r *logRow) bool { return r.summary.IsError && isNew(r.at) }))
	f.nameWidth = max(f.nameWidth, b.nameWidth)
	f.hasEvents = f.hasEvents || b.events > 0
	f.unshown += b.events
	f.isStale = true
}

// errorCount counts the errors since the last run began, also those whose rows were dropped.
func (f *logFeed) errorCount() int { return f.keptErrors + f.droppedErrors }

// keptSince returns the time of the oldest row if the feed is full, and otherwise the zero time.
func (f *logFeed) keptSince() time.Time {
	if len(f.rows) < mostLogRows || len(f.shown) == 0 {
		return time.Time{}
	}
	return f.shown[0].at
}

// show gives the pager its lines, if anything has changed. closing follows the last row.
func (f *logFeed) show(layout logLayout, closing widget.Text) {
	catchesUp := f.isStale && !f.pager.IsScrolledBack()
	sameClosing := slices.EqualFunc(closing, f.closing, func(a, b widget.Line) bool { return slices.Equal(a.Spans, b.Spans) })
	if !catchesUp && layout == f.layout && sameClosing {
		return
	}
	topRow := f.rowAt(f.pager.Top())
	if catchesUp {
		f.shown = withoutBareStarts(f.rows)
		f.isStale = false
		f.unshown = 0
	}
	f.layout = layout
	f.closing = closing
	lines := make(widget.Text, 0, len(f.shown))
	top := 0
	for i, row := range f.shown {
		if i == topRow {
			top = len(lines)
		}
		lines = append(lines, row.linesFor(layout)...)
	}
	if len(closing) > 0 {
		lines.Gap()
	}
	f.pager.Feed(append(lines, closing.Wrap(layout.width)...), top)
}

// withoutBareStarts leaves out the start of a run if its end follows directly.
func withoutBareStarts(rows []*logRow) (out []*logRow) {
	for i, row := range rows {
		endsAtOnce := row.kind == startRow && i+1 < len(rows) && rows[i+1].kind == endRow && rows[i+1].name == row.name
		if !endsAtOnce {
			out = append(out, row)
		}
	}
	return out
}

// rowAt returns the index of the shown row that has a line of the pager.
func (f *logFeed) rowAt(line int) int {
	for i, row := range f.shown {
		line -= len(row.lines)
		if line < 0 {
			return i
		}
	}
	return len(f.shown)
}

// errorInView returns the whole text of an error on the screen, or "". That is the first if the user has scrolled to it,
// and otherwise the newest.
func (f *logFeed) errorInView() string {
	top := f.pager.Top()
	inView := f.shown[f.rowAt(top):min(f.rowAt(top+f.pager.Height()-1)+1, len(f.shown))]
	failures := lists.Filter(inView, func(r *logRow) bool { return r.summary.IsError })
	if len(failures) == 0 {
		return ""
	}
	if !f.pager.IsScrolledBack() {
		slices.Reverse(failures)
	}
	return strings.Join(describe.LogLines(failures[0].summary.Text), "\n")
}

// linesFor returns the row's lines. It wraps the row again only if the layout has changed.
func (r *logRow) linesFor(layout logLayout) widget.Text {
	if r.layout == layout {
		return r.lines
	}
	r.layout = layout
	at := r.at.In(layout.zone).Format(time.TimeOnly)
	switch r.kind {
	case eventRow:
		r.lines = r.eventLines(at, layout)
	case noteRow:
		r.lines = widget.Text{{Spans: []widget.Span{dim("· " + at + "  " + r.text)}, Hang: widget.Width("· " + at + "  ")}}.Wrap(layout.width)
	default:
		label := widget.Cut("━ "+at+"  "+r.text+" ", layout.width)
		r.lines = widget.Text{line(widget.T(r.role, label+strings.Repeat("━", layout.width-widget.Width(label))))}
	}
	return r.lines
}

// eventLines draws an event. All its lines but the first are indented, so that no message can pass for a mark:
//
//	✗ 14:07:53  Orders  ERROR KeyError: 'id'
//	                    Traceback (most recent call last):
func (r *logRow) eventLines(at string, layout logLayout) (out widget.Text) {
	text := r.summary.Text
	if layout.isRaw {
		text = r.text
	}
	if text == "" {
		return nil
	}
	sign, role := " ", theme.Plain
	switch {
	case r.summary.IsError:
		sign, role = widget.Failed, theme.Bad
	case r.summary.IsReport, r.summary.Text == "":
		role = theme.Dim
	}
	nameWidth := min(layout.nameWidth, layout.width/4)
	name := widget.Cell(theme.Info, widget.CutPath(r.name, nameWidth), nameWidth+2)
	head := line(bad(sign+" "), dim(at+"  "), name)
	indent := head.Width()
	for i, part := range describe.LogLines(text) {
		if i > 0 {
			head = line(plain(strings.Repeat(" ", indent)))
			role = theme.Plain
		}
		l := head.With(widget.T(role, part))
		l.Hang = indent
		l.Stop = i == 0 && r.summary.IsError
		out = append(out, l)
	}
	return out.Wrap(layout.width)
}
