package main

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"go.yaml.in/yaml/v3"
)

// A property is one of a resource's top-level properties.
type property struct{ resource, name string }

func (p property) String() string { return p.resource + "." + p.name }

// reads has the properties that Cloud Control has returned, by logical ID. A trace sorts the members of each object.
type reads map[string]map[string]json.RawMessage

func (r reads) of(p property) string {
	if text, isShown := r[p.resource][p.name]; isShown {
		return string(text)
	}
	return "absent"
}

// readStack has drift read every resource, and takes the responses from the trace. It also returns them if there is drift,
// which is an error.
func (l *life) readStack(ctx context.Context) (reads, error) {
	_, driftErr := l.must(ctx, []string{"drift", l.stack, "--detailed-exitcode"})
	text, err := os.ReadFile(filepath.Join(l.dir, traceName))
	if err != nil {
		return nil, err
	}
	latest := reads{}
	for line := range strings.Lines(string(text)) {
		var c struct {
			Resource string
			Answer   struct {
				ResourceDescription struct{ Properties map[string]json.RawMessage }
			}
		}
		err := json.Unmarshal([]byte(line), &c) // A trace also has lines of other shapes.
		if properties := c.Answer.ResourceDescription.Properties; err == nil && properties != nil {
			latest[c.Resource] = properties
		}
	}
	if driftErr != nil {
		return latest, fmt.Errorf("drift: %w", driftErr)
	}
	if len(latest) == 0 {
		return nil, fmt.Errorf("%w, because its Cloud Control has returned no resource", errCannotTell)
	}
	return latest, nil
}

// editedProperties returns the properties that an edit sets on the resources that exist.
func editedProperties(edit *yaml.Node, existing reads) (edited []property) {
	for i := 0; i+1 < len(edit.Content); i += 2 { // A map's nodes are its keys and values.
		id, properties := edit.Content[i].Value, member(edit.Content[i+1], "Properties")
		if existing[id] == nil {
			continue
		}
		for j := 0; j < len(properties.Content); j += 2 {
			edited = append(edited, property{id, properties.Content[j].Value})
		}
	}
	return edited
}
