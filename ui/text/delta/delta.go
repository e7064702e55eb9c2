// Package delta finds where two values differ, for display.
//
// [Between] compares documents, [Lines] code and [Pieces] the words of a line. [Wider] lists what a policy newly allows. The package
// neither formats nor decides anything: engine/diff says whether a field matches.
package delta

import (
	"slices"
	"strings"

	"reclaim/engine/model/value"
)

// Op is the kind of a difference.
type Op uint8

const (
	Same    Op = iota
	Changed    // both sides have it, and it is not the same
	Added      // only the new side has it
	Gone       // only the old side has it
	Waits      // the new side is not known yet; its value says what it waits for
)

// Node is one position in both values.
type Node struct {
	// Name is a member's name, or the identity of a list item: "Sid=table". An item without one has none.
	Name string
	Item bool // a list item or a line of text
	Op   Op
	Old  value.Value // set for leaves and for equal values
	New  value.Value
	Kids []Node // the members of a value that differs
	// Text is set if the values are strings that were parsed as JSON or split into lines.
	Text bool
}

// Between compares two values. It returns one node, or two if the shape changes. Absent and Null both count as not set.
func Between(name string, old, new value.Value) []Node { return between(Node{Name: name}, old, new) }

func between(at Node, old, new value.Value) []Node {
	x, y := parsed(old), parsed(new)
	at.Text = x.text && y.Value.IsNil() || y.text && x.Value.IsNil() || x.text && y.text
	a, b := x.Value, y.Value
	if isPolicy(a) || isPolicy(b) {
		a, b = normalized(a), normalized(b)
	}
	switch {
	case old.IsNil() && new.IsNil():
		return nil
	case old.IsNil():
		return []Node{oneSided(at, b, Added)}
	case new.Kind() == value.Unknown:
		at.Op, at.Old, at.New, at.Text = Waits, old, new, false
		return []Node{at}
	case new.IsNil():
		return []Node{oneSided(at, a, Gone)}
	case same(a, b):
		at.Old, at.New = a, b
		return []Node{at}
	case hasMembers(a) && hasMembers(b) && a.Kind() == b.Kind():
		return []Node{compareMembers(at, a, b)}
	case a.Kind() == value.List && b.Kind() != value.Object:
		return []Node{compareMembers(at, a, value.ListOf(b))} // a single value equals a list of one
	case b.Kind() == value.List && a.Kind() != value.Object:
		return []Node{compareMembers(at, value.ListOf(a), b)}
	case hasMembers(a) || hasMembers(b): // the kind of value changed
		return []Node{oneSided(at, old, Gone), oneSided(at, new, Added)}
	case isMultiline(old) && isMultiline(new):
		at.Text = true
		return []Node{compareMembers(at, split(old), split(new))}
	}
	at.Op, at.Old, at.New, at.Text = Changed, old, new, false
	return []Node{at}
}

// compareMembers compares two objects or two lists.
func compareMembers(at Node, a, b value.Value) Node {
	at.Op = Changed
	if a.Kind() == value.Object {
		at.Kids = members(a.Fields(), b.Fields())
	} else {
		at.Kids = items(a.Items(), b.Items())
	}
	if !slices.ContainsFunc(at.Kids, func(n Node) bool { return n.Op != Same }) { // a policy written in another way
		at.Op, at.Kids, at.Old, at.New = Same, nil, a, b
	}
	return at
}

// oneSided returns the tree of a value that only one side has.
func oneSided(at Node, v value.Value, op Op) Node {
	at.Op = op
	if op == Added && v.Kind() == value.Unknown {
		at.Op = Waits
	}
	if !hasMembers(v) {
		at.Text = false
		if op == Added {
			at.New = v
		} else {
			at.Old = v
		}
		return at
	}
	for _, k := range v.Fields().Keys() {
		at.Kids = append(at.Kids, oneSided(Node{Name: k}, v.Get(k), op))
	}
	for _, e := range v.Items() {
		at.Kids = append(at.Kids, oneSided(Node{Item: true}, e, op))
	}
	return at
}

func members(a, b value.Map) []Node {
	names := slices.Concat(a.Keys(), b.Keys())
	slices.Sort(names)
	var out []Node
	for _, k := range slices.Compact(names) {
		out = append(out, between(Node{Name: k}, a[k], b[k])...)
	}
	return out
}

// same treats a number or boolean as equal to its text.
func same(a, b value.Value) bool {
	if value.Equal(a, b) {
		return true
	}
	x, okA := a.Str()
	y, okB := b.Str()
	return okA && okB && x == y
}

// hasMembers reports whether a value has members that may be shown.
func hasMembers(v value.Value) bool {
	return !v.Sensitive() && (len(v.Fields()) > 0 || len(v.Items()) > 0)
}

// document is a value, possibly parsed from a JSON string.
type document struct {
	value.Value
	text bool
}

// parsed parses a JSON string, and returns any other value unchanged.
func parsed(v value.Value) document {
	text, ok := v.Str()
	text = strings.TrimSpace(text)
	if !ok || v.Kind() != value.String || !strings.HasPrefix(text, "{") && !strings.HasPrefix(text, "[") {
		return document{v, false}
	}
	if doc, err := value.ParseJSON([]byte(text)); err == nil && hasMembers(doc) {
		return document{doc, true}
	}
	return document{v, false}
}

func isMultiline(v value.Value) bool {
	text, ok := v.Str()
	return ok && v.Kind() == value.String && strings.Contains(strings.TrimSuffix(text, "\n"), "\n")
}

func split(v value.Value) value.Value {
	text, _ := v.Str()
	return value.Of(strings.Split(strings.TrimSuffix(text, "\n"), "\n"))
}
