package template

import (
	"bytes"
	"encoding/json"
	"errors"
	"io"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"reclaim/engine/model/value"
	"reclaim/engine/support/lazy"
	"reclaim/engine/words"
)

// read makes the tree of a file, nil when its syntax is broken. A file that starts with "{" and is JSON is read as
// JSON, since YAML refuses some of it (surrogate pairs in strings).
func (p *parser) read(src []byte) *node {
	src = AsUTF8(src)
	head := bytes.TrimLeft(src, " \t\r\n")
	if len(head) == 0 {
		p.failAt(1, 1, "", words.HintResources, words.EmptyFile.With())
		return nil
	}
	var root *node
	namedJSON := strings.HasSuffix(p.path, ".json") && !p.stored
	isJSON := namedJSON || (head[0] == '{' && json.Valid(src))
	if values := estimateValues(src, isJSON || p.stored); values > maxValues {
		p.failAt(1, 1, "", words.HintSplitStack, words.TooManyValues.With(values, maxValues))
		return nil
	}
	if isJSON {
		root = p.readJSON(src)
	} else {
		root = p.readYAML(src)
	}
	if root != nil && root.op != opObject {
		p.fail(root, words.HintSections, words.TemplateWantsMap.With(root.what()))
		return nil
	}
	return root
}

func (p *parser) readYAML(src []byte) *node {
	dec := yaml.NewDecoder(bytes.NewReader(src))
	var doc, more yaml.Node
	if err := dec.Decode(&doc); err != nil {
		if errors.Is(err, io.EOF) {
			p.failAt(1, 1, "", words.HintResources, words.EmptyFile.With())
		} else {
			p.yamlSyntax(src, err)
		}
		return nil
	}
	if err := dec.Decode(&more); err == nil {
		p.failAt(more.Line, more.Column, "", words.HintOneTemplate, words.SecondDocument.With())
	} else if !errors.Is(err, io.EOF) {
		p.yamlSyntax(src, err)
	}
	y := &yamlReader{parser: p}
	root := &node{}
	isFilled := y.fill(root, doc.Content[0], 0)
	if !isFilled || y.stopped { // Each alias that was left out would cause a further problem.
		return nil
	}
	return root
}

// yamlReader copies the library's nodes into the tree.
type yamlReader struct {
	*parser
	open    []*yaml.Node // anchors whose content is being read
	aliased extent       // what aliases made
	stopped bool
}

// fill copies y into n, whose parent is set. It returns false if y was refused.
func (r *yamlReader) fill(n *node, y *yaml.Node, depth int) bool {
	n.line = int32(y.Line)
	n.col = int32(y.Column)
	if depth > maxDepth {
		r.fail(n, words.HintFlatten, words.TooDeep.With(maxDepth))
		return false
	}
	if len(r.open) > 0 {
		r.aliased.add(extent{values: 1, bytes: len(n.key) + len(y.Value)})
	}
	switch y.Kind {
	case yaml.AliasNode:
		return r.alias(n, y, depth)
	case yaml.ScalarNode:
		r.scalar(n, y)
	case yaml.SequenceNode:
		n.op = opList
		n.tag = r.tag(n, y, "!!seq")
		n.items = make([]*node, 0, len(y.Content))
		for _, c := range y.Content {
			r.add(n, &node{up: n}, c, depth)
		}
	case yaml.MappingNode:
		n.op = opObject
		n.tag = r.tag(n, y, "!!map")
		r.members(n, y, depth)
	}
	return true
}

// add makes m, filled from y, the next item of n, unless y is refused.
func (r *yamlReader) add(n, m *node, y *yaml.Node, depth int) {
	n.items = append(n.items, m)
	if !r.fill(m, y, depth+1) {
		n.items = n.items[:len(n.items)-1]
	}
}

// alias copies what an alias stands for, within bounds: a few lines of nested aliases can stand for millions of values.
func (r *yamlReader) alias(n *node, y *yaml.Node, depth int) bool {
	if r.stopped {
		return false
	}
	if slices.Contains(r.open, y.Alias) {
		r.fail(n, words.HintWriteOut, words.AnchorInItself.With(quote(y.Value)))
		return false
	}
	if r.aliased.values > maxAliased {
		r.stopped = true
		r.fail(n, words.HintWriteValues, words.TooManyAliases.With(maxAliased))
		return false
	}
	if r.aliased.bytes > maxExpanded {
		r.stopped = true
		r.fail(n, words.HintRepeatedText, tooMuchText())
		return false
	}
	r.open = append(r.open, y.Alias)
	ok := r.fill(n, y.Alias, depth)
	r.open = r.open[:len(r.open)-1]
	return ok
}

func (r *yamlReader) members(n *node, y *yaml.Node, depth int) {
	n.items = make([]*node, 0, len(y.Content)/2)
	for i := 0; i+1 < len(y.Content); i += 2 {
		k := y.Content[i]
		m := &node{line: int32(k.Line), col: int32(k.Column), up: n, keyLine: int32(k.Line), keyCol: int32(k.Column)}
		if k.Kind == yaml.AliasNode {
			k = k.Alias
		}
		m.key = k.Value
		switch {
		case k.Kind != yaml.ScalarNode:
			r.fail(m, words.HintPlainName, words.KeyWantsText.With())
		case k.Tag == "!!merge":
			r.fail(m, words.HintWriteKeys, words.MergeKey.With())
		case k.Style&yaml.TaggedStyle != 0 && k.Tag != "!!str":
			r.fail(m, words.HintPlainName, words.TagOnKey.With(quote(k.Tag)))
		default:
			r.add(n, m, y.Content[i+1], depth)
		}
	}
	r.object(n)
}

// tag returns the function's short form of a collection, and refuses YAML's other tags.
func (r *yamlReader) tag(n *node, y *yaml.Node, usual string) string {
	switch {
	case y.Style&yaml.TaggedStyle == 0 || y.Tag == usual:
		return ""
	case strings.HasPrefix(y.Tag, "!!"):
		r.fail(n, words.HintRemoveTag, words.UnsupportedYAMLTag.With(quote(y.Tag)))
		return ""
	default:
		return y.Tag
	}
}

// number is JSON's grammar. Other YAML numbers (0644, 0x1f, 1_000, .inf) stay text.
var number = lazy.Regexp(`^-?(0|[1-9][0-9]*)(\.[0-9]+)?([eE][+-]?[0-9]+)?$`)

// scalar reads one scalar. Dates and versions stay text.
func (r *yamlReader) scalar(n *node, y *yaml.Node) {
	n.text = y.Value
	n.kind = value.String
	if y.Style&yaml.TaggedStyle != 0 {
		switch y.Tag {
		case "!!str":
		case "!!int", "!!float", "!!bool", "!!null":
			r.plain(n)
		default:
			n.tag = r.tag(n, y, "!!str")
		}
		return
	}
	if y.Style == 0 {
		r.plain(n)
	}
}

// plain gives an unquoted scalar its kind. CloudFormation reads YAML 1.1, where yes, on and the like are booleans.
func (r *yamlReader) plain(n *node) {
	n.kind = plainKind(n.text)
	n.unquoted = true
}

// booleans are the boolean words of YAML 1.1.
var booleans = map[string]string{
	"true": "true", "True": "true", "TRUE": "true", "yes": "true", "Yes": "true", "YES": "true", "on": "true", "On": "true", "ON": "true",
	"false": "false", "False": "false", "FALSE": "false", "no": "false", "No": "false", "NO": "false",
	"off": "false", "Off": "false", "OFF": "false",
}

// scalar is a literal's text as a value. As a name it stays as written, since a condition may be called Yes.
func (n *node) scalar() string {
	if n.kind == value.Bool {
		return booleans[n.text]
	}
	return n.text
}

func plainKind(text string) value.Kind {
	switch {
	case booleans[text] != "":
		return value.Bool
	case text == "" || text == "~" || text == "null":
		return value.Null
	case number().MatchString(text):
		return value.Number
	default:
		return value.String
	}
}
