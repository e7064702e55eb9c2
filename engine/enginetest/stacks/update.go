package main

import (
	"context"
	"encoding/json"
	"errors"
	"os"
	"path/filepath"

	"go.yaml.in/yaml/v3"

	"reclaim/engine/model/resource"
	"reclaim/providers"
)

// update deploys the one edit that fits any template: a further tag on each resource that takes one in place.
func (l *life) update(ctx context.Context) error {
	return l.rewriteResources(ctx, func(resources *yaml.Node) {
		for _, r := range resources.Content {
			if added := addTag(r); added {
				l.updated++
			}
		}
	})
}

// rewriteResources edits the Resources section in the life's copy of the template, and deploys the result.
func (l *life) rewriteResources(ctx context.Context, edit func(resources *yaml.Node)) error {
	path := filepath.Join(l.dir, l.template)
	text, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	var document yaml.Node // JSON is YAML too
	if err := yaml.Unmarshal(text, &document); err != nil {
		return err
	}
	root := document.Content[0]
	if member(root, "Transform") != nil { // its recorded expansion would no longer fit
		return nil
	}
	edit(member(root, "Resources"))
	text, err = encode(root, filepath.Ext(path))
	if err != nil {
		return err
	}
	if err := os.WriteFile(path, text, 0o644); err != nil {
		return err
	}
	return l.deploy(ctx)
}

func encode(root *yaml.Node, extension string) ([]byte, error) {
	if extension != ".json" {
		return yaml.Marshal(root)
	}
	var plain any
	decodeErr := root.Decode(&plain)
	text, err := json.MarshalIndent(plain, "", " ")
	return text, errors.Join(decodeErr, err)
}

// member returns the value of a key in a map, or nil.
func member(n *yaml.Node, key string) *yaml.Node {
	if n == nil || n.Kind != yaml.MappingNode {
		return nil
	}
	for i := 0; i+1 < len(n.Content); i += 2 {
		if n.Content[i].Value == key {
			return n.Content[i+1]
		}
	}
	return nil
}

// addTag tags a resource that has properties, but no tags yet.
func addTag(r *yaml.Node) bool {
	typ := member(r, "Type")
	properties := member(r, "Properties")
	if typ == nil || properties == nil || properties.Kind != yaml.MappingNode {
		return false
	}
	schema, ok := providers.Lookup(typ.Value)
	if !ok || !schema.HasTags() || member(properties, schema.TagParam) != nil {
		return false
	}
	if field := schema.Param(schema.TagParam); field == nil || field.Mode != resource.Mutable {
		return false
	}
	var tags any = map[string]string{"release": "second"}
	if schema.Tags == resource.TagList {
		tags = []map[string]string{{"Key": "release", "Value": "second"}}
	}
	var added yaml.Node
	if err := added.Encode(map[string]any{schema.TagParam: tags}); err != nil {
		return false
	}
	properties.Content = append(properties.Content, added.Content...)
	return true
}
