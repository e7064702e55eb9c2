package template

import (
	"bytes"
	"slices"
	"strings"

	"reclaim/engine/input/serverless"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// op is what a node stands for. The order matters: all from opRef on are functions, and all from opAnd on give a condition.
type op uint8

const (
	opLiteral op = iota // a scalar: kind and text
	opList
	opObject
	opRef       // text names a parameter, pseudo parameter or resource
	opGetAtt    // text is the resource, attr the attribute
	opSub       // items are concatenated
	opJoin      // delimiter, list
	opSelect    // index, list
	opSplit     // delimiter, source
	opIf        // text is the condition; then, else
	opFindInMap // map name, two keys, perhaps a default
	opBase64    // one scalar
	opZones     // a region
	opCidr      // block, count, perhaps bits
	opImport    // the name of an export
	opOutputOf  // stack, output, region, role
	opLength    // a list
	opToJSON    // a list or an object
	opUnread    // not read yet; text names its source
	opAnd       // conditions
	opOr        // conditions
	opNot       // one condition
	opEquals    // two values
	opContains  // a list, a value
	opEachIn    // two lists
	opEachIs    // a list, a value
	opCondition // text names a condition
	opCall      // a function that is being compiled, or was refused
)

// node is one value with its position. Reading makes literals, lists and objects, and compile turns function calls into their op.
type node struct {
	op        op
	kind      value.Kind // of a literal
	constant  bool       // of a reference: its value is needed before any resource exists, as in Conditions
	secret    bool       // of a literal: a macro put a NoEcho value into it
	unquoted  bool       // of a literal in YAML
	line, col int32
	text      string
	attr      string
	tag       string // short form of a function ("!Ref") until it is compiled
	items     []*node
	up        *node
	// key is the node's name in its parent, with its own position.
	key             string
	keyLine, keyCol int32
}

// get returns the member of an object, nil when there is none.
func (n *node) get(key string) *node {
	if n == nil || n.op != opObject {
		return nil
	}
	for _, m := range n.items {
		if m.key == key {
			return m
		}
	}
	return nil
}

// members are the members of an object, none for nil.
func (n *node) members() []*node {
	if n == nil || n.op != opObject {
		return nil
	}
	return n.items
}

// isText reports whether n is a literal string, number or boolean.
func (n *node) isText() bool {
	return n.op == opLiteral && n.tag == "" && n.kind != value.Null
}

// isObject reports whether n is written as a map, and is no function's short form.
func (n *node) isObject() bool { return n.tag == "" && n.op == opObject }

// isList is isObject for a list.
func (n *node) isList() bool { return n.tag == "" && n.op == opList }

// isListOf is isList for a list with exactly this many items.
func (n *node) isListOf(items int) bool { return n.isList() && len(n.items) == items }

// where is the place of n in the template: Resources.OrdersRole.Properties.Policies[0]. Places inside a function are
// shown as the function's own.
func (n *node) where() string { return string(n.path()) }

func (n *node) path() value.Path {
	for a := n.up; a != nil; a = a.up {
		if a.op >= opRef {
			n = a
		}
	}
	return n.plainPath()
}

func (n *node) plainPath() value.Path {
	switch {
	case n.up == nil:
		return ""
	case n.up.op == opList:
		return n.up.plainPath().At(slices.Index(n.up.items, n))
	default:
		return n.up.plainPath().Child(n.key)
	}
}

// name is the nearest key at or above n, apart from those of functions. It names an item of a list, which has no key.
func (n *node) name() string {
	for n.up != nil && (n.key == "" || n.up.op >= opRef) {
		n = n.up
	}
	return printable(n.key)
}

// what names the shape of n for messages.
func (n *node) what() string {
	switch {
	case n.tag != "":
		return printable(n.tag)
	case n.op == opList:
		return "a list"
	case n.op == opObject:
		return "a map"
	case n.op == opLiteral && n.kind == value.Null:
		return "nothing"
	case n.op == opLiteral:
		return quote(n.text)
	default:
		return "a function"
	}
}

// atKey is n placed at its key, where it has one.
func (n *node) atKey() *node {
	if n.keyLine == 0 {
		return n
	}
	k := *n
	k.line = n.keyLine
	k.col = n.keyCol
	return &k
}

// parser collects the problems of one file.
type parser struct {
	path       string
	file       readFile // see Template
	stored     bool     // the text is from a Source: JSON, except that it may have a word such as Yes
	problems   Problems
	refs       []*node // Ref, GetAtt, FindInMap and condition names, checked once everything is declared
	extensions bool    // AWS::LanguageExtensions is on
	binder     *binder // nil until the parameters are given
	// known evaluates loops, includes and computed logical IDs. It is nil before the parameters are given; whatever needs it then sets
	// late.
	known   *evaluation
	late    bool
	open    bool             // some declarations are not known yet, so a missing name is no error
	from    map[*node]string // files that parts of the tree were included from
	types   []string         // of resources in loops whose items are not known yet
	looped  extent           // what loops made
	notices []Notice
	count   map[string]int // problems that stand for several places: feature to index

	isState  bool                // the file is the state file of a Serverless package
	packaged *serverless.Package // what unpack has read from that file
}

// fail records a problem at n.
func (p *parser) fail(n *node, hint string, f words.Message) {
	if p.problems.full() {
		return
	}
	p.failAt(int(n.line), int(n.col), n.where(), hint, f)
	if file := includedFrom(p.from, n); file != "" {
		p.problems[len(p.problems)-1].File = file
	}
}

// includedFrom is the included file that contains n, or "".
func includedFrom(from map[*node]string, n *node) string {
	for ; n != nil && len(from) > 0; n = n.up {
		if file := from[n]; file != "" {
			return file
		}
	}
	return ""
}

// refuse reports an unsupported feature once, with the number of places that use it.
func (p *parser) refuse(n *node, feature, hint string) {
	if p.problems.full() {
		return
	}
	if i, ok := p.count[feature]; ok {
		p.problems[i].Count++
		return
	}
	if p.count == nil {
		p.count = map[string]int{}
	}
	p.count[feature] = len(p.problems)
	p.fail(n, hint, words.NotSupportedYet.With(feature))
	p.problems[len(p.problems)-1].Count = 1
}

// failKey records a problem at the key of n.
func (p *parser) failKey(n *node, hint string, f words.Message) {
	p.fail(n.atKey(), hint, f)
}

func (p *parser) failAt(line, col int, where, hint string, f words.Message) {
	p.problems = append(p.problems, Problem{File: p.path, Line: max(line, 1), Col: max(col, 1), Where: where,
		Code: f.Code, Text: f.String(), Hint: hint})
}

// object checks an object for the markers of stored values, and for repeated keys.
func (p *parser) object(n *node) {
	if len(n.items) == 1 && (n.items[0].key == "$sensitive" || n.items[0].key == "$unknown") {
		p.failKey(n.items[0], words.HintRenameKey, words.MarkAsKey.With(quote(n.items[0].key)))
	}
	p.dropRepeated(n)
}

// These methods work on a tree as it was read, before its functions are compiled. Those that search or remove accept nil.

// walk visits n, then what is inside it.
func (n *node) walk(visit func(*node)) {
	if n == nil {
		return
	}
	visit(n)
	for _, m := range n.distinctItems() {
		m.walk(visit)
	}
}

// distinctItems returns each of the node's items once. A compiled Fn::Sub lists a variable for each of its uses, so
// walking all items of nested substitutions would take exponential time.
func (n *node) distinctItems() []*node {
	if n.op != opSub {
		return n.items
	}
	return lists.Unique(n.items)
}

// has reports whether n or anything inside it has an op.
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
	case n.isList():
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

// longForm returns a function's short form, such as !Ref X, as the object that JSON has for it.
func (n *node) longForm() *node {
	arg := *n
	arg.tag = ""
	arg.key = strings.TrimPrefix(n.tag, "!")
	if id, attr, ok := strings.Cut(n.text, "."); ok && arg.key == "GetAtt" { // SAM understands only the list
		arg.become(opList, n.member("", id), n.member("", attr))
	}
	if arg.key != "Ref" && arg.key != conditionFunction {
		arg.key = "Fn::" + arg.key
	}
	return &node{op: opObject, items: []*node{&arg}}
}

// asCall returns the long name and the argument of the function that n calls, or "" if n is plain data.
func (n *node) asCall() (function string, arg *node) {
	if n != nil && n.tag != "" {
		n = n.longForm()
	}
	if members := n.members(); len(members) == 1 && isFunctionKey(members[0].key, inValue) {
		return members[0].key, members[0]
	}
	return "", nil
}

// clone returns a deep copy of n with the parent up.
func (n *node) clone(up *node) *node {
	c := *n
	c.up = up
	c.items = make([]*node, len(n.items))
	for i, item := range n.items {
		c.items[i] = item.clone(&c)
	}
	return &c
}

// replaceWith gives n a copy of another node's content. n keeps its key and its position.
func (n *node) replaceWith(other *node) {
	n.become(other.op, other.clone(nil).items...)
	n.kind = other.kind
	n.text = other.text
	n.tag = other.tag
	n.secret = other.secret
}
