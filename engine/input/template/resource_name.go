package template

import (
	"cmp"
	"slices"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// This file finds the property that names a resource. For example, a table has "TableName: orders", so !Ref Orders is
// known to give "orders" before the table exists (statedName). A nested stack needs that if it uses the value in a
// condition or an export's name; see nested_values.go.

// isOwnName reports whether a property or attribute is called like the name of the resource itself.
// For a security group, Name and GroupName are such names, but VpcName is not.
func isOwnName(s *resource.Schema, name string) bool {
	if s.Name != nil && s.Name.Param == name {
		return true
	}
	kind, isName := strings.CutSuffix(name, "Name")
	return isName && strings.HasSuffix(s.Type, kind)
}

// isNameProperty reports whether a property gives a resource the name that the resource keeps for life.
func isNameProperty(s *resource.Schema, f *resource.Field) bool {
	isFixed := f.Mode == resource.Immutable || f.Mode == resource.KeyParam
	return isFixed && isOwnName(s, f.Name)
}

// propertyReturnedBy returns the naming property whose value an attribute returns, or "". attr is "" for Ref.
func propertyReturnedBy(s *resource.Schema, attr string) string {
	if resource.IsCustom(s.Type) || (attr == "" && s.RefOf != nil) {
		return ""
	}
	attr = cmp.Or(attr, s.Ref)
	if s.Param(attr) != nil && slices.Contains(s.Key, attr) && !s.Local {
		return attr
	}
	for i := range s.Params {
		if f := &s.Params[i]; isOwnName(s, attr) && isNameProperty(s, f) {
			return f.Name
		}
	}
	return ""
}

// statedName evaluates a Ref or GetAtt that returns a name which the template states, such as a table's TableName.
// The name may still wait for a lookup or a missing parameter, but never for a resource.
func (e *evaluation) statedName(reference *node) (name value.Value, isStated bool) {
	d := e.byID[reference.text]
	schema := e.schemas[d.typ]
	isCycle := slices.Contains(e.naming, d) // The graph reports the cycle.
	if schema == nil || d.badProps || isCycle {
		return value.Value{}, false
	}
	property := d.props.get(propertyReturnedBy(schema, reference.attr))
	if property == nil {
		return value.Value{}, false
	}
	inner := e.in(e.bound)
	inner.problems = new(Problems) // The resource reports its own problems.
	inner.naming = append(slices.Clone(e.naming), d)
	name = inner.resolved(inner.eval(property)).v
	if name.Kind() == value.Unknown {
		return name, e.awaited(name) == ""
	}
	text, isPlain := plainText(name)
	isGenerated := text == "" || text == noValue
	isRespelled := schema.Name != nil && schema.Name.Lower && text != strings.ToLower(text)
	return value.Of(text), isPlain && !isGenerated && !isRespelled
}
