package awssim

import (
	"encoding/json"
	"errors"
	"strings"

	"go.yaml.in/yaml/v3"
)

// maxYAMLNodes ends aliases that contain themselves, or multiply each other.
const maxYAMLNodes = 200_000

// templateJSON returns a template as JSON. One in YAML may have the short forms of functions, such as !Ref.
func templateJSON(body string) (string, error) {
	if json.Valid([]byte(body)) {
		return body, nil
	}
	var document yaml.Node
	if err := yaml.Unmarshal([]byte(body), &document); err != nil {
		return "", err
	}
	if len(document.Content) == 0 {
		return "", errors.New("the template is empty")
	}
	var r yamlReader
	template := r.value(document.Content[0])
	if r.nodes > maxYAMLNodes {
		return "", errors.New("the template's aliases make it too large")
	}
	return string(mustJSON(template)), nil
}

type yamlReader struct{ nodes int }

// value converts a node, and the function that its tag names.
func (r *yamlReader) value(n *yaml.Node) any {
	r.nodes++
	if r.nodes > maxYAMLNodes {
		return nil
	}
	v := r.untagged(n)
	function, tagged := strings.CutPrefix(n.Tag, "!")
	switch {
	case !tagged || strings.HasPrefix(function, "!"): // YAML's own tags begin with two marks
		return v
	case function == "Ref" || function == "Condition":
		return map[string]any{function: v}
	case function == "GetAtt" && n.Kind == yaml.ScalarNode:
		id, attribute, _ := strings.Cut(n.Value, ".")
		v = []any{id, attribute}
	}
	return map[string]any{"Fn::" + function: v}
}

func (r *yamlReader) untagged(n *yaml.Node) any {
	switch n.Kind {
	case yaml.AliasNode:
		return r.value(n.Alias)
	case yaml.SequenceNode:
		return append([]any{}, mapped(n.Content, r.value)...)
	case yaml.MappingNode:
		members := map[string]any{}
		for i := 0; i < len(n.Content); i += 2 {
			members[n.Content[i].Value] = r.value(n.Content[i+1])
		}
		return members
	}
	isNumber := n.Tag == "!!int" || n.Tag == "!!float"
	switch {
	case n.Tag == "!!null":
		return nil
	case n.Tag == "!!bool":
		return strings.EqualFold(n.Value, "true")
	case isNumber && json.Valid([]byte(n.Value)):
		return json.Number(n.Value)
	}
	return n.Value // also a date, such as a policy's Version
}
