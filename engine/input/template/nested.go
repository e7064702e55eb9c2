package template

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"net/url"
	"path/filepath"
	"slices"
	"strings"

	"reclaim/engine/input/asset"
	"reclaim/engine/model/resource"
	"reclaim/engine/support/lazy"
	"reclaim/engine/words"
)

// This file reads and binds the templates of nested stacks. For example, the resource Network has the type
// AWS::CloudFormation::Stack and "TemplateURL: network.yaml". Reclaim binds that file as a child graph, with the
// parent's Parameters as its "arguments". Network itself is no resource of the final graph. Its resources are, under
// IDs such as Network/Vpc (flatten.go). Start at nest.

const stackType = "AWS::CloudFormation::Stack"

// These bounds stop a template that nests itself.
const (
	maxNesting      = 16
	maxNestedStacks = 2000
)

var stackProperties = map[string]string{"TemplateURL": "", "Parameters": "", "Tags": "", "TimeoutInMinutes": "", "NotificationARNs": ""}

// nesting is the place of a bound template among nested stacks.
type nesting struct {
	parent   *bound               // nil at the top
	prefix   string               // of its resources' IDs: "Network/"
	args     map[string]*node     // its parameters, in the parent's template
	tagsNode *node                // its Tags, in the parent's template
	children map[string]*Graph    // by logical ID; only those that were read
	exports  map[string]OutputDef // see exportsBefore

	optionalStack bool // a missing parameter decides whether it exists
	// exportsPending means that a stack which it waits for may not be read yet, so that exports may be incomplete.
	exportsPending bool
}

// nest binds the nested stacks, each after those that it waits for.
func (b *binder) nest(g *Graph) {
	var ids []string
	needs := map[string]map[string]*node{}
	memo := map[string]map[string]*node{}
	for _, d := range b.Template.resources {
		if d.typ != stackType || d.badProps || b.excluded[d.id] != "" {
			continue
		}
		ids = append(ids, d.id)
		g.Notices = append(g.Notices, d.idlePolicies()...)
		needs[d.id] = b.awaitedStacks(d, memo)
	}
	b.children = map[string]*Graph{}
	for _, id := range order(ids, needs) {
		d := b.Template.byID[id]
		exportsPending := b.exportsPending || (len(needs[id]) > 0 && len(b.unread) > 0)
		if child := b.child(d, b.exportsBefore(needs[id]), exportsPending); child != nil {
			b.children[id] = child
			continue
		}
		b.unread = append(b.unread, b.prefix+id)
		g.Notices = append(g.Notices, Notice{Message: words.NestedNotChecked.With(id), Line: int(d.line), Col: int(d.col)})
	}
}

// child binds one nested stack. It returns nil if the template is broken or cannot be read yet.
func (b *binder) child(d *declared, exports map[string]OutputDef, exportsPending bool) *Graph {
	location := d.props.get("TemplateURL")
	b.stacks++
	switch {
	case location == nil:
		b.fail(d.at(), "Add TemplateURL", words.MissingProperty.With("TemplateURL"))
		return nil
	case strings.Count(b.prefix, "/") >= maxNesting:
		b.fail(location, words.HintSelfNesting, words.NestedTooDeep.With(maxNesting))
		return nil
	case b.stacks > maxNestedStacks:
		b.fail(location, words.HintSelfNesting, words.NestedTooMany.With(maxNestedStacks))
		return nil
	}
	e := b.under(d.condition)
	args, known := b.arguments(e, d.props.get("Parameters"))
	t := b.nestedTemplate(location, b.prefix+d.id+"/")
	if t == nil || !known {
		return nil
	}
	if b.OnNested != nil {
		b.OnNested(t)
	}
	b.sources = append(b.sources, t.sha)
	in := b.bindingOfChild(d)
	place := nesting{parent: b.bound, prefix: b.prefix + d.id + "/", args: args, tagsNode: d.props.get("Tags"), exports: exports,
		exportsPending: exportsPending, optionalStack: e.optional}
	inner := newBinder(in, place, b.gathered)
	g := inner.bind(t)
	for name, arg := range args {
		if inner.paramByName[name] == nil {
			b.fail(arg.atKey(), didYouMean(name, keys(inner.paramByName)), words.UnknownParameter.With(quote(name)))
		}
	}
	b.problems = append(b.problems, inner.problems...)
	return g
}

// bindingOfChild returns what a nested stack is bound with. Its parameters and tags come from its parent's template instead.
func (b *binder) bindingOfChild(d *declared) Binding {
	in := b.Binding
	in.Stack = b.Stack + "-" + d.id
	in.StackID = nestedStackID(b.StackID, d.id)
	in.Base = ""
	in.Parameters = nil
	in.Tags = nil
	imported := resource.Lookup{Kind: resource.LookupNestedID, Name: b.prefix + d.id + "/"}
	if a, ok := b.answers[imported]; ok { // it keeps the name and ID that CloudFormation gave it
		in.StackID = a.Value.Reveal()
		b.asked[imported] = keepPlain
		in.Stack = filepath.Base(filepath.Dir(in.StackID))
	}
	return in
}

// arguments returns the parameters that a nested stack is given. known is false if they cannot be read.
func (b *binder) arguments(e *evaluation, n *node) (args map[string]*node, known bool) {
	n = b.branch(n)
	if n != nil && n.op != opObject {
		b.fail(n, "", words.WantsMap.With("Parameters", n.what()))
		return nil, false
	}
	args = map[string]*node{}
	for _, m := range n.members() {
		if m.op == opUnread && !m.isWithheld() {
			return nil, false
		}
		if e.eval(m).v.IsSet() {
			args[m.key] = m
		}
	}
	return args, true
}

// nestedStackID derives an AWS::StackId that lasts as long as the parent's.
func nestedStackID(parent, id string) string {
	arn, _, hasUUID := strings.CutLast(parent, "/")
	if !hasUUID {
		return ""
	}
	sum := sha256.Sum256([]byte(parent + "/" + id))
	return fmt.Sprintf("%s-%s/%x-%x-%x-%x-%x", arn, id, sum[:4], sum[4:6], sum[6:8], sum[8:10], sum[10:16])
}

// nestedTemplate reads the template of the nested stack whose resources' IDs begin with prefix.
func (b *binder) nestedTemplate(location *node, prefix string) *Template {
	if b.Source != nil {
		t, err := b.Source.nested(prefix, b.top)
		if t == nil {
			b.err = err
		}
		return t
	}
	path, src, ok := b.nestedSource(location, prefix)
	if !ok {
		return nil
	}
	t, err := Parse(path, src)
	if t == nil {
		problems, _ := errors.AsType[Problems](err) // Parse has no other errors
		b.problems = append(b.problems, problems...)
	}
	return t
}

// nestedSource reads what a TemplateURL names: an asset of the assembly, an application, an object in S3, or a local file.
func (b *binder) nestedSource(location *node, prefix string) (path string, src []byte, ok bool) {
	if b.Deployed != nil { // What the URL named then may have changed since, or be gone.
		return b.top + "/" + strings.TrimSuffix(prefix, "/"), b.Deployed[prefix], len(b.Deployed[prefix]) > 0
	}
	if file := b.assetAt(lastText(location)); file != nil {
		b.inlined[file.Key] = true
		return b.nestedFile(location, file.Path)
	}
	e := b.evaluation()
	var m mix
	r := e.resolved(e.eval(location))
	text := e.scalar(&m, r, "TemplateURL")
	if e.tooLate(location, "TemplateURL", r.v, words.HintPlainValue) || m.unknown {
		return "", nil, false
	}
	if !strings.Contains(text, "://") && !b.remote() {
		return b.nestedFile(location, b.localPath(text))
	}
	if q, isPlaceholder := applicationAt(text); isPlaceholder && !m.sensitive {
		return b.applicationSource(location, q)
	}
	path, ok = s3Location(text)
	if !ok {
		b.fail(location, words.HintTemplateURL, words.NestedURL.With(show(r.v)))
		return "", nil, false
	}
	q := resource.Lookup{Kind: resource.LookupObject, Name: path}
	if m.sensitive {
		q = q.Hidden()
		path = "s3://" + resource.SecretName
	}
	b.asked[q] = max(b.asked[q], keepHash)
	a, answered := b.answers[q]
	if answered && !a.Value.IsSet() {
		b.evaluation().badOfKind(MissingOutsideValue, location, "", words.NothingThere.With(printable(path)))
	}
	return path, []byte(a.Value.Reveal()), a.Value.IsSet()
}

// assetAt returns the asset of the assembly that a deploy uploads to a URL, or nil.
func (b *binder) assetAt(url string) *asset.Asset {
	for i := range b.Assets {
		if strings.HasSuffix(url, "/"+b.Assets[i].Key) {
			return &b.Assets[i]
		}
	}
	return nil
}

func (b *binder) nestedFile(location *node, path string) (string, []byte, bool) {
	src, err := b.readLocal(path)
	if err != nil {
		b.fail(location, words.HintRelativePaths, words.NestedUnreadable.With(printable(err.Error())))
	}
	return path, src, err == nil
}

// remote reports whether the template came from AWS. Such a template may not touch this machine's files.
func (b *bound) remote() bool { return isRemote(b.path) }

func isRemote(path string) bool { return strings.HasPrefix(path, "s3://") || isApplication(path) }

// localPath returns the absolute path of a file that is about to be read.
func (b *bound) localPath(path string) string {
	if !filepath.IsAbs(path) {
		path = filepath.Join(b.base, path)
	}
	if b.reading != nil {
		b.reading(path)
	}
	return path
}

// lastText is the literal that a joined text ends with. The CDK's URLs begin with a region, which is not known offline.
func lastText(n *node) string {
	for len(n.items) > 0 && slices.Contains([]op{opJoin, opSub, opList}, n.op) {
		n = n.items[len(n.items)-1]
	}
	return n.text
}

var s3Host = lazy.Regexp(`^(?:(.+)\.)?s3(?:[.-][a-z0-9.-]+)?\.amazonaws\.(?:com|com\.cn|eu)$`)

// s3Location turns each form of an object's URL into s3://BUCKET/KEY.
func s3Location(text string) (string, bool) {
	u, err := url.Parse(text)
	if err != nil {
		return "", false
	}
	if u.Scheme == "s3" {
		return text, true
	}
	m := s3Host().FindStringSubmatch(u.Hostname())
	if m == nil {
		return "", false
	}
	at := "s3://" + strings.TrimPrefix(m[1]+u.Path, "/")
	if version := u.Query().Get("versionId"); version != "" {
		at += "?versionId=" + version
	}
	return at, true
}
