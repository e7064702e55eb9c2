package native

import (
	"slices"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// ListChange compares a list whose items are written one by one. It returns the items to put, and the IDs to remove: only ones that
// are recorded as ours (S26).
func ListChange(
	c resource.Change, param string, id func(value.Value) value.Value, same func(a, b value.Value) bool,
) (put []value.Value, remove []string) {
	there, wanted := map[string]value.Value{}, map[string]bool{}
	for _, e := range c.Observed.Params[param].Items() {
		there[id(e).Reveal()] = e
	}
	for _, e := range c.Desired[param].Items() {
		name := id(e).Reveal()
		if !wanted[name] && !(there[name].IsSet() && same(e, there[name])) {
			put = append(put, e)
		}
		wanted[name] = true
	}
	for _, e := range c.Recorded[param].Items() {
		name, ok := id(e).Str()
		if ok && !wanted[name] && !slices.Contains(remove, name) && (there[name].IsSet() || !c.Observed.Params[param].IsSet()) {
			remove = append(remove, name)
		}
	}
	return put, remove
}
