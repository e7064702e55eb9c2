package diff

import (
	"slices"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// driftedFromExactEcho reports whether some part of a value was returned exactly as sent in the echo (then), but is
// different in the current read. The service evidently does not normalize that part, so even a change of case is drift,
// and so is the disappearance of a false value or an empty object.
//
// Known equivalences still apply. Policy documents, immutable members and fields that are not Loose have their own
// rules, and are skipped.
func (w *walker) driftedFromExactEcho(f *resource.Field, want, then, read value.Value) bool {
	isPolicy := f.Equal == resource.IAMPolicy || isPolicyDocument(f, document(want))
	hasOwnRules := !f.Loose || isPolicy || f.Mode == resource.Immutable
	isNotCompared := f.ReadOnly || want.IsNil() || then.IsNil()
	switch {
	case hasOwnRules, isNotCompared, sameRead(then, read), switchedOff(f, want):
		return false
	case read.IsNil():
		return !f.WriteOnly && w.wasExact(f, want, then) && !w.isKnownAsAbsent(f, want)
	case both(want, read, value.Object):
		return slices.ContainsFunc(want.Fields().Keys(), func(name string) bool {
			return w.driftedFromExactEcho(member(f, name), want.Get(name), then.Get(name), read.Get(name))
		})
	case both(want, read, value.List):
		return slices.ContainsFunc(want.Items(), func(item value.Value) bool {
			return w.itemDriftedFromExactEcho(elem(f), item, then.Items(), read.Items())
		})
	}
	strict := comparer{sealer: w.compare.sealer, literal: true}
	res, _ := strict.same(f, want, read)
	return res == no && w.wasExact(f, want, then)
}

// itemDriftedFromExactEcho is driftedFromExactEcho for one item of a list, which may have any position in the echo and
// in the read.
func (w *walker) itemDriftedFromExactEcho(f *resource.Field, want value.Value, then, read []value.Value) bool {
	i := w.findEcho(f, want, then)
	return i >= 0 && !slices.ContainsFunc(read, func(item value.Value) bool {
		return w.mayShow(f, want, item) && !w.driftedFromExactEcho(f, want, then[i], item)
	})
}

// wasExact reports whether the echo has a value as it was sent. For an object, it is enough that the echo has the
// object, because the service may have added defaults to it.
func (w *walker) wasExact(f *resource.Field, want, then value.Value) bool {
	return both(want, then, value.Object) || w.compare.identical(f, want, w.echo.unhashed(unaligned(then), want)) == yes
}

// isKnownAsAbsent reports whether the schema says that a value means the same as no value.
func (w *walker) isKnownAsAbsent(f *resource.Field, v value.Value) bool {
	if f.Equal == resource.EmptyIsNil && isEmpty(v) {
		return true
	}
	return f.Default.IsSet() && isYes(w.compare.same(f, f.Default, v))
}
