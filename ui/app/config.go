package app

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"reclaim/engine/resource"
	"reclaim/engine/template"
	"reclaim/engine/value"
)

const configName = "reclaim.yaml"

const maxConfigBytes = 1 << 20

type configFile struct {
	path      string // absolute
	stack     map[string]*stackConfig
	store     string // a URL, an absolute path, or ""
	transform bool   // macros may be expanded through CloudFormation
}

// stackConfig is one stack in reclaim.yaml. Flags override it. Its scope is checked, never assumed.
type stackConfig struct {
	name       string
	template   string // absolute path
	scope      string // ACCOUNT/REGION, with +ENDPOINT where it is not AWS's own; "local"; "" for no check
	profile    string
	parameters map[string]string

	file                string // the reclaim.yaml
	scopeLine, scopeCol int
}

func (n *stackConfig) region() string {
	if n == nil || strings.HasPrefix(n.scope, resource.LocalPartition) {
		return ""
	}
	_, rest, _ := strings.Cut(n.scope, "/")
	region, _, _ := strings.Cut(rest, "+")
	return region
}

// check fails if calls go to another scope than the configured one.
func (n *stackConfig) check(sc resource.Scope) error {
	if n == nil || n.scope == "" || ScopeMatches(n.scope, sc) || n.scope == resource.LocalPartition && sc.IsLocal() {
		return nil
	}
	return template.Problems{{File: n.file, Line: n.scopeLine, Col: n.scopeCol, Where: "stacks." + n.name + ".scope",
		Text: fmt.Sprintf("the stack belongs to %s, but calls go to %s", n.scope, sc),
		Hint: chooseScope}}
}

// config returns the nearest reclaim.yaml, or nil if there is none or it lists no stacks.
func (a *App) config() (*configFile, error) {
	f, err := a.findConfig()
	if f == nil || len(f.stack) == 0 {
		return nil, err
	}
	return f, nil
}

// findConfig reads the nearest reclaim.yaml in the current folder or above. It returns nil if there is none.
func (a *App) findConfig() (*configFile, error) {
	wd, err := a.Getwd()
	if err != nil {
		return nil, err
	}
	for at := wd; ; at = filepath.Dir(at) {
		f, err := readConfig(filepath.Join(at, configName))
		if err == nil || !errors.Is(err, fs.ErrNotExist) {
			return f, err
		}
		if at == filepath.Dir(at) {
			return nil, nil
		}
	}
}

// stackConfig returns nil if reclaim.yaml does not list the stack.
func (a *App) stackConfig(name string) (*stackConfig, error) {
	f, err := a.config()
	if f == nil || err != nil {
		return nil, err
	}
	return f.stack[name], nil
}

// ConfiguredStacks returns the template of each stack in reclaim.yaml.
func (a *App) ConfiguredStacks() (map[string]string, error) {
	f, err := a.config()
	if f == nil || err != nil {
		return nil, err
	}
	templates := map[string]string{}
	for name, config := range f.stack {
		templates[name] = config.template
	}
	return templates, nil
}

func (f *configFile) names() []string { return slices.Sorted(maps.Keys(f.stack)) }

func readConfig(path string) (*configFile, error) {
	file, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	src, err := io.ReadAll(io.LimitReader(file, maxConfigBytes+1))
	if err != nil {
		return nil, fmt.Errorf("read %s: %w", path, err)
	}
	r := &configReader{path: path}
	if len(src) > maxConfigBytes {
		r.fail(&yaml.Node{}, "", "", "the file is larger than 1 MiB")
		return nil, r.problems
	}
	return r.read(src)
}

// configReader collects all problems of a reclaim.yaml.
type configReader struct {
	path     string
	problems template.Problems
}

func (r *configReader) fail(n *yaml.Node, where, hint, format string, a ...any) {
	r.problems = append(r.problems, template.Problem{File: r.path, Line: max(n.Line, 1), Col: max(n.Column, 1), Where: where,
		Text: fmt.Sprintf(format, a...), Hint: hint})
}

var yamlLine = regexp.MustCompile(`line (\d+)`)

func (r *configReader) read(src []byte) (*configFile, error) {
	f := &configFile{path: r.path, stack: map[string]*stackConfig{}}
	var doc yaml.Node
	if err := yaml.Unmarshal(src, &doc); err != nil {
		at := &yaml.Node{}
		if m := yamlLine.FindStringSubmatch(err.Error()); m != nil {
			fmt.Sscan(m[1], &at.Line)
		}
		r.fail(at, "", "", "not YAML: %s", strings.TrimPrefix(err.Error(), "yaml: "))
		return nil, r.problems
	}
	if len(doc.Content) == 0 {
		r.fail(&doc, "", "Add stacks: with a name and its template", "the file is empty")
		return nil, r.problems
	}
	r.members(doc.Content[0], "", []string{"stacks", "store", "transform"}, func(section string, key, v *yaml.Node) {
		if section == "store" {
			f.store = r.store(v)
			return
		}
		if section == "transform" {
			if f.transform = v.Value == transformValue; !f.transform {
				r.fail(v, section, "Write transform: "+transformValue, "found %s", describe(v))
			}
			return
		}
		r.members(v, "stacks", nil, func(name string, key, v *yaml.Node) {
			if !validStackName(name) {
				r.fail(key, "stacks", "Use letters, digits, '.', '_' and '-'", "invalid stack name %q", name)
				return
			}
			f.stack[name] = r.stack(name, key, v)
		})
	})
	if len(r.problems) == 0 && len(f.stack) == 0 && !f.transform && f.store == "" {
		r.fail(doc.Content[0], "", "Add stacks: with a name and its template", "it lists no stacks")
	}
	if len(r.problems) > 0 {
		slices.SortStableFunc(r.problems, func(a, b template.Problem) int { return cmp.Or(a.Line-b.Line, a.Col-b.Col) })
		return nil, r.problems
	}
	return f, nil
}

// members visits the entries of a map. If known is set, it refuses other keys.
func (r *configReader) members(n *yaml.Node, where string, known []string, visit func(name string, key, v *yaml.Node)) {
	if n.Kind != yaml.MappingNode {
		r.fail(n, where, "Write a map", "%s must be a map, found %s", cmp.Or(where, "the file"), describe(n))
		return
	}
	seen := map[string]bool{}
	for i := 0; i+1 < len(n.Content); i += 2 {
		key, v := n.Content[i], n.Content[i+1]
		switch {
		case key.Kind != yaml.ScalarNode:
			r.fail(key, where, "", "a name must be text, found %s", describe(key))
		case seen[key.Value]:
			r.fail(key, where, "Keep one of the two", "%q appears twice", key.Value)
		case known != nil && !slices.Contains(known, key.Value):
			hint := "It takes " + strings.Join(known, ", ")
			if near := template.Nearest(key.Value, known); near != "" {
				hint = "Did you mean " + near + "?"
			}
			r.fail(key, where, hint, "%q is not supported here", key.Value)
		default:
			seen[key.Value] = true
			visit(key.Value, key, v)
		}
	}
}

func describe(n *yaml.Node) string {
	switch {
	case n.Kind == yaml.MappingNode:
		return "a map"
	case n.Kind == yaml.SequenceNode:
		return "a list"
	case n.Kind == yaml.AliasNode:
		return "an alias"
	case n.Tag == "!!null":
		return "nothing"
	default:
		return fmt.Sprintf("%q", n.Value)
	}
}

var scopeShape = regexp.MustCompile(`^([0-9]{12}/[a-z0-9-]+(\+\S+)?|local(/\S+)?)$`)

func (r *configReader) stack(name string, at, n *yaml.Node) *stackConfig {
	where := "stacks." + name
	out := &stackConfig{name: name, file: r.path, parameters: map[string]string{}}
	r.members(n, where, []string{"template", "scope", "profile", "parameters"}, func(key string, at, v *yaml.Node) {
		in := where + "." + key
		switch key {
		case "template":
			if out.template = r.text(v, in); out.template != "" && !filepath.IsAbs(out.template) {
				out.template = filepath.Join(filepath.Dir(r.path), out.template)
			}
		case "scope":
			out.scope, out.scopeLine, out.scopeCol = r.text(v, in), v.Line, v.Column
			if out.scope != "" && !scopeShape.MatchString(out.scope) {
				r.fail(v, in, "Write ACCOUNT/REGION, such as 123456789012/eu-west-1, or local", "invalid scope %q", out.scope)
			}
		case "profile":
			out.profile = r.text(v, in)
		case "parameters":
			r.members(v, in, nil, func(p string, at, v *yaml.Node) { r.parameter(out, p, v, in+"."+p) })
		}
	})
	if n.Kind == yaml.MappingNode && out.template == "" {
		r.fail(at, where, "Write template: and the path of its file", "the stack has no template")
	}
	return out
}

func (r *configReader) text(n *yaml.Node, where string) string {
	if n.Kind != yaml.ScalarNode || n.Tag == "!!null" {
		r.fail(n, where, "", "expected text, found %s", describe(n))
		return ""
	}
	return n.Value
}

// parameter takes a value exactly as written. Errors never quote it: it may be a secret.
func (r *configReader) parameter(into *stackConfig, name string, n *yaml.Node, where string) {
	list := []*yaml.Node{n}
	if n.Kind == yaml.SequenceNode {
		list = n.Content
	}
	var parts []value.Value
	for _, e := range list {
		if e.Kind != yaml.ScalarNode || e.Tag == "!!null" {
			r.fail(e, where, "", "expected text, a number, a boolean or a list of them")
			return
		}
		parts = append(parts, value.Of(e.Value))
	}
	text, err := parameterText(value.ListOf(parts...))
	if err != nil {
		r.fail(n, where, "", "%v", err)
		return
	}
	into.parameters[name] = text
}
