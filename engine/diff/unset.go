package diff

import (
	"slices"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/words"
)

// notSet handles a field that the template does not set: removed if we set it before, otherwise filled in.
func (w *walker) notSet(p place) {
	if !w.compare.empty(p.f, p.last) || !w.compare.empty(p.f, p.sent) {
		if !w.gapped(p) {
			w.removed(p)
		}
		return
	}
	if g, ok := gapFor(w.gaps, p.path); ok {
		w.emitCloud(p, reasonOf(g), true)
		return
	}
	if p.read.IsNil() {
		return
	}
	w.filled(p)
}

// removed handles a value that we set and the template no longer does (S31).
func (w *walker) removed(p place) {
	if w.compare.empty(p.f, p.read) {
		return
	}
	if why := invalid(p.f, p.read); !why.IsZero() {
		w.emit(p, Invalid, why)
		return
	}
	isDefault := unsure
	if p.f.Default.IsSet() {
		isDefault, _ = comparer{sealer: w.compare.sealer}.same(p.f, p.f.Default, p.read)
	}
	switch {
	case isDefault == yes:
		w.filled(p)
	case p.f.Stays:
		w.emit(p, Unverified, words.FieldStays.With())
	case p.immutable && (isDefault == no || p.f.Unfilled): // a new object would not have this value (S28)
		w.emit(p, Differs, words.FieldRemoved.With())
	default:
		w.emit(p, Removed, words.FieldRemoved.With())
	}
}

// filled handles a value that we never set. It is folded unless somebody else must have set it.
func (w *walker) filled(p place) {
	if p.shared {
		w.emitMember(p, words.FieldNotOurs.With())
		return
	}
	if why := invalid(p.f, p.read); !why.IsZero() {
		w.emitCloud(p, why, false)
		return
	}
	why := w.whyNotFilled(p.f, p.read)
	if why.IsZero() && w.added(p.f, p.read) {
		why = words.FieldAdded.With()
	}
	if !why.IsZero() {
		w.emitCloud(p, why, false)
		w.fields[len(w.fields)-1].Outside = true
	} else {
		w.emitCloud(p, words.FieldFilled.With(), true)
		w.markAddedLater(p)
	}
	w.markKept(p)
}

// whyNotFilled says why the service cannot have filled in v by itself, or is zero. The reason never contains the value.
func (w *walker) whyNotFilled(f *resource.Field, v value.Value) words.Fact {
	switch {
	case w.compare.empty(f, v):
		return words.Fact{}
	case f.Unfilled:
		return words.FieldUnfilled.With()
	case f.Default.IsSet():
		if a, _ := (comparer{sealer: w.compare.sealer}).same(f, f.Default, v); a == no {
			return words.FieldNotDefault.With(f.Default.String())
		}
		return words.Fact{}
	}
	for _, name := range v.Fields().Keys() {
		if why := w.whyNotFilled(inheritEmpty(f, member(f, name)), v.Get(name)); !why.IsZero() {
			return words.FieldWithin.With(name, why)
		}
	}
	return words.Fact{}
}

// added reports whether a list or map in v has members. Our own schemas give a default wherever the service fills one in.
func (w *walker) added(f *resource.Field, v value.Value) bool {
	if f.Loose || f.ReadOnly || f.Default.IsSet() || w.compare.empty(f, v) {
		return false
	}
	inside := func(name string) bool { return w.added(member(f, name), v.Get(name)) }
	return f.Type == resource.TList && len(v.Items()) > 0 || f.Type == resource.TMap && elem(f).Type != resource.TObject && len(v.Fields()) > 0 ||
		slices.ContainsFunc(v.Fields().Keys(), inside)
}
