package models

import (
	"slices"
	"strings"

	"reclaim/providers/aws/registry"
)

// Global reports whether a type's objects belong to no region.
func Global(typeName string) bool {
	service := strings.Split(typeName, "::")[1]
	return slices.Contains([]string{"IAM", "CloudFront", "Route53", "Organizations", "GlobalAccelerator", "CE", "Budgets", "Chatbot"}, service)
}

// Identifier is an object's primary identifier, its parts joined as Cloud Control does.
func Identifier(t *registry.Type, model map[string]any) string {
	var parts []string
	for _, path := range t.Identifier {
		part := Text(model, path)
		if part == "" && path == "BasePath" {
			part = "(none)"
		}
		parts = append(parts, part)
	}
	return strings.Join(parts, "|")
}

// Shown returns a model as a read does: no write-only values, sets reordered, and the service's empty placeholders.
func Shown(t *registry.Type, model map[string]any) map[string]any {
	out := Copy(model)
	for _, path := range t.WriteOnly {
		remove(out, path)
	}
	for _, blank := range Of(t.Name).Blanks {
		if out[blank.Name] == nil {
			out[blank.Name] = literal(nil, blank.Value)
		}
	}
	reorder(&t.Root, out, 0)
	for _, path := range Of(t.Name).Ordered {
		if list := Get(Copy(model), path); list != nil {
			Put(out, path, list)
		}
	}
	return out
}

// reorder sorts the lists of which the registry says that their order does not count.
func reorder(p *registry.Property, value any, depth int) {
	if p == nil || depth > 12 {
		return
	}
	switch v := value.(type) {
	case map[string]any:
		for key, e := range v {
			if f := p.Fields[key]; f != nil {
				reorder(f, e, depth+1)
			} else {
				reorder(p.Elem, e, depth+1)
			}
		}
	case []any:
		for _, e := range v {
			reorder(p.Elem, e, depth+1)
		}
		if p.Unordered {
			slices.SortStableFunc(v, func(a, b any) int { return strings.Compare(encode(a), encode(b)) })
		}
	}
}

// Changed returns the registry pointers of the given properties that differ between two models.
func Changed(paths []string, before, after map[string]any) []string {
	var out []string
	for _, path := range paths {
		if at(before, path) != at(after, path) {
			out = append(out, "/properties/"+path)
		}
	}
	return out
}

// Clash reports whether two objects of a type have in common what must be unique. What has no value is in common with nothing.
func Clash(t *registry.Type, a, b map[string]any) bool {
	return slices.ContainsFunc(Of(t.Name).Unique, func(paths []string) bool {
		differs := slices.ContainsFunc(paths, func(path string) bool { return Text(a, path) != Text(b, path) })
		return !differs && Text(a, paths[0]) != ""
	})
}

// RefusedUpdate says why a handler refuses a patched model that the schema allows, or "" if it takes it.
// The cause is usually a value that came from its own read.
func RefusedUpdate(t *registry.Type, read, model map[string]any) string {
	h := Of(t.Name)
	for _, blank := range h.Blanks {
		if v := model[blank.Name]; v != nil && encode(v) == encode(literal(nil, blank.Value)) {
			return blank.Name + " must have a value that is not empty"
		}
	}
	for _, rivals := range h.Rivals {
		given := slices.DeleteFunc(slices.Clone(rivals), func(path string) bool {
			v := Get(model, path)
			return v == nil || v == false
		})
		if len(given) > 1 {
			return strings.Join(given, " and ") + " cannot be given together"
		}
	}
	for _, path := range h.Rises {
		if IsDowngrade(Text(read, path), Text(model, path)) {
			return path + " cannot be lowered from " + Text(read, path) + " to " + Text(model, path)
		}
	}
	for _, rejection := range h.Rejects {
		if rejection.applies(read, model) {
			return rejection.Path + " is not valid with the other values of this update"
		}
	}
	return ""
}

// StripSettings reduces a model to what a handler leaves if it fails halfway: name and tags, without later settings.
func StripSettings(t *registry.Type, model map[string]any) {
	for _, name := range Keys(model) {
		needed := slices.Contains(t.Root.Required, name) || slices.Contains(t.Identifier, name)
		isNameOrTags := name == t.Tags.Property || strings.HasSuffix(name, "Name")
		if !needed && !isNameOrTags {
			delete(model, name)
		}
	}
}

// Keep restores what an update cannot change: read-only and create-only properties, which a read may hide or add to,
// and the removed ones that the service silently keeps.
func Keep(t *registry.Type, before, after map[string]any) {
	for _, name := range slices.Concat(t.ReadOnly, t.CreateOnly) {
		if v, ok := before[name]; ok {
			after[name] = v
		}
	}
	// A handler acts on a password, or on the source of a restore, only if the patch has it.
	unsent := slices.DeleteFunc(slices.Clone(t.WriteOnly), func(path string) bool {
		isPassword := strings.HasSuffix(path, "Password") && !strings.Contains(path, "/")
		return !isPassword && !slices.Contains(t.MaybeCreateOnly, path)
	})
	for _, path := range slices.Concat(keptRemovals(t, before, after), unsent) {
		if v := Get(before, path); v != nil && Get(after, path) == nil {
			Put(after, path, v)
		}
	}
	keepOmittedMembers(t, before, after)
}
