package diff

import (
	"slices"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

func (c comparer) sameList(f *resource.Field, a, b []value.Value) (answer, Caveat) {
	el := elem(f)
	eq := func(x, y value.Value) (answer, Caveat) { return c.same(el, x, y) }
	switch {
	case f.ItemKey != "":
		return sameInAnyOrder(a, b, func(x, y value.Value) (answer, Caveat) {
			if x.Get(f.ItemKey).Reveal() != y.Get(f.ItemKey).Reveal() && !hashed(x, y) {
				return no, noCaveat
			}
			return eq(x, y)
		})
	case f.ReadInAnyOrder():
		return c.sameSet(a, b, eq)
	}
	return sameInOrder(a, b, eq)
}

func sameInOrder(a, b []value.Value, eq itemsEqual) (answer, Caveat) {
	all := answerOf(len(a) == len(b))
	why := noCaveat
	for i := 0; i < len(a) && all != no; i++ {
		all, why = weaker(all, why)(eq(a[i], b[i]))
	}
	return all, why
}

// sameSet compares two lists, ignoring order and duplicates.
func (c comparer) sameSet(a, b []value.Value, eq itemsEqual) (answer, Caveat) {
	return sameInAnyOrder(distinct(a, eq), distinct(b, eq), eq)
}

func distinct(l []value.Value, eq itemsEqual) []value.Value {
	var out []value.Value
	for _, e := range l {
		if !slices.ContainsFunc(out, func(o value.Value) bool { return isYes(eq(o, e)) }) {
			out = append(out, e)
		}
	}
	return out
}

// sameInAnyOrder compares two lists as multisets. It pairs certainly equal items first, then possibly equal items.
func sameInAnyOrder(a, b []value.Value, eq itemsEqual) (answer, Caveat) {
	if len(a) != len(b) {
		return no, noCaveat
	}
	a, b = unpaired(a, b, func(x, y value.Value) bool { return isYes(eq(x, y)) })
	if len(a) == 0 {
		return yes, noCaveat
	}
	var why Caveat
	a, _ = unpaired(a, b, func(x, y value.Value) bool {
		got, reason := eq(x, y)
		if got == unsure {
			why = reason
		}
		return got == unsure
	})
	if len(a) == 0 {
		return unsure, why
	}
	return no, noCaveat
}

// unpaired returns the items of each side that have no match.
func unpaired(a, b []value.Value, fits func(x, y value.Value) bool) (restA, restB []value.Value) {
	restB = slices.Clone(b)
	for _, x := range a {
		i := slices.IndexFunc(restB, func(y value.Value) bool { return fits(x, y) })
		if i < 0 {
			restA = append(restA, x)
			continue
		}
		restB = slices.Delete(restB, i, i+1)
	}
	return restA, restB
}
