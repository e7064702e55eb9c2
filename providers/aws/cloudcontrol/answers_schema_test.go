package cloudcontrol

import (
	"bytes"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/santhosh-tekuri/jsonschema/v6"
	"github.com/santhosh-tekuri/jsonschema/v6/kind"

	"reclaim/providers/aws/registry"
)

var lintFolder = flag.String("cfn-lint", "", "the folder cfnlint/data/schemas, whose schemas know more mutually exclusive properties than AWS's")

// A validator checks a model against a type's schema in the registry, and against cfn-lint's mutually exclusive properties.
type validator struct {
	typ    *registry.Type
	schema *jsonschema.Schema
	lint   *lintNode // nil without -cfn-lint
}

func newValidator(t *testing.T, typ *registry.Type) *validator {
	t.Helper()
	document, err := jsonschema.UnmarshalJSON(bytes.NewReader(registry.Schema(typ.Name)))
	if err != nil {
		t.Fatal(err)
	}
	compiler := jsonschema.NewCompiler()
	compiler.DefaultDraft(jsonschema.Draft7)
	compiler.UseRegexpEngine(lenientRegexp)
	if err := compiler.AddResource("type.json", document); err != nil {
		t.Fatal(err)
	}
	schema, err := compiler.Compile("type.json")
	if err != nil {
		t.Fatalf("%s: %v", typ.Name, err)
	}
	return &validator{typ: typ, schema: schema, lint: readLintSchema(t, typ.Name)}
}

// lenientRegexp lets a pattern that only Java understands match every string.
func lenientRegexp(pattern string) (jsonschema.Regexp, error) {
	compiled, err := regexp.Compile(pattern)
	if err != nil {
		return regexp.Compile("")
	}
	return compiled, nil
}

// violations describes what is wrong with a model, each as a path without list indexes and a keyword of JSON Schema.
func (v *validator) violations(t *testing.T, model any) (found []string) {
	t.Helper()
	document, err := jsonschema.UnmarshalJSON(bytes.NewReader(marshal(t, model)))
	if err != nil {
		t.Fatal(err)
	}
	if invalid, ok := errors.AsType[*jsonschema.ValidationError](v.schema.Validate(document)); ok {
		found = v.describe(invalid)
	}
	return append(found, v.lint.exclusions(v.lint, "", document)...)
}

// describe leaves out wrong JSON types, which handlers convert, and read-only attributes, which no patch may change.
func (v *validator) describe(e *jsonschema.ValidationError) (found []string) {
	path := generic(e.InstanceLocation)
	if len(e.InstanceLocation) > 0 && slices.Contains(v.typ.ReadOnly, strings.ReplaceAll(path, ".", "/")) {
		return nil
	}
	switch k := e.ErrorKind.(type) {
	case *kind.Type:
	case *kind.Schema, *kind.Group, *kind.Reference, *kind.AllOf:
		for _, cause := range e.Causes {
			found = append(found, v.describe(cause)...)
		}
	case *kind.Required:
		for _, name := range k.Missing {
			found = append(found, violation(path, "lacks "+name))
		}
	case *kind.AdditionalProperties:
		for _, name := range k.Properties {
			found = append(found, violation(path, "has the unknown "+name))
		}
	default:
		found = append(found, violation(path, "breaks "+strings.Join(k.KeywordPath(), " ")))
	}
	return found
}

func violation(path, what string) string { return strings.TrimSpace(path + " " + what) }

// lintNode is the part of a schema of cfn-lint that leads to its mutually exclusive properties.
type lintNode struct {
	Ref                     string `json:"$ref"`
	Definitions, Properties map[string]*lintNode
	Items                   *lintNode
	DependentExcluded       map[string][]string // a property, and those that it excludes
	RequiredXor             []string            // exactly one of these must be set
}

// readLintSchema returns nil without the flag, and for a type that cfn-lint lacks.
func readLintSchema(t *testing.T, typ string) (schema *lintNode) {
	t.Helper()
	if *lintFolder == "" {
		return nil
	}
	read := func(name string, into any) {
		text, err := os.ReadFile(filepath.Join(*lintFolder, name))
		if err == nil {
			err = json.Unmarshal(text, into)
		}
		if err != nil {
			t.Fatalf("%s: %v", typ, err)
		}
	}
	var files map[string]string
	read("providers/us-east-1.json", &files)
	if files[typ] != "" {
		read("resources/"+files[typ]+".json", &schema)
	}
	return schema
}

// exclusions returns the pairs of mutually exclusive properties that a value has, at any depth.
func (n *lintNode) exclusions(root *lintNode, path string, v any) (found []string) {
	if n == nil {
		return nil
	}
	if n.Ref != "" {
		return root.Definitions[strings.TrimPrefix(n.Ref, "#/definitions/")].exclusions(root, path, v)
	}
	items, _ := v.([]any)
	for _, item := range items {
		found = append(found, n.Items.exclusions(root, path, item)...)
	}
	object, _ := v.(map[string]any)
	for name, member := range object {
		found = append(found, n.Properties[name].exclusions(root, strings.TrimPrefix(path+"."+name, "."), member)...)
		for other := range object {
			bothInXor := slices.Contains(n.RequiredXor, name) && slices.Contains(n.RequiredXor, other)
			if other != name && (bothInXor || slices.Contains(n.DependentExcluded[name], other)) {
				found = append(found, violation(path, fmt.Sprintf("has both %s and %s", min(name, other), max(name, other))))
			}
		}
	}
	return found
}
