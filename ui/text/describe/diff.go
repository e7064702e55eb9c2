package describe

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"reclaim/engine/model/value"
	"reclaim/engine/words"
	"reclaim/ui/text/delta"
)

// Line is one line of a diff.
type Line struct {
	Op     delta.Op // Same, Added or Gone
	Number int      // of a line of code; 0 in a document
	Depth  int
	Folded int           // how many equal parts the line stands for; Pieces says so in words
	Pieces []delta.Piece // the text, with the changed parts marked
	Note   string        // "all actions"
}

// String is the line with its sign, number and indent. Changed parts stand between ‹ and ›.
func (l Line) String() string {
	var b strings.Builder
	b.WriteString([...]string{delta.Same: "  ", delta.Added: "+ ", delta.Gone: "- "}[l.Op])
	if l.Number > 0 {
		fmt.Fprintf(&b, "%3d  ", l.Number)
	}
	b.WriteString(strings.Repeat("  ", l.Depth))
	for _, p := range l.Pieces {
		if p.Changed {
			p.Text = "‹" + p.Text + "›"
		}
		b.WriteString(p.Text)
	}
	if l.Note != "" {
		b.WriteString("  (" + l.Note + ")")
	}
	return b.String()
}

const (
	contextLines = 3 // around a changed line of code
	maxDepth     = 8 // deeper indents would leave no room for the text
)

// Diff compares code line by line, policies by statement and lists by item. Unless all is set, equal parts are folded.
func Diff(old, new value.Value, all bool) []Line {
	d := differ{all: all}
	if delta.IsCode(old, new) {
		d.code(delta.Lines(old, new))
		return d.lines
	}
	for _, n := range delta.Between("", old, new) {
		if len(n.Kids) > 0 {
			d.nodes(n.Kids, 0, "")
		} else {
			d.node(n, 0, "")
		}
	}
	return d.lines
}

type differ struct {
	all   bool
	lines []Line
}

func (d *differ) code(nodes []delta.Node) {
	changed := func(n delta.Node) bool { return n.Op != delta.Same }
	oldNumber, newNumber := 0, 0
	for i, n := range nodes {
		old, _ := n.Old.Str()
		new, _ := n.New.Str()
		was, is := pieces(n.Op, old, new)
		if n.Op != delta.Added {
			oldNumber++
		}
		if n.Op != delta.Gone {
			newNumber++
		}
		if d.all || slices.ContainsFunc(nodes[max(0, i-contextLines):min(len(nodes), i+contextLines+1)], changed) {
			d.add(n.Op, Line{Number: oldNumber, Pieces: was}, Line{Number: newNumber, Pieces: is})
		} else {
			d.fold(0, "line")
		}
	}
}

// statementKeys stay visible when they are equal: a changed action means nothing without its effect and resource.
var statementKeys = []string{"Effect", "Action", "NotAction", "Resource", "NotResource", "Principal", "NotPrincipal", "Condition"}

func (d *differ) nodes(nodes []delta.Node, depth int, parent string) {
	for _, n := range nodes {
		switch {
		case n.Op != delta.Same || d.all || slices.Contains(statementKeys, n.Name):
			d.node(n, depth, parent)
		case parent == "Statement":
			d.fold(depth, "statement")
		case n.Item:
			d.fold(depth, "item")
		case n.Name != "Sid" && n.Name != "Version":
			d.fold(depth, "setting")
		}
	}
}

func (d *differ) node(n delta.Node, depth int, parent string) {
	if len(n.Kids) > 0 {
		head := Line{Depth: depth, Pieces: []delta.Piece{{Text: cmp.Or(n.Name, "item")}}}
		if n.Op == delta.Added || n.Op == delta.Gone {
			head.Op = n.Op
		}
		d.lines = append(d.lines, head)
		d.nodes(n.Kids, min(depth+1, maxDepth), n.Name)
		return
	}
	if n.Op == delta.Waits && !IsSet(n.Old) {
		n.Op = delta.Added
	}
	was, is := pieces(n.Op, Value(n.Old), Value(n.New))
	if n.Name != "" {
		name := delta.Piece{Text: n.Name + ": "}
		was, is = slices.Insert(was, 0, name), slices.Insert(is, 0, name)
	}
	new := Line{Depth: depth, Pieces: is}
	if cmp.Or(n.Name, parent) == "Action" && (delta.Permission{Action: Value(n.New)}).AllActions() {
		new.Note = "all actions"
	}
	d.add(n.Op, Line{Depth: depth, Pieces: was}, new)
}

// add appends the sides that exist, old before new.
func (d *differ) add(op delta.Op, old, new Line) {
	if op != delta.Same {
		old.Op, new.Op = delta.Gone, delta.Added
	}
	if op != delta.Same && op != delta.Added {
		d.lines = append(d.lines, old)
	}
	if op != delta.Gone {
		d.lines = append(d.lines, new)
	}
}

// fold counts one more equal part.
func (d *differ) fold(depth int, noun string) {
	if n := len(d.lines); n == 0 || d.lines[n-1].Folded == 0 || d.lines[n-1].Depth != depth {
		d.lines = append(d.lines, Line{Depth: depth, Pieces: make([]delta.Piece, 1)})
	}
	l := &d.lines[len(d.lines)-1]
	l.Folded++
	l.Pieces[0].Text = "… " + words.Count(l.Folded, "equal "+noun)
}

// pieces marks the changed words, unless the texts have nothing in common.
func pieces(op delta.Op, old, new string) (was, is []delta.Piece) {
	if op == delta.Changed {
		if was, is = delta.Pieces(old, new); len(was) > 1 || len(is) > 1 {
			return was, is
		}
	}
	return []delta.Piece{{Text: old}}, []delta.Piece{{Text: new}}
}
