package resource

import (
	"slices"
	"strings"

	"reclaim/engine/model/value"
)

// identifies reports whether a param is part of the key, or the name from which the service builds an ARN or URL.
func (s *Schema) identifies(f *Field) bool {
	if slices.Contains(s.Key, f.Name) || s.Name != nil && s.Name.Param == f.Name {
		return true
	}
	// No schema says what an ARN contains, but a name that can change is not in it.
	return f.Mode == Immutable && (f.Name == "Name" || f.Name == s.Type[strings.LastIndexByte(s.Type, ':')+1:]+"Name")
}

// Exposes reports whether the object's identifier would show a secret in a param's value (S32).
func (s *Schema) Exposes(f *Field, v value.Value) bool {
	return !f.Sensitive && v.HasSecret() && s.identifies(f) // a Sensitive param is marked whatever the template gives
}
