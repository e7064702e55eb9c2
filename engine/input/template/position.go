package template

import (
	"cmp"
	"slices"
	"strconv"

	"reclaim/engine/model/value"
)

// Position returns where the template sets a property, as nearly as it can tell. For the empty path, that is the resource's logical ID.
func (r *Resource) Position(path value.Path) (file string, line int) {
	at, n := r.declared.node, r.declared.props
	for _, step := range path.Steps() {
		n = n.step(step)
		if n == nil {
			break
		}
		at = n
	}
	return cmp.Or(includedFrom(r.bound.from, at), r.bound.path), int(cmp.Or(at.keyLine, at.line))
}

// step returns a member or an item that is written out, or nil.
func (n *node) step(s value.Step) *node {
	if n == nil || n.op != opList {
		return n.get(s.Name)
	}
	i := slices.IndexFunc(n.items, func(item *node) bool { return item.is(s.Name) || item.get(s.Field).is(s.Name) })
	if index, err := strconv.Atoi(s.Name); err == nil && s.Field == "" {
		i = index
	}
	if i < 0 || i >= len(n.items) {
		return nil
	}
	return n.items[i]
}
