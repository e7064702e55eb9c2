package inspect

import (
	"slices"

	"reclaim/engine/diff"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
)

// Unsettled returns a drifted list without the items that somebody has added or removed, and that these params add or remove too.
// Any other field is returned as it is.
func (r *Resource) Unsettled(params value.Map, drifted Field) Field {
	isList := drifted.Before.Kind() == value.List && drifted.Now.Kind() == value.List
	if !isList || r.sides.hides(drifted.Path.Top()) {
		return drifted
	}
	list, next := r.sides.memberAt(params, drifted.Path)
	if list == nil || next.HasUnknown() || next.HasSensitive() {
		return drifted
	}
	same := func(declared, other value.Value) bool {
		return diff.Equal(list, value.ListOf(declared), value.ListOf(other), r.sides.sealer)
	}
	declares := func(declared, item value.Value) bool {
		return slices.ContainsFunc(declared.Items(), func(d value.Value) bool { return same(d, item) })
	}
	isAdded := func(read value.Value) bool { return !declares(drifted.Before, read) }
	now := lists.Filter(drifted.Now.Items(), func(read value.Value) bool { return !isAdded(read) || !declares(next, read) })
	before := lists.Filter(drifted.Before.Items(), func(item value.Value) bool {
		return declares(next, item) || slices.ContainsFunc(now, func(read value.Value) bool { return same(item, read) })
	})
	// An item that seems removed may only have been edited into one that seems added.
	mayBeEdited := len(before) < len(drifted.Before.Items()) && slices.ContainsFunc(now, isAdded)
	rest := drifted
	rest.Before = value.ListOf(before...)
	rest.Now = value.ListOf(now...)
	showsNothing := diff.Equal(list, rest.Before, rest.Now, r.sides.sealer)
	if mayBeEdited || showsNothing {
		return drifted
	}
	return rest
}

// memberAt returns the schema and the value of a place. The schema is nil inside a list or a document.
func (c sides) memberAt(params value.Map, path value.Path) (*resource.Field, value.Value) {
	field := c.schema.Param(path.Top())
	v := params[path.Top()]
	for _, step := range path.Steps()[1:] {
		if field == nil || step.Bracketed || v.Kind() == value.Unknown {
			return nil, value.Value{}
		}
		field = field.Lookup(step.Name)
		v = v.Get(step.Name)
	}
	return field, v
}
