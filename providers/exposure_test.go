package providers

import (
	"slices"
	"strings"
	"testing"

	"reclaim/engine/model/resource"
	"reclaim/providers/aws/exposed"
)

// hasPath reports whether a dotted path leads to a field, or into a free document.
func hasPath(fields []resource.Field, path string) bool {
	name, rest, nested := strings.Cut(path, ".")
	i := slices.IndexFunc(fields, func(f resource.Field) bool { return f.Name == name })
	if i < 0 || !nested {
		return i >= 0
	}
	return len(fields[i].Nested()) == 0 || hasPath(fields[i].Nested(), rest)
}

func TestTheRulesForAccessReadPropertiesThatExist(t *testing.T) {
	for _, typ := range exposed.Types() {
		s, ok := Lookup(typ)
		if !ok {
			if Refused(typ) == "" {
				t.Errorf("%s is no type", typ)
			}
			continue
		}
		if len(s.Exposure) == 0 {
			t.Errorf("%s has no rules in its schema", typ)
		}
		for _, rule := range s.Exposure {
			for _, path := range rule.Paths() {
				name, _, _ := strings.Cut(path, ".")
				if _, refused := s.Unsupported[name]; !refused && !hasPath(s.Params, path) {
					t.Errorf("%s has no property %s", typ, path)
				}
			}
		}
	}
}
