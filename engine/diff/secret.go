package diff

import (
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// maskReferences hides the secrets in a read that come from dynamic references such as {{resolve:secretsmanager:…}}.
//
// If Reclaim has deployed a reference, the reference replaces the secret in the read. The read then equals the
// template, so rotating the secret is not a change. If the template's reference was never deployed, the live value is
// only marked as sensitive, so it differs but is not displayed.
func maskReferences(schema *resource.Schema, read, desired value.Map, sent ...value.Map) value.Map {
	for name, o := range read {
		reference := value.Value{}
		for _, s := range sent {
			if !reference.IsSet() && s[name].HasReference() {
				reference = s[name]
			}
		}
		isReplaced := reference.IsSet() && replacesReference(schema.Param(name), reference, desired[name])
		if isReplaced {
			reference = desired[name]
		}
		switch {
		case reference.HasReference():
			read = read.With(name, value.Covered(o, reference))
		case isReplaced, desired[name].HasReference():
			read = read.With(name, o.AsSensitive())
		}
	}
	return read
}

// secretInside reports whether the schema calls a part of the field sensitive.
func secretInside(f *resource.Field) bool { return secretWithin(f, map[*resource.Field]bool{}) }

// secretWithin implements secretInside. seen prevents endless recursion in a type that contains itself.
func secretWithin(f *resource.Field, seen map[*resource.Field]bool) bool {
	if f.Sensitive || (f.Elem != nil && secretWithin(f.Elem, seen)) {
		return true
	}
	if len(f.Fields) == 0 || seen[&f.Fields[0]] {
		return false
	}
	seen[&f.Fields[0]] = true
	for i := range f.Fields {
		if secretWithin(&f.Fields[i], seen) {
			return true
		}
	}
	return false
}

// markParts marks the parts of v that the schema calls sensitive, or all of v if its shape is unexpected.
func markParts(f *resource.Field, v value.Value) value.Value {
	switch {
	case f.Sensitive || v.IsNil():
		return v.AsSensitive()
	case !secretInside(f):
		return v
	case f.Type == resource.TList && v.Kind() == value.List:
		items := make([]value.Value, len(v.Items()))
		for i, e := range v.Items() {
			items[i] = markParts(elem(f), e)
		}
		return value.ListOf(items...)
	case (f.Type == resource.TObject || f.Type == resource.TMap) && v.Kind() == value.Object:
		members := make(value.Map, len(v.Fields()))
		for k, e := range v.Fields() {
			members[k] = markParts(member(f, k), e)
		}
		return value.OfMap(members)
	}
	return v.AsSensitive()
}
