package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"

	"go.yaml.in/yaml/v3"
)

// editsSuffix, after a template's name, is the file with the template's own edits. Each YAML document in it is one deploy, and has
// the parts of Resources that change.
const editsSuffix = ".edits"

// deployEdits deploys the template's own edits one at a time, and checks that nothing is left to do after each.
func (l *life) deployEdits(ctx context.Context) error {
	text, err := os.ReadFile(l.file + editsSuffix)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	documents := yaml.NewDecoder(bytes.NewReader(text))
	for n := 1; ; n++ {
		var edit yaml.Node
		err := documents.Decode(&edit)
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return fmt.Errorf("read %s: %w", l.file+editsSuffix, err)
		}
		l.begin(fmt.Sprintf("edit %d", n))
		if err := l.deployEdit(ctx, edit.Content[0]); err != nil {
			return err
		}
	}
}

func (l *life) deployEdit(ctx context.Context, edit *yaml.Node) error {
	if err := l.rewriteResources(ctx, func(resources *yaml.Node) { merge(resources, edit) }); err != nil {
		return err
	}
	l.updated += len(edit.Content) / 2 // A map's nodes are its keys and values.
	return l.unchanged(ctx)
}

// merge copies the members of one map into another. It merges maps that both have, and replaces any other value.
func merge(into, from *yaml.Node) {
	for i := 0; i+1 < len(from.Content); i += 2 {
		key, edited := from.Content[i], from.Content[i+1]
		switch existing := member(into, key.Value); {
		case existing == nil:
			into.Content = append(into.Content, key, edited)
		case existing.Kind == yaml.MappingNode && edited.Kind == yaml.MappingNode:
			merge(existing, edited)
		default:
			*existing = *edited
		}
	}
}
