package template

import (
	"slices"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// loosen applies CloudFormation's coercions to a Loose field: a value for a list of one, JSON text for an object, and true in any case.
// Any list of strings accepts one string.
func loosen(f *resource.Field, r result) result {
	oneText := f.Type == resource.TList && f.Elem != nil && f.Elem.Type == resource.TString && r.v.Kind() == value.String
	if !f.Loose && !oneText {
		return r
	}
	secret := r.v.Sensitive()
	switch {
	case f.Type == resource.TList && r.v.Kind() != value.List && r.v.IsSet() && !r.isOtherThan(f.Elem):
		return result{v: emptyList, at: r.at, key: r.key, items: []result{r}}
	case (f.Type == resource.TObject || f.Type == resource.TMap) && r.v.Kind() == value.String:
		if parsed, err := value.ParseJSON([]byte(r.v.Reveal())); err == nil && parsed.Kind() == value.Object {
			r.v = parsed
		}
	case f.Type == resource.TBool && r.v.Kind() == value.String:
		r.v = value.Of(strings.ToLower(r.v.Reveal()))
	}
	if secret {
		r.v = r.v.AsSensitive()
	}
	return r
}

// misspelled returns the allowed value that differs only in case, or "". Other unknown values pass, because services keep adding them.
func misspelled(allowed []string, text string) string {
	i := slices.IndexFunc(allowed, func(a string) bool { return strings.EqualFold(a, text) })
	if i < 0 || slices.Contains(allowed, text) {
		return ""
	}
	return allowed[i]
}

// isOtherThan reports whether r is a map with members, none of which the field has. f may be nil.
func (r result) isOtherThan(f *resource.Field) bool {
	if f == nil || len(f.Fields) == 0 || r.v.Kind() != value.Object {
		return false
	}
	parts := r.parts()
	return len(parts) > 0 && !slices.ContainsFunc(parts, func(m result) bool { return f.Lookup(m.key) != nil })
}
