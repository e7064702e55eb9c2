package template

import (
	"crypto/sha256"
	"fmt"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file implements AWS::Include, which inserts the members of a local or S3 file into a map:
//
//	Fn::Transform: {Name: AWS::Include, Parameters: {Location: tables.yaml}}
//
// The Location may depend on parameters. So the first Parse only notes that the template must be parsed again during
// Bind (parser.late), and leaves the part "unread". constant does the same for any value that parsing needs. macro.go
// handles the transforms that only CloudFormation can run.

// transforms reads the Transform section, and the includes that add whole sections.
func (p *parser) transforms(root *node) {
	p.transformed(root)
	for _, m := range root.get("Transform").oneOrMore() {
		switch {
		case m.isObject():
			p.include(root, m)
		case !m.isText() || m.text == includeMacro:
			p.fail(m, "", words.TransformArguments.With(m.what()))
		case m.text == extensionsMacro:
			p.extensions = true
		}
	}
}

// includeTagged replaces a !Transform by what it includes.
func (p *parser) includeTagged(n *node) {
	call := *n
	call.tag = ""
	call.up = n
	n.tag = ""
	n.items = nil
	p.include(n, &call)
}

// transformed replaces a Fn::Transform in n with its result.
func (p *parser) transformed(n *node) {
	for i := 0; i < len(n.items); i++ {
		if m := n.items[i]; m.key == "Fn::Transform" && m.op != opUnread {
			n.items = append(n.items[:i:i], n.items[i+1:]...)
			p.include(n, m)
			return
		}
	}
}

// whole reads the include that is the body of a declaration, and reports whether all its members are known then.
func (p *parser) whole(n *node) bool {
	p.transformed(n)
	if n.get("Fn::Transform") == nil {
		return true
	}
	p.open = true
	return false
}

// include adds the members of the file that AWS::Include names to n.
func (p *parser) include(n, call *node) {
	name := call.get("Name")
	location := call.get("Parameters").get("Location")
	if includedFrom(p.from, call) != "" {
		p.fail(call, words.HintIncludeBoth, words.IncludeInInclude.With())
		return
	}
	if name == nil || !name.isText() {
		p.fail(call, words.HintInclude, words.TransformWithoutName.With())
		return
	}
	if name.text != includeMacro {
		p.extensions = p.extensions || name.text == extensionsMacro
		return
	}
	if location == nil {
		p.fail(call, "Write Parameters: {Location: …}", words.IncludeWithoutLocation.With())
		return
	}
	path, ok := p.constant(location, "the Location of AWS::Include")
	if ok && !location.isText() && p.known.eval(location).v.Sensitive() {
		p.fail(location, words.HintRemoveNoEcho, words.SecretInLookup.With("AWS::Include"))
		ok = false
	}
	if !ok {
		p.unread(n, call, "AWS::Include")
		return
	}
	if p.known == nil {
		p.late = true // paths are relative to the stack's folder
		p.unread(n, call, path)
		return
	}
	src, ok := p.snippet(location, path)
	if !ok {
		p.unread(n, call, path)
		return
	}
	p.binder.sources = append(p.binder.sources, fmt.Sprintf("%x", sha256.Sum256(src)))
	p.binder.read.includes[p.binder.prefix+path] = readFile{path: path, text: src}
	p.addMembers(n, path, src)
}

// addMembers reads an included file into n. As in CloudFormation, its members take the place of those with the same key.
func (p *parser) addMembers(n *node, path string, src []byte) {
	inner := &parser{path: path, stored: p.stored}
	root := inner.read(src)
	p.problems = append(p.problems, inner.problems...)
	p.notices = append(p.notices, inner.notices...)
	if root == nil {
		return
	}
	if p.from == nil {
		p.from = map[*node]string{}
	}
	for _, m := range root.items {
		m.up = n
		p.from[m] = path
		if n.up == nil && m.key == "Parameters" {
			p.fail(m, words.HintOwnParameters, words.IncludedParameters.With())
			continue
		}
		n.remove(func(had *node) bool { return had.key == m.key })
		n.items = append(n.items, m)
	}
}

// snippet reads what a Location names. ok is false while it is not known, or was refused.
func (p *parser) snippet(n *node, location string) (src []byte, ok bool) {
	if stored := p.binder.Source; stored != nil {
		text, ok := stored.Includes[p.binder.prefix+location]
		if !ok {
			p.fail(n, "", words.SourceLacks.With(quote(location)))
		}
		return []byte(text), ok
	}
	if file := p.binder.assetAt(location); file != nil { // The CDK's own file is not in S3 before the deploy.
		return p.localSnippet(n, location, file.Path)
	}
	if strings.HasPrefix(location, "s3://") {
		r := p.known.lookup(n, resource.Lookup{Kind: resource.LookupObject, Name: location})
		return []byte(r.v.Reveal()), r.v.Kind() == value.String
	}
	if strings.Contains(location, "://") || p.known.remote() {
		p.fail(n, words.HintLocation, words.BadLocation.With(quote(location)))
		return nil, false
	}
	return p.localSnippet(n, location, p.known.localPath(location))
}

func (p *parser) localSnippet(n *node, location, path string) (src []byte, ok bool) {
	src, err := p.binder.readLocal(path)
	if err != nil {
		p.fail(n, words.HintRelativePaths, words.CannotInclude.With(quote(location), printable(err.Error())))
	}
	return src, err == nil
}

// readLocal reads a nested template or an included file, unless Binding.Earlier has read it.
func (b *binder) readLocal(path string) (src []byte, err error) {
	if b.Earlier != nil {
		src = b.Earlier.files[path]
	}
	if src == nil {
		src, err = readBounded(path)
	}
	b.files[path] = src
	return src, err
}

// LocalFiles returns the paths of the nested templates and included files that were read from disk.
func (g *Graph) LocalFiles() []string { return lists.SortedKeys(g.files) }

// readBounded reads a file that may not be larger than a template.
func readBounded(path string) ([]byte, error) {
	src, err := readStart(path)
	if err == nil && len(src) > MaxBytes {
		err = fmt.Errorf("%s is larger than %d MiB", path, MaxBytes>>20)
	}
	return src, err
}

// unread notes that n has members that are not known yet.
func (p *parser) unread(n, call *node, from string) {
	if n.up == nil || isSection(n) {
		p.open = true
		return
	}
	n.items = append(n.items, &node{op: opUnread, text: from, line: call.line, col: call.col, up: n, key: "Fn::Transform",
		keyLine: call.keyLine, keyCol: call.keyCol})
}

// isSection reports whether n is a section of the template.
func isSection(n *node) bool { return n.up != nil && n.up.up == nil }

// constant returns the text of a value that parsing needs. ok is false if it was refused or waits for parameters.
func (p *parser) constant(n *node, what string) (text string, ok bool) {
	if n.isText() {
		return n.text, true
	}
	v, ok := p.constantValue(n, what)
	if !ok {
		return "", false
	}
	if !v.IsScalar() {
		p.fail(n, "", words.WantsText.With(what, show(v)))
		return "", false
	}
	return v.Reveal(), true
}

// constantValue is constant for a value of any shape.
func (p *parser) constantValue(n *node, what string) (value.Value, bool) {
	if p.known == nil {
		p.late = true
		return value.Value{}, false
	}
	p.compile(n, inConstant)
	v := p.known.eval(n).value()
	if v.HasUnknown() {
		if len(v.Waits()) == 0 { // refused already
			return v, false
		}
		p.open = true
		return v, false
	}
	return v, true
}
