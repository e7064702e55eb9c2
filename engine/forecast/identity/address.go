package identity

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lazy"
)

// SharedAddress returns the params by which a new object would get the old object's physical ID, or "". CloudFormation's
// clean-up deletes by that ID. No schema says how an ARN is built, so the old ID must show whether a new object gets it too.
func SharedAddress(schema *resource.Schema, physical string, old, next value.Map) string {
	key := SharedKey(schema, WithOwnKey(schema, old), WithOwnKey(schema, next))
	return cmp.Or(key, sharedName(schema, physical, old, next), sharedSpelling(schema, physical, old, next))
}

// sharedName is for an ID that ends in the object's name, as a queue's URL does.
func sharedName(schema *resource.Schema, physical string, old, next value.Map) string {
	if schema.Name == nil {
		return ""
	}
	param := schema.Name.Param
	name := next.Text(param)
	if name != "" && name == old.Text(param) && strings.HasSuffix(physical, name) {
		return param
	}
	return ""
}

// sharedSpelling is for an ID that is put together from params, as an alias's is from its function and its name.
func sharedSpelling(schema *resource.Schema, physical string, old, next value.Map) string {
	makesAnother := func(param resource.Field) bool {
		isFixed := param.Mode == resource.Immutable || param.Mode == resource.KeyParam
		return isFixed && (next[param.Name].HasUnknown() || !value.Equal(old[param.Name], next[param.Name]))
	}
	if Contested(schema, old, next) != "" {
		return spelledBy(physical, old)
	}
	if slices.ContainsFunc(schema.Params, makesAnother) {
		return ""
	}
	return spelledBy(physical, next)
}

// spelledBy returns the param in which an ID ends, or "" if the service has made up a part of the ID. A part that no param has counts as
// made up if it comes last or has a digit. Others are fixed words, such as "function".
func spelledBy(physical string, params value.Map) (last string) {
	sources := map[string]string{}
	for _, param := range params.Keys() {
		for _, part := range partsOf(params.Text(param)) {
			isWholeValue := part == params.Text(param)
			if isWholeValue || sources[part] == "" {
				sources[part] = param
			}
		}
	}
	for _, part := range partsOf(physical) {
		last = sources[part]
		if last == "" && strings.ContainsFunc(part, unicode.IsDigit) {
			return ""
		}
	}
	return last
}

// arnScope matches an ARN up to its account, which is the same for the old object and the new one.
var arnScope = lazy.Regexp(`arn:([^:]*:){4}`)

func partsOf(id string) []string {
	return strings.FieldsFunc(arnScope().ReplaceAllString(id, ""), func(c rune) bool { return strings.ContainsRune(":/|", c) })
}
