package project

import (
	"maps"

	"go.yaml.in/yaml/v3"

	"reclaim/engine/input/params"
)

// Tags returns the tags that the file gives a stack, also one that it does not list. The stack's own win over those of every stack.
func (f File) Tags(stack string) map[string]string {
	tags := map[string]string{}
	maps.Copy(tags, f.tags)
	maps.Copy(tags, f.Entry(stack).tags)
	return tags
}

// SharedTags returns the top-level tags, which apply to every stack.
func (f File) SharedTags() map[string]string { return maps.Clone(f.tags) }

func (r *reader) tags(n *yaml.Node, where string) map[string]string {
	tags := map[string]string{}
	if n.Tag == "!!null" { // Commenting out the last tag leaves the key without a value.
		return tags
	}
	r.members(n, where, nil, func(name string, key, v *yaml.Node) {
		tags[name] = r.text(v, where+"."+name)
		if err := params.CheckTags(map[string]string{name: tags[name]}); err != nil {
			r.fail(key, where, "", "%v", err)
		}
	})
	return tags
}
