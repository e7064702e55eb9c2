package cfn

import (
	"bytes"
	"encoding/json"
	"fmt"
	"slices"

	"go.yaml.in/yaml/v3"
)

// A Cut says what a stage of an export keeps of a template.
type Cut struct {
	Resources []string // each gets both policies set to Retain
	Outputs   bool
}

// Of returns that part of a template in JSON. A DependsOn loses the resources that are cut off.
func (c Cut) Of(template []byte) ([]byte, error) {
	root, err := parse(template)
	if err != nil {
		return nil, fmt.Errorf("read the template: %w", err)
	}
	if !c.Outputs {
		keep(root, func(section string) bool { return section != "Outputs" })
	}
	isKept := func(id string) bool { return slices.Contains(c.Resources, id) }
	resources := own(root, "Resources")
	keep(resources, isKept)
	for _, id := range c.Resources {
		r := own(resources, id)
		set(r, deletionPolicy, text(retain))
		set(r, updateReplacePolicy, text(retain))
		keepDependencies(r, isKept)
	}
	var out bytes.Buffer
	err = json.Compact(&out, appendJSON(nil, root))
	return out.Bytes(), err
}

func keepDependencies(r *yaml.Node, isKept func(id string) bool) {
	awaited := child(r, "DependsOn")
	if awaited == nil {
		return
	}
	awaited.Content = slices.DeleteFunc(awaited.Content, func(n *yaml.Node) bool { return !isKept(n.Value) })
	if len(awaited.Content) == 0 && !isKept(awaited.Value) {
		keep(r, func(key string) bool { return key != "DependsOn" })
	}
}

// keep removes the other members of a map.
func keep(n *yaml.Node, isKept func(key string) bool) {
	var kept []*yaml.Node
	for member := range slices.Chunk(n.Content, 2) {
		if isKept(member[0].Value) {
			kept = append(kept, member...)
		}
	}
	n.Content = kept
}

// textOf returns the text of a scalar, and "" for nil.
func textOf(n *yaml.Node) string {
	if n == nil {
		return ""
	}
	return n.Value
}
