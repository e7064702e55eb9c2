package widget

import "slices"

// levelIndent is the width of one level of a tree, and that of a fold's sign.
const levelIndent = 2

func isFold(rows []Row, i int) bool {
	return i+1 < len(rows) && rows[i+1].Depth > rows[i].Depth && !rows[i].isHeading()
}

// indent is the width of what stands before a row's name.
func indent(r *Row, fold bool) int {
	width := levelIndent * r.Depth
	if fold || r.Depth > 0 {
		width += levelIndent
	}
	if r.Attached {
		width += levelIndent
	}
	return width
}

// branch is what stands before the name of a row.
func (l *List) branch(i int) string {
	r := &l.rows[i]
	if !isFold(l.rows, i) {
		return spaces(indent(r, false))
	}
	out := spaces(levelIndent * r.Depth)
	if r.Attached {
		out += "└ "
	}
	if l.isOpen(i) {
		return out + "▾ "
	}
	return out + "▸ "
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
	l.headings = 0
	l.folds = 0
	l.columns = columns{}
	for i := 0; i < len(l.rows); i++ {
		l.visible = append(l.visible, i)
		if l.rows[i].isHeading() {
			l.headings++
			continue
		}
		fold := isFold(l.rows, i)
		l.columns.include(l.fresh(i), indent(&l.rows[i], fold))
		if !fold {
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

// fold returns the row under the cursor if that is a fold, or else the fold that is attached to it, or else noRow.
func (l *List) fold() int {
	if len(l.visible) == 0 {
		return noRow
	}
	switch i := l.visible[l.at]; {
	case isFold(l.rows, i):
		return i
	case i+1 < len(l.rows) && l.rows[i+1].Attached:
		return i + 1
	}
	return noRow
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
