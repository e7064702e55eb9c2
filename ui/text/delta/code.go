package delta

import "reclaim/engine/model/value"

// IsCode reports whether two values are best compared with Lines: plain texts, at least one of several lines.
func IsCode(old, new value.Value) bool {
	plain := func(v value.Value) bool { _, ok := v.Str(); return ok && !parsed(v).text || v.IsNil() }
	return (isMultiline(old) || isMultiline(new)) && plain(old) && plain(new)
}

// Lines compares two texts. It returns one node for each line, or for each pair of an old and a similar new line.
func Lines(old, new value.Value) []Node {
	var a, b []value.Value
	if !old.IsNil() {
		a = split(old).Items()
	}
	if !new.IsNil() {
		b = split(new).Items()
	}
	var out []Node
	i, j := 0, 0
	for _, p := range append(alignValues(a, b), pair{len(a), len(b)}) {
		for ; i < p.a && j < p.b && alike(a[i], b[j]); i, j = i+1, j+1 {
			out = append(out, Node{Op: Changed, Old: a[i], New: b[j]})
		}
		for ; i < p.a; i++ {
			out = append(out, Node{Op: Gone, Old: a[i]})
		}
		for ; j < p.b; j++ {
			out = append(out, Node{Op: Added, New: b[j]})
		}
		if i < len(a) {
			out = append(out, Node{Old: a[i], New: b[j]})
			i, j = i+1, j+1
		}
	}
	return out
}

// Count counts the lines of each kind in a result of Lines.
func Count(lines []Node) (added, gone, changed int) {
	var n [Waits + 1]int
	for _, l := range lines {
		n[l.Op]++
	}
	return n[Added], n[Gone], n[Changed]
}
