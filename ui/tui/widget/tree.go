package widget

import "slices"

func isFold(rows []Row, i int) bool {
	return i+1 < len(rows) && rows[i+1].Depth > rows[i].Depth && !rows[i].isHeading()
}

// foldSign stands at the right edge of a row that contains others, and is "" for any other.
func (l *List) foldSign(i int) string {
	switch {
	case !isFold(l.rows, i):
		return ""
	case l.isOpen(i):
		return "▾ " + l.rows[i].Within
	}
	return "▸ " + l.rows[i].Within
}

// isOpen reports whether a fold shows its rows. Under a filter all do.
func (l *List) isOpen(i int) bool {
	if open, chosen := l.opened[l.rows[i].Key]; chosen && l.filter == "" {
		return open
	}
	return !l.rows[i].Closed || l.filter != ""
}

// layOut finds the visible rows, and measures them.
func (l *List) layOut() {
	l.visible = l.visible[:0]
	l.drawn = nil
	l.headings = l.headings[:0]
	l.folds = 0
	l.columns = columns{}
	l.full = 0
	for i := 0; i < len(l.rows); i++ {
		l.full++
		if l.bare && l.rows[i].isHeading() {
			continue
		}
		l.visible = append(l.visible, i)
		if l.rows[i].isHeading() {
			l.headings = append(l.headings, len(l.visible)-1)
			if l.rows[i].Cells != "" { // Its name is the title of a column.
				l.columns.include(&l.rows[i], 0)
			}
			continue
		}
		l.columns.include(l.fresh(i), len(l.lead(&l.rows[i])))
		if !isFold(l.rows, i) {
			continue
		}
		l.folds++
		if !l.isOpen(i) {
			i = l.lastWithin(i)
		}
	}
}

// HasFolds reports whether any row contains others.
func (l *List) HasFolds() bool { return l.folds > 0 }

// lastWithin returns the last row that a fold contains.
func (l *List) lastWithin(fold int) int {
	i := fold
	for i+1 < len(l.rows) && l.rows[i+1].Depth > l.rows[fold].Depth {
		i++
	}
	return i
}

// parent returns the fold that contains a row, or noRow.
func (l *List) parent(i int) int {
	if l.rows[i].Depth == 0 {
		return noRow
	}
	for above := i - 1; above >= 0; above-- {
		if l.rows[above].Depth < l.rows[i].Depth {
			return above
		}
	}
	return noRow
}

func (l *List) setOpen(fold int, open bool) {
	if l.opened == nil {
		l.opened = map[string]bool{}
	}
	l.opened[l.rows[fold].Key] = open
}

// reveal puts the cursor on a row, and opens the folds that hide it.
func (l *List) reveal(i int) {
	if _, visible := slices.BinarySearch(l.visible, i); !visible {
		for fold := l.parent(i); fold != noRow; fold = l.parent(fold) {
			l.setOpen(fold, true)
		}
		l.layOut()
	}
	l.at, _ = slices.BinarySearch(l.visible, i)
}

// fold returns the row under the cursor if that is a fold, or else noRow.
func (l *List) fold() int {
	if len(l.visible) == 0 || !isFold(l.rows, l.visible[l.at]) {
		return noRow
	}
	return l.visible[l.at]
}

// Open opens the fold under the cursor. If it is open already, the cursor steps into it.
func (l *List) Open() {
	switch fold := l.fold(); {
	case fold == noRow:
	case l.isOpen(fold):
		l.reveal(fold + 1)
	default:
		l.setOpen(fold, true)
		l.layOut()
	}
	l.Pin()
}

// Close closes the fold under the cursor. If there is no open one, the cursor steps out to the fold that contains its row.
func (l *List) Close() {
	switch fold := l.fold(); {
	case fold != noRow && l.isOpen(fold) && l.filter == "":
		l.setOpen(fold, false)
		l.layOut()
	case len(l.visible) > 0 && l.parent(l.visible[l.at]) != noRow:
		l.reveal(l.parent(l.visible[l.at]))
	}
	l.Pin()
}

// Toggle opens or closes the fold under the cursor.
func (l *List) Toggle() {
	if fold := l.fold(); fold != noRow {
		l.setOpen(fold, !l.isOpen(fold))
		l.layOut()
		l.Pin()
	}
}

// MoveOn moves the cursor to the next row that the one under it does not contain.
func (l *List) MoveOn() {
	if len(l.visible) > 0 {
		last, _ := slices.BinarySearch(l.visible, l.lastWithin(l.visible[l.at])+1)
		l.Move(last - l.at)
	}
}
