package widget

import (
	"fmt"
	"slices"
	"strings"

	"reclaim/ui/tui/theme"
)

// Row is one line of a list: a heading, or something that the cursor can stand on.
type Row struct {
	Key        string // identifies the thing across refreshes; "" for a heading
	Role       theme.Role
	Mark       string
	Name, Type string
	Text       string
	Note       string        // at the right edge: a heading's hint, or a row's answer
	Urgent     bool          // tab stops here
	Values     func() string // what find and filter search beside the visible text; may be nil
	Data       any
}

// Heading makes a row that titles the rows after it.
func Heading(r theme.Role, title, hint string) Row { return Row{Role: r, Name: title, Note: hint} }

// Matches reports whether the row contains every word of query.
func (r *Row) Matches(query string) bool {
	for word := range strings.FieldsSeq(query) {
		if !Contains(r.Name+" "+r.Type+" "+r.Text+" "+r.Note, word) && (r.Values == nil || !Contains(r.Values(), word)) {
			return false
		}
	}
	return true
}

// List shows rows under headings, and draws only those in view.
// bubbles' list and table have no headings, and its list takes 1.4 to 2.9 times as long at 10,000 rows as at 100 (ui/tui/bench).
type List struct {
	all, rows         []Row
	filter            string
	at, top, height   int
	moved             bool // until then the cursor stays on the first row
	headings          int
	name, kind, notes int // column widths
}

// Set replaces the rows. The cursor stays on the same thing.
func (l *List) Set(rows []Row) {
	was := l.Current().Key
	l.all, l.rows = rows, rows
	if l.filter != "" {
		l.rows = filtered(rows, l.filter)
	}
	l.headings, l.name, l.kind, l.notes = 0, 0, 0, 0
	for i := range l.rows {
		r := &l.rows[i]
		if r.Key == "" {
			l.headings++
			continue
		}
		if r.Key == was {
			l.at = i
		}
		l.name, l.kind, l.notes = max(l.name, len(r.Name)), max(l.kind, len(r.Type)), max(l.notes, len(r.Note))
	}
	if !l.moved {
		l.at = 0
	}
	l.place(l.at, 1)
}

func filtered(rows []Row, query string) []Row {
	var out, heading []Row
	for i := range rows {
		if rows[i].Key == "" {
			heading = rows[i : i+1]
		} else if rows[i].Matches(query) {
			out, heading = append(append(out, heading...), rows[i]), nil
		}
	}
	return out
}

// Rows returns the rows that pass the filter.
func (l *List) Rows() []Row { return l.rows }

// Filter returns the words that rows must contain.
func (l *List) Filter() string { return l.filter }

// SetFilter hides the rows that lack a word of query.
func (l *List) SetFilter(query string) {
	l.filter = query
	l.Set(l.all)
}

// Current returns the row under the cursor, or a zero row.
func (l *List) Current() Row {
	if l.at >= len(l.rows) {
		return Row{}
	}
	return l.rows[l.at]
}

// Replace changes the row under the cursor. The list must have no filter.
func (l *List) Replace(r Row) { l.rows[l.at] = r }

// place puts the cursor on the nearest row that is no heading, searching in direction dir first.
func (l *List) place(at, dir int) {
	l.at = max(min(at, len(l.rows)-1), 0)
	for _, d := range []int{dir, -dir} {
		for i := l.at; i >= 0 && i < len(l.rows); i += d {
			if l.rows[i].Key != "" {
				l.at = i
				return
			}
		}
	}
}

// Pin keeps the cursor on its row when others appear above it.
func (l *List) Pin() { l.moved = len(l.rows) > 0 }

// Move moves the cursor by n rows.
func (l *List) Move(n int) {
	l.Pin()
	if n < 0 {
		l.place(l.at+n, -1)
	} else {
		l.place(l.at+n, 1)
	}
}

// Height is the number of rows in view.
func (l *List) Height() int { return l.height }

// Seek moves to the next row that matches.
func (l *List) Seek(dir int, match func(*Row) bool) (found bool) {
	l.at, found = next(len(l.rows), l.at, dir, func(i int) bool { return l.rows[i].Key != "" && match(&l.rows[i]) })
	l.moved = l.moved || found
	return found
}

// Find moves to the next row that contains query.
func (l *List) Find(query string, dir int) bool {
	return l.Seek(dir, func(r *Row) bool { return r.Matches(query) })
}

// Next moves to the next urgent row.
func (l *List) Next() bool { return l.Seek(1, func(r *Row) bool { return r.Urgent }) }

// view returns the rows in view, and which they are if there are more.
func (l *List) view(width, height int, airy bool) (out Text, position string) {
	l.height = height
	l.top = max(min(l.top, l.at-1, len(l.rows)-height), l.at-height+1, 0)
	if tail := l.rows[min(l.at+1, len(l.rows)):]; len(tail) < height && !slices.ContainsFunc(tail, func(r Row) bool { return r.Key != "" }) {
		l.top = max(len(l.rows)-height, 0) // the cursor cannot reach trailing headings
	}
	end := min(l.top+height, len(l.rows))
	for i := l.top; i < end; i++ {
		if airy && i > 0 && l.rows[i].Key == "" && len(l.rows)+l.headings <= height {
			out.Gap()
		}
		out = append(out, l.line(&l.rows[i], i == l.at, width))
	}
	if len(l.rows) == 0 && l.filter != "" {
		out.Say(theme.Dim, " No row matches. esc shows all.")
	}
	if len(l.rows) > height {
		position = fmt.Sprintf("rows %d-%d of %d", l.top+1, end, len(l.rows))
	}
	return out, position
}

func (l *List) line(r *Row, selected bool, width int) Line {
	if r.Key == "" {
		return Spread(L(T(r.Role, " "+r.Name)), T(theme.Dim, r.Note), width-1)
	}
	name := min(l.name, width*3/10)
	if r.Mark == "" { // a list of plain names
		name = min(l.name, width*6/10)
	}
	out := L(T(r.Role, " "+r.Mark+" "), Cell(theme.Plain, CutMiddle(r.Name, name), name+2))
	if kind := min(l.kind, width/5); kind > 0 && width >= 64 {
		out = out.With(Cell(theme.Dim, Cut(r.Type, kind), kind+2))
	}
	room := width - 1 - out.Width()
	if notes := min(l.notes, room/2); r.Note != "" {
		out = out.With(Cell(r.Role, r.Text, min(room-notes-1, 32)), T(theme.Plain, " "+Cut(r.Note, notes)))
	} else {
		out = out.With(T(r.Role, Cut(r.Text, room)))
	}
	if selected {
		return L(Cell(theme.Selected, ">"+out.String()[1:], width))
	}
	return out
}
