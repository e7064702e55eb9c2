package value

import (
	"slices"
	"strconv"
	"strings"
)

// At returns the value at a path within v, or Absent if there is none.
// If the path leads into a value that is unknown or sealed as a whole, At returns that value, because its parts cannot be known.
func (v Value) At(path Path) Value {
	for _, step := range path.Steps() {
		switch v.kind {
		case Unknown, Hash:
			return v
		case List:
			i := step.indexIn(v.Items())
			if i < 0 {
				return Value{}
			}
			v = v.Items()[i]
		default:
			v = v.Get(step.Name)
		}
	}
	return v
}

// AllAt returns the values that a path leads to. Where the path names no item of a list, it leads through every item.
// Names match in any case, and a value that cannot be looked into, such as JSON text, stands for its members.
func (v Value) AllAt(path Path) []Value { return v.allAt(path.Steps()) }

func (v Value) allAt(steps []Step) (found []Value) {
	isContainer := v.kind == List || v.kind == Object
	switch {
	case v.IsNil():
		return nil
	case len(steps) == 0 || !isContainer:
		return []Value{v}
	}
	for i, item := range v.Items() {
		if !steps[0].Bracketed {
			found = append(found, item.allAt(steps)...)
		} else if i == steps[0].indexIn(v.Items()) {
			found = item.allAt(steps[1:])
		}
	}
	for _, name := range v.Fields().Keys() {
		if strings.EqualFold(name, steps[0].Name) {
			found = append(found, v.Get(name).allAt(steps[1:])...)
		}
	}
	return found
}

// WithAt returns a copy of v that has another value at a path. A nil value removes the member or item.
// Missing objects on the way are created, but missing list items are not.
func (v Value) WithAt(path Path, other Value) Value { return v.withAt(path.Steps(), other) }

func (v Value) withAt(steps []Step, other Value) Value {
	if len(steps) == 0 {
		return other
	}
	step := steps[0]
	if v.kind == List {
		return v.withItemAt(step.indexIn(v.Items()), steps[1:], other)
	}
	if other.IsNil() && v.Get(step.Name).IsNil() {
		return v
	}
	member := v.Get(step.Name).withAt(steps[1:], other)
	if member.IsNil() {
		return OfMap(v.Fields().Without(step.Name))
	}
	return OfMap(v.Fields().With(step.Name, member))
}

func (v Value) withItemAt(i int, steps []Step, other Value) Value {
	if i < 0 {
		return v
	}
	items := slices.Clone(v.Items())
	items[i] = items[i].withAt(steps, other)
	if items[i].IsNil() {
		items = slices.Delete(items, i, i+1)
	}
	return ListOf(items...)
}

// indexIn returns the index of the item that the step names, or -1.
func (s Step) indexIn(items []Value) int {
	if s.Field != "" {
		return slices.IndexFunc(items, func(item Value) bool { return item.Get(s.Field).Reveal() == s.Name })
	}
	i, err := strconv.Atoi(s.Name)
	if err != nil || i < 0 || i >= len(items) {
		return -1
	}
	return i
}
