package template

import (
	"bytes"
	"slices"
	"strings"

	"reclaim/engine/model/value"
)

// These methods work on a tree as it was read, before its functions are compiled. All but writeJSON accept nil.

// walk visits n, then what is inside it.
func (n *node) walk(visit func(*node)) {
	if n == nil {
		return
	}
	visit(n)
	for _, m := range n.items {
		m.walk(visit)
	}
}

func (n *node) has(o op) (found bool) {
	n.walk(func(m *node) { found = found || m.op == o })
	return found
}

func (n *node) is(text string) bool { return n != nil && n.isText() && n.text == text }

func (n *node) remove(unwanted func(*node) bool) {
	if n != nil {
		n.items = slices.DeleteFunc(n.items, unwanted)
	}
}

// oneOrMore returns the items of a list, or else n alone.
func (n *node) oneOrMore() []*node {
	switch {
	case n == nil:
		return nil
	case n.op == opList && n.tag == "":
		return n.items
	}
	return []*node{n}
}

// writeJSON writes n with its functions in their long form and its keys in order.
func (n *node) writeJSON(b *bytes.Buffer) {
	switch {
	case n.tag != "":
		n.longForm().writeJSON(b)
	case n.op == opList:
		n.writeItems(b, '[', ']')
	case n.op == opObject:
		n.writeItems(b, '{', '}')
	case n.kind == value.Null:
		b.WriteString("null")
	case n.kind == value.String:
		result{v: value.Of(n.text)}.writeJSON(b)
	default:
		b.WriteString(n.scalar())
	}
}

func (n *node) writeItems(b *bytes.Buffer, first, last byte) {
	b.WriteByte(first)
	for i, m := range n.items {
		if i > 0 {
			b.WriteByte(',')
		}
		if n.op == opObject {
			result{v: value.Of(m.key)}.writeJSON(b)
			b.WriteByte(':')
		}
		m.writeJSON(b)
	}
	b.WriteByte(last)
}

func (n *node) longForm() *node {
	arg := *n
	arg.tag, arg.key = "", strings.TrimPrefix(n.tag, "!")
	if id, attr, ok := strings.Cut(n.text, "."); ok && arg.key == "GetAtt" { // SAM understands only the list
		arg.become(opList, n.member("", id), n.member("", attr))
	}
	if arg.key != "Ref" && arg.key != conditionFunction {
		arg.key = "Fn::" + arg.key
	}
	return &node{op: opObject, items: []*node{&arg}}
}
