package forecast

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lazy"
)

// The clean-up deletes by physical ID. No schema says how an ARN is made, so the old ID must show whether a new object gets it again.

// sharedAddress returns the params by which a new object would get the physical ID of the row's, or "".
func (r *row) sharedAddress(old, next value.Map) string {
	key := sharedKey(r.schema, withOwnKey(r.schema, old), withOwnKey(r.schema, next))
	return cmp.Or(key, r.sharedName(old, next), r.sharedSpelling(old, next))
}

// sharedName is for an ID that ends in the object's name, as a queue's URL does.
func (r *row) sharedName(old, next value.Map) string {
	if r.schema.Name == nil {
		return ""
	}
	param := r.schema.Name.Param
	name := next.Text(param)
	if name != "" && name == old.Text(param) && strings.HasSuffix(r.Physical, name) {
		return param
	}
	return ""
}

// sharedSpelling is for an ID that is put together from params, as an alias's is from its function and its name.
func (r *row) sharedSpelling(old, next value.Map) string {
	makesAnother := func(param resource.Field) bool {
		isFixed := param.Mode == resource.Immutable || param.Mode == resource.KeyParam
		return isFixed && (next[param.Name].HasUnknown() || !value.Equal(old[param.Name], next[param.Name]))
	}
	if contested(r.schema, old, next) != "" {
		return spelledBy(r.Physical, old)
	}
	if slices.ContainsFunc(r.schema.Params, makesAnother) {
		return ""
	}
	return spelledBy(r.Physical, next)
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
