package widget

import "math"

const (
	tallestRow  = 3  // the most lines that a row takes, unless it is marked Tall
	wrappedText = 28 // the narrowest column in which a wrapped text is easier to read than a shortened name
)

// A fit says how the visible rows of a list use its width and its height.
type fit struct {
	columns columns
	extra   map[int]int // the further lines of a row, by its index into visible
	spare   int         // lines that no row needs; negative if the list scrolls
	cutText bool        // some text lacks a line
}

// fit keeps all names whole if the texts can wrap instead. Otherwise names and texts share the width.
func (l *List) fit(width, room int) fit {
	shared := l.columns.share(width)
	textRoom := width - 1 - l.columns.beforeText() - padded(l.columns.fold)
	if shared != l.columns && l.columns.note == 0 && textRoom >= wrappedText {
		if whole := l.wrap(l.columns, width, room); !whole.cutText {
			return whole
		}
	}
	return l.wrap(shared, width, room)
}

// A linePriority says which rows get spare lines first.
type linePriority int

const (
	forTall linePriority = iota
	forWrapping
	forOthers
)

func (r *Row) linePriority() linePriority {
	switch {
	case r.Tall:
		return forTall
	case r.Wraps:
		return forWrapping
	}
	return forOthers
}

// wrap hands the spare lines to the rows whose text is too long, in the order of their priorities.
// Rows that are marked Tall get the lines that remain.
func (l *List) wrap(c columns, width, room int) fit {
	f := fit{columns: c, spare: room - len(l.visible)}
	if f.spare <= 0 {
		f.cutText = true
		return f
	}
	needs := make([]int, len(l.visible))
	lacking := 0
	for at, i := range l.visible {
		tallest := tallestRow
		if l.rows[i].Tall {
			tallest = room
		}
		needs[at] = len(l.draw(at, c, width, tallest+1))
		lacking += needs[at] - 1
	}
	f.extra = map[int]int{}
	for _, priority := range []linePriority{forTall, forWrapping, forOthers} {
		for line := 2; line <= tallestRow; line++ {
			for at, i := range l.visible {
				if f.spare > 0 && l.rows[i].linePriority() == priority && needs[at] >= line {
					f.extra[at]++
					f.spare--
					lacking--
				}
			}
		}
	}
	for at, i := range l.visible {
		if l.rows[i].Tall {
			more := min(needs[at]-1-f.extra[at], f.spare)
			f.extra[at] += more
			f.spare -= more
			lacking -= more
		}
	}
	f.cutText = lacking > 0
	return f
}

// furtherTallLines counts the lines that the visible rows which are marked Tall need beyond their first.
func (l *List) furtherTallLines(width int) (n int) {
	for _, at := range l.tall {
		n += len(l.draw(at, l.columns.share(width), width, math.MaxInt)) - 1
	}
	return n
}

// gaps counts the headings that have rows above them.
func (l *List) gaps() int {
	if len(l.headings) > 0 && l.headings[0] == 0 {
		return len(l.headings) - 1
	}
	return len(l.headings)
}

// lines is the height of the list. It exceeds room only if the rows do so with one line each.
func (l *List) lines(width, room int, airy bool) int {
	spare := l.fit(width, room).spare
	if airy && l.gaps() <= spare {
		spare -= l.gaps()
	}
	return room - spare
}
