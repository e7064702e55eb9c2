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
	edits, err := l.readEdits()
	if err != nil {
		return err
	}
	for i, edit := range edits {
		l.begin(fmt.Sprintf("edit %d", i+1))
		if err := l.deployEdit(ctx, edit); err != nil {
			return err
		}
	}
	return nil
}

func (l *life) readEdits() (edits []*yaml.Node, _ error) {
	text, err := os.ReadFile(l.file + editsSuffix)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	documents := yaml.NewDecoder(bytes.NewReader(text))
	for {
		var edit yaml.Node
		err := documents.Decode(&edit)
		if errors.Is(err, io.EOF) {
			return edits, nil
		}
		if err != nil {
			return nil, fmt.Errorf("read %s: %w", l.file+editsSuffix, err)
		}
		edits = append(edits, edit.Content[0])
	}
}

func (l *life) deployEdit(ctx context.Context, edit *yaml.Node) error {
	if err := l.applyEdit(ctx, edit); err != nil {
		return err
	}
	return l.unchanged(ctx)
}

// applyEdit returns as soon as the deploy of an edit has ended.
func (l *life) applyEdit(ctx context.Context, edit *yaml.Node) error {
	if err := l.rewriteResources(ctx, func(resources *yaml.Node) { merge(resources, edit) }); err != nil {
		return err
	}
	l.updated += len(edit.Content) / 2 // A map's nodes are its keys and values.
	return nil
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
