//go:build long

package edits

import (
	"fmt"
	"hash/crc32"
	"maps"
	"slices"
	"strings"
	"testing"

	"go.yaml.in/yaml/v3"

	"reclaim/engine/enginetest/testtool"
	"reclaim/providers"
)

// S26, S32: a record has only hashes of NoEcho values, and an edit must arrive all the same.
func TestEveryValueOfEveryPropertyAsASecret(t *testing.T) {
	t.Parallel()
	tours := map[string]story{}
	for _, k := range catalog {
		schema, isSupported := providers.Lookup(k.typ)
		for _, p := range k.properties {
			isInARN := isSupported && schema.InARN == p.name
			identifies := p.is(naming|unique) || isInARN // A secret there blocks the create.
			if !p.varies() || identifies {
				continue
			}
			if s := withSecretIn(tour(k, p), k, p); hasSecrets(s) {
				tours[k.name+"/"+p.name] = s
			}
		}
	}
	testtool.WantPlayed(t, "properties", len(tours), 100)
	for _, name := range testtool.Sample(t, 50, slices.Sorted(maps.Keys(tours))) {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			mustPlay(t, tours[name])
		})
	}
}

// withSecretIn makes one property of a kind secret throughout a story.
func withSecretIn(s story, k *kind, p property) story {
	for _, step := range s {
		for i := range step.template {
			if r := &step.template[i]; r.kind == k {
				r.secret = p.name
			}
		}
	}
	return s
}

func hasSecrets(s story) bool {
	return slices.ContainsFunc(s, func(st step) bool { return strings.Contains(st.template.String(), "NoEcho") })
}

// secrets has the default of each NoEcho parameter of a template.
type secrets map[string]string

// hide returns YAML in which a parameter stands for each literal text.
func (s secrets) hide(text string) string {
	var document yaml.Node
	check(yaml.Unmarshal([]byte(text), &document))
	s.hideIn(&document)
	return string(must(yaml.Marshal(&document)))
}

func (s secrets) hideIn(n *yaml.Node) {
	switch {
	case strings.HasPrefix(n.Value, "./"), strings.HasPrefix(n.Value, "{{resolve:"):
		// A local path cannot be a parameter, and a reference is no secret.
	case n.Kind == yaml.ScalarNode && n.Tag == "!!str":
		name := fmt.Sprintf("Hidden%x", crc32.ChecksumIEEE([]byte(n.Value)))
		s[name] = n.Value
		*n = yaml.Node{Kind: yaml.ScalarNode, Tag: "!Ref", Value: name}
	case n.Kind == yaml.MappingNode:
		for i := 1; i < len(n.Content); i += 2 {
			s.hideIn(n.Content[i])
		}
	default:
		for _, item := range n.Content {
			s.hideIn(item)
		}
	}
}

// String returns the template's section of parameters, or "".
func (s secrets) String() string {
	if len(s) == 0 {
		return ""
	}
	var out strings.Builder
	for _, name := range slices.Sorted(maps.Keys(s)) {
		fmt.Fprintf(&out, "  %s: {Type: String, NoEcho: true, Default: %q}\n", name, s[name])
	}
	return "Parameters:\n" + out.String()
}
