package template

import "slices"

// A Place is a position in a template file.
type Place struct {
	File      string
	Line, Col int // from 1; Col is 0 for a whole line
}

// PlaceOf returns where the template or one of its nested templates has what built has at a place. If the user has not
// written that property, it is the nearest property above. ok is false if built has no such file.
func (d *Draft) PlaceOf(built *Draft, at Place) (_ Place, ok bool) {
	if at.File == built.Path {
		n := d.root.counterpartOf(built.root.nodeAt(at)).atKey()
		return Place{File: d.Path, Line: max(int(n.line), 1), Col: max(int(n.col), 1)}, true
	}
	for id, inner := range built.nested {
		if d.nested[id] == nil {
			continue
		}
		if place, ok := d.nested[id].PlaceOf(inner, at); ok {
			return place, true
		}
	}
	return at, false
}

// nodeAt returns the innermost key that starts on a line, and not after the column. On a line without a key, it is the
// item of a list. It returns n itself if the line has neither.
func (n *node) nodeAt(at Place) *node {
	found := n
	n.walk(func(m *node) {
		start := m.atKey()
		startsInTime := at.Col == 0 || int(start.col) <= at.Col
		isWanted := m != n && int(start.line) == at.Line && startsInTime
		if isWanted && (found == n || at.Col > 0) {
			found = m
		}
	})
	return found
}

// counterpartOf returns the node below n that has the path of a node in another tree, or as much of it as exists.
func (n *node) counterpartOf(other *node) *node {
	var steps []*node
	for ; other.up != nil; other = other.up {
		steps = append(steps, other)
	}
	for _, step := range slices.Backward(steps) {
		next := n.get(step.key)
		index := slices.Index(step.up.items, step)
		if step.up.op == opList && n.op == opList && index < len(n.items) {
			next = n.items[index]
		}
		if next == nil {
			break
		}
		n = next
	}
	return n
}
