package template

import (
	"slices"
	"strings"

	"reclaim/engine/resource"
	"reclaim/engine/value"
)

// loosen brings what CloudFormation accepts into the shape of a Loose field: one value for a list of one, an object as JSON text, and
// true in any case. Every list of texts takes one text.
func loosen(f *resource.Field, r result) result {
	oneText := f.Type == resource.TList && f.Elem != nil && f.Elem.Type == resource.TString && r.v.Kind() == value.String
	if !f.Loose && !oneText {
		return r
	}
	secret := r.v.Sensitive()
	switch {
	case f.Type == resource.TList && r.v.Kind() != value.List && r.v.IsSet():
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

// misspelled returns the allowed value that text has in another case; "" where there is none. Services get new values more often than
// this program does, so that one which is not known is for the service to judge.
func misspelled(allowed []string, text string) string {
	i := slices.IndexFunc(allowed, func(a string) bool { return strings.EqualFold(a, text) })
	if i < 0 || slices.Contains(allowed, text) {
		return ""
	}
	return allowed[i]
}
