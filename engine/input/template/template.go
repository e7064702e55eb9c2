// Package template turns a CloudFormation template into the graph of one stack.
//
// Unsupported features are refused up front, with their position. A value that is not known yet is an explicit Unknown, never nil or empty.
//
// Parse reads one file and knows no types. Bind adds parameters, scope and schemas, and expands loops and includes. Resolve gives one
// resource's params from the resource attributes known so far. All three work offline; macros run through Binding.Expand.
//
// A value from the account, such as an SSM parameter, is a resource.Lookup. A graph lists the open lookups, and Bind takes the answers.
//
// As in CloudFormation, a Number parameter gives text, and unquoted yes and off are booleans. Numbers, dates and octal modes stay as
// written. YAML aliases are copied up to a limit, and merge keys are refused.
//
// The package must never call the cloud itself, quote a secret in a problem, or let a template from S3 read a local file.
//
// # Where to start
//
// A file becomes a tree of nodes (tree.go), in which a parser compiles the functions (sections.go, function.go). A binder then makes a
// bound template of it (bind.go), and an evaluation computes its values (eval.go) and fits them to their schemas (coerce.go).
// Each function has a method of parser that compiles it, and one of evaluation that computes it, side by side in the file of its topic.
package template

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"

	"reclaim/engine/input/serverless"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// Bounds of a template.
const (
	MaxBytes     = 64 << 20 // of one file
	maxResources = 100_000
)

// Template is one parsed file, not bound to a stack.
type Template struct {
	path, sha  string
	stored     bool     // it is from a Source
	file       readFile // its text, or what its macros made of that
	root       *node
	parameters []*parameter
	mappings   map[string]*node
	conditions []*node // named by key, compiled, in the order of the file
	resources  []*declared
	outputs    []*outputDecl

	paramByName map[string]*parameter
	condByName  map[string]*node
	byID        map[string]*declared
	rules       []*rule
	notices     []Notice
	refs        []*node          // every reference, also in branches that are not taken
	broken      Problems         // found by Parse; Bind reports them with its own
	from        map[*node]string // files that parts of it were included from

	packaged *serverless.Package // set if the file is a package's state file

	// lines has the line of each resource in a template with macros, including those that only a macro can read.
	lines map[string]int
	// ofSAM has the logical IDs of the AWS::Serverless resources that the file declared before it was expanded.
	ofSAM map[string]bool

	late   []byte   // the file's text, if it must be parsed again once the parameters are given
	looped []string // the types of resources in loops whose items are not known yet
	open   bool     // not everything that it declares is known
}

// Parse reads a JSON or YAML template. path names it in messages. The error is Problems. Unless the syntax is broken, the template is
// returned too, so that Bind can report all problems at once.
func Parse(path string, src []byte) (*Template, error) { return parseText(path, src, false) }

// parseText is Parse, also of a template from a Source.
func parseText(path string, src []byte, stored bool) (*Template, error) {
	return (&parser{path: path, stored: stored}).parseFirst(src)
}

// parseFirst parses a file before its parameters are given.
func (p *parser) parseFirst(src []byte) (*Template, error) {
	if len(src) > MaxBytes {
		return nil, Problems{tooLarge(p.path)}
	}
	t := p.parse(src)
	if t == nil {
		return nil, p.problems.sorted()
	}
	sum := sha256.Sum256(src)
	t.sha = hex.EncodeToString(sum[:])
	if p.late {
		t.late = src
		return t, nil
	}
	return t, t.broken.sorted()
}

// parse reads a whole template, nil where its syntax is broken.
func (p *parser) parse(src []byte) *Template {
	root := p.read(src)
	if root != nil && p.isState {
		root = p.unpack(root)
	}
	if root == nil {
		return nil
	}
	mayHaveComment := bytes.ContainsRune(src, '#')
	repeatsKey := slices.ContainsFunc(p.notices, func(n Notice) bool { return n.repeatsKey })
	p.file = readFile{path: p.path, text: src, allInTree: !mayHaveComment && !repeatsKey}
	if p.isState { // The rest of the state file has secrets that no resource uses.
		p.file = expansionOf(p.path, root)
	}
	var t *Template
	if macros := macrosOf(root); len(macros) > 0 {
		lines, ofSAM := resourceLines(root), resourcesOfSAM(root)
		t = p.withMacros(root, macros)
		t.lines = lines
		t.ofSAM = ofSAM
	} else {
		t = p.template(root)
	}
	t.broken = p.problems
	t.from = p.from
	t.open = p.open
	t.notices = p.notices
	t.looped = p.types
	t.file = p.file
	t.packaged = p.packaged
	t.stored = p.stored
	if p.stored {
		t.withholdMarks()
	}
	return t
}

// reparse parses the template again with the binding's parameters, if it depends on them.
func (t *Template) reparse(b *binder) *Template {
	if t.late == nil {
		return t
	}
	p := &parser{path: t.path, binder: b, stored: t.stored, isState: t.packaged != nil}
	made := p.parse(t.late)
	made.sha = t.sha
	return made
}

// ParseFile is Parse of a file, which may also be the state file of a Serverless package (serverless.go).
func ParseFile(path string) (*Template, error) {
	src, err := readStart(path)
	if err != nil {
		return nil, fmt.Errorf("read template: %w", err)
	}
	return (&parser{path: path, isState: serverless.IsState(path)}).parseFirst(src)
}

// readStart reads at most one byte more of a file than a template may have.
func readStart(path string) ([]byte, error) {
	return fileutil.ReadStoppably(path, func() ([]byte, error) {
		f, err := os.Open(path)
		if err != nil {
			return nil, err
		}
		defer f.Close()
		return io.ReadAll(io.LimitReader(f, MaxBytes+1))
	})
}

func tooLarge(path string) Problem {
	return Problem{File: path, Line: 1, Col: 1, Text: "the template is larger than 64 MiB",
		Hint: words.HintSplitStack}
}

// Parameters returns the declared parameters in the order of the file.
func (t *Template) Parameters() []Parameter {
	out := make([]Parameter, len(t.parameters))
	for i, p := range t.parameters {
		out[i] = p.Parameter
	}
	return out
}

// ParameterNames returns the names of the declared parameters.
func (t *Template) ParameterNames() (names []string) {
	for _, p := range t.parameters {
		names = append(names, p.Name)
	}
	return names
}

// Types returns the types that the template names, sorted, each once, whatever their conditions.
func (t *Template) Types() []string {
	types := map[string]bool{}
	for _, r := range t.resources {
		if !r.makesNothing() {
			types[r.typ] = true
		}
	}
	for _, typ := range t.looped {
		types[typ] = true
	}
	return lists.SortedKeys(types)
}

// Size returns the number of resources that the template declares, whatever their conditions.
func (t *Template) Size() int { return len(t.resources) }

// Line returns the line that declares a resource, or the nested stack that it is in. It is 0 if the template has neither.
func (t *Template) Line(id string) int {
	id, _, _ = strings.Cut(id, "/")
	if d := t.byID[id]; d != nil {
		return int(d.line)
	}
	return t.lines[id]
}

// LineOfOrigin is like Line, but also finds the resource from which SAM has generated another. SAM starts such an ID with
// that of its origin, as in SaveRole for the function Save.
func (t *Template) LineOfOrigin(id string) int {
	line := t.Line(id)
	for end := len(id) - 1; line == 0 && end > 0; end-- {
		line = t.lines[id[:end]]
	}
	return line
}

// SAMOrigin returns the logical ID of the AWS::Serverless resource from which SAM has generated r, such as Save for SaveRole.
// It is "" for a resource that the user has written.
func (r *Resource) SAMOrigin() string {
	id := r.declared.id
	if _, isWritten := r.bound.lines[id]; isWritten {
		return ""
	}
	for end := len(id) - 1; end > 0; end-- {
		if r.bound.ofSAM[id[:end]] {
			return r.bound.prefix + id[:end]
		}
	}
	return ""
}

func resourcesOfSAM(root *node) map[string]bool {
	ids := map[string]bool{}
	for _, n := range root.get("Resources").members() {
		if typ := n.get("Type"); typ != nil && strings.HasPrefix(typ.text, "AWS::Serverless::") {
			ids[n.key] = true
		}
	}
	return ids
}

func resourceLines(root *node) map[string]int {
	lines := map[string]int{}
	for _, n := range root.get("Resources").members() {
		lines[n.key] = int(n.atKey().line)
	}
	return lines
}
