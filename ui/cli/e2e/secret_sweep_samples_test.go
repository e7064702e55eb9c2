package e2e

import (
	"io/fs"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"

	"go.yaml.in/yaml/v3"

	"reclaim/engine/support/lists"
)

// This file finds the string properties of the sample stacks, and writes templates that have a secret in one of them.

const (
	sampleStacks = checkout + "/testdata/stacks"
	// repeatedSamples is the folder of the samples with a value that a read returns in another property or resource.
	repeatedSamples = "repeated"
)

// sampleDefaults has values for the samples' parameters that have no default.
var sampleDefaults = map[string]string{"VpcId": "vpc-0a1b2c3d", "Team": "shop", "AlertMail": "team@example.com"}

// sampleTemplate is a template without its outputs, and without the conditions and policies of its resources.
type sampleTemplate struct {
	Parameters map[string]map[string]any  `yaml:"Parameters"`
	Mappings   yaml.Node                  `yaml:"Mappings,omitempty"`
	Conditions yaml.Node                  `yaml:"Conditions,omitempty"`
	Resources  map[string]*sampleResource `yaml:"Resources"`
}

type sampleResource struct {
	Type       string    `yaml:"Type"`
	DependsOn  yaml.Node `yaml:"DependsOn,omitempty"`
	Properties yaml.Node `yaml:"Properties,omitempty"`
}

// sampleProperty is a string, at any depth, in the properties of a sample's resource.
type sampleProperty struct {
	template *sampleTemplate
	id       string
	path     []string     // the names that lead to the string, without positions in lists
	nodes    []*yaml.Node // the values that lead to the string, from the top-level property to the string itself
}

// String returns a name such as AWS::IAM::Role.Policies.PolicyName.
func (p sampleProperty) String() string {
	return p.template.Resources[p.id].Type + "." + strings.Join(p.path, ".")
}

// sampleProperties returns the distinct string properties of the templates that match the patterns. Of several
// properties with one name, it returns the first.
func sampleProperties(t *testing.T, patterns ...string) (properties []sampleProperty) {
	seen := map[string]bool{}
	for _, pattern := range patterns {
		files, err := fs.Glob(os.DirFS(sampleStacks), pattern)
		must(t, err)
		for _, file := range files {
			for _, p := range propertiesInSample(t, file) {
				if !seen[p.String()] {
					seen[p.String()] = true
					properties = append(properties, p)
				}
			}
		}
	}
	return properties
}

func allSampleProperties(t *testing.T) []sampleProperty {
	return sampleProperties(t, repeatedSamples+"/*", "typical/*", "*/*.yaml", "*/*.json", "*/*.expanded", "*.yaml")
}

func propertiesInSample(t *testing.T, file string) (properties []sampleProperty) {
	text, err := os.ReadFile(path.Join(sampleStacks, file))
	must(t, err)
	template := &sampleTemplate{Parameters: map[string]map[string]any{}}
	must(t, yaml.Unmarshal(text, template))
	for name, parameter := range template.Parameters {
		if value, ok := sampleDefaults[name]; ok {
			parameter["Default"] = value
		}
	}
	for _, id := range lists.SortedKeys(template.Resources) {
		r := template.Resources[id]
		// A local file is meant to contain its secret, and a SAM resource is swept in its expanded form.
		if strings.HasPrefix(r.Type, "Std::") || strings.HasPrefix(r.Type, "AWS::Serverless::") {
			continue
		}
		top := sampleProperty{template: template, id: id}
		properties = append(properties, top.stringsIn(&r.Properties)...)
	}
	return properties
}

// stringsIn returns the strings in node, which is the value at p. It skips every function except a plain !Sub.
func (p sampleProperty) stringsIn(node *yaml.Node) (found []sampleProperty) {
	visit := func(child *yaml.Node, name ...string) {
		inner := p
		inner.path = slices.Concat(p.path, name)
		inner.nodes = append(slices.Clip(p.nodes), child)
		found = append(found, inner.stringsIn(child)...)
	}
	switch node.Tag {
	case "!!str", "!Sub":
		if node.Kind == yaml.ScalarNode {
			return []sampleProperty{p}
		}
	case "!!seq":
		for _, item := range node.Content {
			visit(item)
		}
	case "!!map":
		for member := range slices.Chunk(node.Content, 2) {
			if name := member[0].Value; name != "Ref" && !strings.HasPrefix(name, "Fn::") {
				visit(member[1], name)
			}
		}
	}
	return found
}

// with returns a template in which the string also contains addition, which has the syntax of Fn::Sub. A JSON document
// gets the addition as a member, so that the document stays valid.
func (p sampleProperty) with(t *testing.T, addition string) string {
	node := p.nodes[len(p.nodes)-1]
	text := node.Value
	if node.Tag != "!Sub" {
		text = strings.ReplaceAll(text, "${", "${!")
	}
	if strings.HasPrefix(text, "{") && !strings.HasPrefix(text, "{{") {
		text = `{"Comment": "` + addition + `", ` + text[1:]
	} else {
		text += addition
	}
	return p.replacing(t, node, yaml.Node{Kind: yaml.ScalarNode, Tag: "!Sub", Value: text, Style: yaml.DoubleQuotedStyle})
}

// without returns a template that lacks the string. For a nested string, a second template lacks the top-level property.
func (p sampleProperty) without(t *testing.T) []string {
	dropped := slices.Compact([]*yaml.Node{p.nodes[len(p.nodes)-1], p.nodes[0]})
	return lists.Map(dropped, func(node *yaml.Node) string {
		return p.replacing(t, node, yaml.Node{Kind: yaml.ScalarNode, Tag: "!Ref", Value: "AWS::NoValue"})
	})
}

// replacing returns a template of the property's resource and its dependencies, with one value replaced. The template
// declares the NoEcho parameter Planted only if the new value uses it, because Reclaim masks any such parameter's value.
func (p sampleProperty) replacing(t *testing.T, node *yaml.Node, replacement yaml.Node) string {
	template := *p.template
	template.Resources = p.resources(t)
	if strings.Contains(replacement.Value, "${Planted}") {
		template.Parameters["Planted"] = map[string]any{"Type": "String", "NoEcho": true}
		defer delete(template.Parameters, "Planted")
	}
	original := *node
	defer func() { *node = original }()
	*node = replacement
	text, err := yaml.Marshal(template)
	must(t, err)
	return string(text)
}

var logicalIDPattern = regexp.MustCompile(`[\w:]+`)

// resources returns the property's resource, and each resource whose logical ID it mentions, directly or through others.
func (p sampleProperty) resources(t *testing.T) map[string]*sampleResource {
	needed := map[string]*sampleResource{}
	for words := []string{p.id}; len(words) > 0; words = words[1:] {
		r := p.template.Resources[words[0]]
		if r == nil || needed[words[0]] != nil {
			continue
		}
		needed[words[0]] = r
		text, err := yaml.Marshal(r)
		must(t, err)
		words = append(words, logicalIDPattern.FindAllString(string(text), -1)...)
	}
	return needed
}
