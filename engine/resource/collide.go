package resource

import (
	"slices"
	"strings"

	"reclaim/engine/value"
)

// Sharing is a Schema.Collides: one of these params names the same thing for both objects. A value that is not known yet names a new one.
func Sharing(params ...string) func(have, want value.Map) bool {
	return func(have, want value.Map) bool {
		return slices.ContainsFunc(params, func(param string) bool {
			old := namesIn(have[param])
			return slices.ContainsFunc(namesIn(want[param]), func(name string) bool { return slices.Contains(old, name) })
		})
	}
}

func namesIn(v value.Value) (names []string) {
	for _, e := range append([]value.Value{v}, v.Items()...) {
		text, _ := e.Str()
		names = append(names, strings.Fields(strings.ToLower(text))...)
	}
	return names
}
