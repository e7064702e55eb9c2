//go:build long

package edits

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
)

// A template lists resources in the order in which they were added.
type template []resource

type resource struct {
	id       string
	number   int // stays when the logical ID changes
	kind     *kind
	settings map[string]string // by property; references are logical IDs in angle brackets
	policies string            // such as "DeletionPolicy: Retain"; they never change
	exported bool
	secret   string // the property whose texts come from NoEcho parameters, if any

	// These are for a publication; see published.
	keepsID   bool     // each release replaces it under one logical ID
	dependsOn []string // the resources that it copies
}

// Values of resource.policies.
const (
	retainOnDelete = "DeletionPolicy: Retain"
	retainAlways   = retainOnDelete + "\nUpdateReplacePolicy: Retain"
)

var reference = regexp.MustCompile(`<(\w+)>`)

func references(value string) []string {
	var ids []string
	for _, match := range reference.FindAllStringSubmatch(value, -1) {
		ids = append(ids, match[1])
	}
	return ids
}

// uses lists the logical IDs that a resource refers to in properties with any of the traits, or in all if t is 0.
func (r resource) uses(t traits) []string {
	var ids []string
	for _, p := range r.kind.properties {
		if t == 0 || p.is(t) {
			ids = append(ids, references(r.settings[p.name])...)
		}
	}
	return ids
}

// sets reports whether a resource sets a property with any of the traits.
func (r resource) sets(t traits) bool {
	return slices.ContainsFunc(r.kind.properties, func(p property) bool { return p.is(t) && r.settings[p.name] != "" })
}

// takesPlaceOf reports whether a resource has the very same unique value as another one, as two attachments to one VPC do.
func (r resource) takesPlaceOf(other resource) bool {
	return r.kind.typ == other.kind.typ && slices.ContainsFunc(r.kind.properties, func(p property) bool {
		value := r.settings[p.name]
		return p.is(unique) && value != "" && value == other.settings[p.name]
	})
}

// sharesUniqueValue reports whether two versions of a resource may not exist side by side. Any two references may name one object.
func (r resource) sharesUniqueValue(other resource) bool {
	return slices.ContainsFunc(r.kind.properties, func(p property) bool {
		value := r.settings[p.name]
		return p.is(unique) && value != "" && (value == other.settings[p.name] || reference.MatchString(value))
	})
}

func (t template) clone() template {
	out := slices.Clone(t)
	for i := range out {
		out[i].settings = maps.Clone(out[i].settings)
	}
	return out
}

// find returns the resource with a logical ID, or nil.
func (t template) find(id string) *resource {
	for i := range t {
		if t[i].id == id {
			return &t[i]
		}
	}
	return nil
}

// numbered returns the resource with a number, or nil.
func (t template) numbered(number int) *resource {
	for i := range t {
		if t[i].number == number {
			return &t[i]
		}
	}
	return nil
}

func (t template) ofKind(k *kind) template {
	return slices.DeleteFunc(slices.Clone(t), func(r resource) bool { return r.kind != k })
}

// valid reports whether there are resources, and every reference names one.
func (t template) valid() bool {
	for _, r := range t {
		if slices.ContainsFunc(r.uses(0), func(id string) bool { return t.find(id) == nil }) {
			return false
		}
	}
	return len(t) > 0
}

// without removes a resource, the optional properties that refer to it, and the resources that cannot do without it.
func (t template) without(id string) template {
	out := slices.DeleteFunc(t.clone(), func(r resource) bool { return r.id == id })
	var needing []string
	for _, r := range out {
		if slices.Contains(r.uses(required), id) {
			needing = append(needing, r.id)
		}
		maps.DeleteFunc(r.settings, func(_, value string) bool { return slices.Contains(references(value), id) })
	}
	for _, dependent := range needing {
		out = out.without(dependent)
	}
	return out
}

// renamed changes a logical ID, and the references to it.
func (t template) renamed(from, to string) template {
	out := t.clone()
	for i, r := range out {
		if r.id == from {
			out[i].id = to
		}
		for name, value := range r.settings {
			r.settings[name] = strings.ReplaceAll(value, "<"+from+">", "<"+to+">")
		}
	}
	return out
}

// String returns the template as YAML.
func (t template) String() string {
	var resources, outputs strings.Builder
	parameters := secrets{}
	for _, r := range t {
		fmt.Fprintf(&resources, "  %s:\n    Type: %s\n", r.id, r.kind.typ)
		resources.WriteString(indent(r.policies, "    "))
		if len(r.dependsOn) > 0 {
			fmt.Fprintf(&resources, "    DependsOn: [%s]\n", strings.Join(r.dependsOn, ", "))
		}
		if len(r.settings) > 0 {
			resources.WriteString("    Properties:\n")
		}
		for _, p := range r.kind.properties {
			value, ok := r.settings[p.name]
			if !ok {
				continue
			}
			setting := p.setting(reference.ReplaceAllString(value, "$1"))
			if p.name == r.secret {
				setting = parameters.hide(setting)
			}
			resources.WriteString(indent(setting, "      "))
		}
		if r.exported {
			fmt.Fprintf(&outputs, "  Out%d: {Value: !Ref %s, Export: {Name: export-%[1]d}}\n", r.number, r.id)
		}
	}
	text := parameters.String() + "Resources:\n" + resources.String()
	if outputs.Len() == 0 {
		return text
	}
	return text + "Outputs:\n" + outputs.String()
}

// indent puts a prefix before each line, and ends the last one.
func indent(text, prefix string) string {
	var out strings.Builder
	for line := range strings.Lines(text) {
		out.WriteString(prefix + strings.TrimSuffix(line, "\n") + "\n")
	}
	return out.String()
}
