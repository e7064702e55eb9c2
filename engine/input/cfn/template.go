package cfn

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"

	"go.yaml.in/yaml/v3"

	"reclaim/engine/support/invariant"
)

const (
	deletionPolicy      = "DeletionPolicy"
	updateReplacePolicy = "UpdateReplacePolicy"
	retain              = "Retain"
)

// Retained reports whether the template keeps every resource when the stack is deleted.
func (s *Stack) Retained() bool {
	root, err := parse(s.Template)
	return err == nil && !slices.ContainsFunc(slices.Collect(maps.Keys(s.Resources)), func(id string) bool {
		policy := child(child(child(root, "Resources"), id), deletionPolicy)
		return policy == nil || policy.ShortTag() != "!!str" || policy.Value != retain
	})
}

// WithRetain returns the template with both policies of every resource set to Retain.
func (s *Stack) WithRetain() ([]byte, error) {
	edits := map[string]func(*yaml.Node){}
	for id := range s.Resources {
		edits[id] = func(r *yaml.Node) {
			set(r, deletionPolicy, text(retain))
			set(r, updateReplacePolicy, text(retain))
		}
	}
	return s.edit(edits)
}

// WithTemplateURLs returns the template with other locations for its nested stacks, given by logical ID.
func (s *Stack) WithTemplateURLs(locations map[string]string) ([]byte, error) {
	edits := map[string]func(*yaml.Node){}
	for id, location := range locations {
		edits[id] = func(r *yaml.Node) { set(own(r, "Properties"), "TemplateURL", text(location)) }
	}
	return s.edit(edits)
}

// IsJSON reports whether the template is JSON rather than YAML.
func (s *Stack) IsJSON() bool { return json.Valid(s.Template) }

// edit keeps the format, the order of keys and the spelling of values, so that CloudFormation sees no other change.
func (s *Stack) edit(edits map[string]func(*yaml.Node)) ([]byte, error) {
	if len(edits) == 0 && !s.IsJSON() {
		return s.Template, nil
	}
	root, err := parse(s.Template)
	if err != nil {
		return nil, fmt.Errorf("read the template of %s: %w", s.Name, err)
	}
	for id, edit := range edits {
		if child(child(root, "Resources"), id) == nil {
			return nil, fmt.Errorf("the template of %s lacks its resource %s", s.Name, id)
		}
		edit(own(child(root, "Resources"), id))
	}
	return s.encode(root)
}

// encode writes a template in the format of the stack's own.
func (s *Stack) encode(root *yaml.Node) (_ []byte, err error) {
	var out bytes.Buffer
	if s.IsJSON() {
		err = json.Indent(&out, append(appendJSON(nil, root), '\n'), "", " ")
		return out.Bytes(), err
	}
	e := yaml.NewEncoder(&out)
	e.SetIndent(2)
	err = errors.Join(e.Encode(root), e.Close())
	return out.Bytes(), err
}

func parse(template []byte) (*yaml.Node, error) {
	if json.Valid(template) { // the YAML parser refuses some JSON, such as surrogate pairs
		d := json.NewDecoder(bytes.NewReader(template))
		d.UseNumber()
		return readJSON(d), nil
	}
	var doc yaml.Node
	if err := yaml.Unmarshal(template, &doc); err != nil {
		return nil, err
	}
	if len(doc.Content) == 0 {
		return nil, errors.New("it is empty")
	}
	return doc.Content[0], nil
}

// readJSON reads the next value of a valid document.
func readJSON(d *json.Decoder) *yaml.Node {
	token := invariant.Must(d.Token())
	switch token := token.(type) {
	case string:
		return text(token)
	case json.Delim:
		n := &yaml.Node{Kind: yaml.SequenceNode}
		if token == '{' {
			n.Kind = yaml.MappingNode
		}
		for d.More() {
			n.Content = append(n.Content, readJSON(d))
		}
		invariant.Must(d.Token()) // the closing bracket
		return n
	}
	literal := invariant.Must(json.Marshal(token))
	return &yaml.Node{Kind: yaml.ScalarNode, Value: string(literal)}
}

// appendJSON is the reverse of readJSON.
func appendJSON(b []byte, n *yaml.Node) []byte {
	if n.Tag == "!!str" {
		out := bytes.NewBuffer(b)
		e := json.NewEncoder(out)
		e.SetEscapeHTML(false)
		invariant.Check(e.Encode(n.Value))
		return out.Bytes()
	}
	if n.Kind == yaml.ScalarNode {
		return append(b, n.Value...)
	}
	brackets := "[]"
	if n.Kind == yaml.MappingNode {
		brackets = "{}"
	}
	b = append(b, brackets[0])
	for i, item := range n.Content {
		switch {
		case n.Kind == yaml.MappingNode && i%2 == 1: // the content of a map alternates between keys and values
			b = append(b, ':')
		case i > 0:
			b = append(b, ',')
		}
		b = appendJSON(b, item)
	}
	return append(b, brackets[1])
}

func text(s string) *yaml.Node { return &yaml.Node{Kind: yaml.ScalarNode, Tag: "!!str", Value: s} }

// child returns the value of a key; the last one if the key is repeated, as CloudFormation does.
func child(n *yaml.Node, key string) (found *yaml.Node) {
	for i := 0; n != nil && n.Kind == yaml.MappingNode && i+1 < len(n.Content); i += 2 {
		if n.Content[i].Value == key {
			found = n.Content[i+1]
		}
	}
	return found
}

// own returns the map under a key for editing. An alias becomes a copy.
func own(n *yaml.Node, key string) *yaml.Node {
	switch m := child(n, key); {
	case m == nil:
		set(n, key, &yaml.Node{Kind: yaml.MappingNode})
	case m.Alias != nil:
		set(n, key, &yaml.Node{Kind: yaml.MappingNode, Content: slices.Clone(m.Alias.Content)})
	}
	return child(n, key)
}

// set gives a key a value, in the key's old place if it has one.
func set(n *yaml.Node, key string, v *yaml.Node) {
	if i := slices.Index(n.Content, child(n, key)); i >= 0 {
		n.Content[i] = v
		return
	}
	n.Content = append(n.Content, text(key), v)
}
