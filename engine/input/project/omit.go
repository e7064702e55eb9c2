package project

import (
	"slices"

	"reclaim/engine/input/template"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// Omits are the paths under omit: that apply to one stack. The key has the shape of ignore:.
type Omits []Ignore

// Omits returns what applies to a stack: the entries at the top of the file, and its own.
func (f File) Omits(stack string) Omits { return slices.Concat(f.omits, f.Entry(stack).omits) }

// For returns the paths to leave out of one resource's updates. construct is "" outside a CDK app.
func (all Omits) For(id, construct string, schema *resource.Schema) []value.Path {
	var paths []value.Path
	for _, omit := range all {
		if !omit.selects(id, construct, schema.Type) || slices.Contains(paths, omit.Path) {
			continue
		}
		if problem, _ := whyNotOmitted(schema, omit.Path); problem == "" {
			paths = append(paths, omit.Path)
		}
	}
	return paths
}

// Check is like Ignores.Check, and also refuses a path that no update can omit.
func (all Omits) Check(g *template.Graph) (warnings []words.Message, err error) {
	return checkEntries(all, g, "omitted", whyNotOmitted)
}

// whyNotOmitted is the pathCheck of omit:.
func whyNotOmitted(schema *resource.Schema, path value.Path) (text, hint string) {
	const remove = "Remove the entry"
	param := schema.Param(path.Top())
	switch {
	case !schema.Patched:
		return schema.Type + " is not updated through Cloud Control, so there is nothing to omit", remove
	case param == nil && isMisspelled(schema, path.Top()):
		return schema.Type + " has no property " + path.Top(), similarField(&resource.Field{Fields: schema.Params}, path.Top())
	case param == nil: // A read may have a member that is newer than the schema.
		return "", ""
	case param.Name == schema.TagParam:
		return "tags cannot be omitted, because they show which stack owns the resource", remove
	case param.Mode == resource.Immutable || param.Mode == resource.KeyParam:
		return param.Name + " cannot be changed in place, so no update can omit it", remove
	}
	return misfit(schema, path)
}

// isMisspelled reports whether a name that is none of a type's params resembles one, or is an attribute.
func isMisspelled(schema *resource.Schema, name string) bool {
	params := lists.Map(schema.Params, func(f resource.Field) string { return f.Name })
	return schema.HasOutput(name) || template.Nearest(name, params) != ""
}
