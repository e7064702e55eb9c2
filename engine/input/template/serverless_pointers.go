package template

import (
	"bytes"
	"encoding/json"
	"strconv"
	"strings"

	"reclaim/engine/support/lazy"
	"reclaim/engine/words"
)

// stateReader reads values from a package's state file. The framework writes each object once, and every further use
// as a pointer: {"$ref": "$[\"service\"][\"custom\"][0]"}. Only the values that are asked for are expanded, because the
// rest of the file may have cycles. Expansion has the limits of YAML's aliases.
type stateReader struct {
	*parser
	root    *node
	indexes map[*node]map[string]*node // the members of each object that a pointer has passed through
	values  int                        // that pointers have added so far
	bytes   int                        // of their keys and texts
	failed  bool
}

// pointerStep matches the first step of a pointer: an index or a quoted key, in brackets.
var pointerStep = lazy.Regexp(`^\[(\d+|"(?:[^"\\]|\\.)*")\]`)

// pointerOf returns the steps of a pointer. A JSON schema's own $ref is no pointer.
func pointerOf(n *node) (steps string, isPointer bool) {
	members := n.members()
	if len(members) != 1 || members[0].key != "$ref" || !strings.HasPrefix(members[0].text, "$[") {
		return "", false
	}
	return members[0].text[1:], true
}

func (r *stateReader) stop(n *node, why words.Code) {
	if !r.failed {
		r.fail(n, words.HintPackageAgain, why.With())
	}
	r.failed = true
}

// follow returns what n points to, or n itself if it is no pointer or the pointer is broken.
// The framework never writes a pointer that leads to or through another pointer.
func (r *stateReader) follow(n *node) *node {
	steps, isPointer := pointerOf(n)
	if !isPointer || r.failed {
		return n
	}
	r.bytes += len(steps)
	target := r.root
	for target != nil && steps != "" {
		step := pointerStep().FindString(steps)
		target = r.child(target, strings.Trim(step, "[]"))
		steps = steps[len(step):]
	}
	if _, isChain := pointerOf(target); target == nil || isChain {
		r.stop(n, words.PackageBadPointer)
		return n
	}
	return target
}

// child returns the item or member of n that one step names, or nil.
func (r *stateReader) child(n *node, step string) *node {
	if i, err := strconv.Atoi(step); err == nil && n.op == opList && i < len(n.items) {
		return n.items[i]
	}
	var key string
	err := json.Unmarshal([]byte(step), &key)
	if err != nil {
		return nil
	}
	return r.member(n, key)
}

// member is node.get in constant time, because thousands of pointers lead through the template's resources.
func (r *stateReader) member(n *node, key string) *node {
	if r.indexes[n] == nil {
		r.indexes[n] = map[string]*node{}
		for _, m := range n.members() {
			r.indexes[n][m.key] = m
		}
	}
	return r.indexes[n][key]
}

// expand returns a copy of n without pointers. isRepeated is set below a pointer.
func (r *stateReader) expand(n, up *node, depth int, isRepeated bool) *node {
	source := r.follow(n)
	isRepeated = isRepeated || source != n
	if isRepeated {
		r.count(n, len(n.key)+len(source.text))
	}
	if depth > maxDepth {
		r.stop(n, words.PackageEndless)
	}
	expanded := &node{op: source.op, kind: source.kind, text: source.text, up: up,
		line: n.line, col: n.col, key: n.key, keyLine: n.keyLine, keyCol: n.keyCol}
	for _, item := range source.items {
		if r.failed {
			break
		}
		expanded.items = append(expanded.items, r.expand(item, expanded, depth+1, isRepeated))
	}
	return expanded
}

// count notes that a pointer adds one value of some size.
func (r *stateReader) count(n *node, size int) {
	r.values++
	r.bytes += size
	if r.values > maxAliased || r.bytes > MaxBytes {
		r.stop(n, words.PackageEndless)
	}
}

// find is node.find through pointers. It returns expanded copies.
func (r *stateReader) find(n *node, path string, isRepeated bool) (found []*node) {
	if path == "" {
		return []*node{r.expand(n, nil, 0, isRepeated)}
	}
	source := r.follow(n)
	name, rest, _ := strings.Cut(path, ".")
	var members []*node
	if name == "*" {
		members = source.members()
	} else if member := r.member(source, name); member != nil {
		members = []*node{member}
	}
	for _, m := range members {
		found = append(found, r.find(m, rest, isRepeated || source != n)...)
	}
	return found
}

// settings implements serverless.State.
func (r *stateReader) settings(path string) (values []json.RawMessage) {
	for _, n := range r.find(r.root, path, false) {
		var text bytes.Buffer
		n.writeJSON(&text)
		values = append(values, text.Bytes())
	}
	return values
}
