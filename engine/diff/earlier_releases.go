package diff

import (
	"slices"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// Filled is what earlier versions kept in place of an echo: sorted keyed hashes of what the service filled in on a new object.
// It serves until a write gives the record an echo.
type Filled []string

// filledHas reports whether the record's Filled has a text.
func (w *walker) filledHas(text string) bool {
	return len(w.in.Filled) > 0 && slices.Contains(w.in.Filled, w.echo.hashes.short(text))
}

// filledEntry reports whether the service itself put these entries into a map.
func (w *walker) filledEntry(p place) bool {
	return w.filledHas("entry " + string(p.path) + "=" + p.read.String())
}

// markAddedLater marks the last field as set outside if it holds a value that the object did not have when it was new. It is for records
// that have Filled in place of an echo. It judges only Loose properties that the registry lists and that have no known default.
func (w *walker) markAddedLater(p place) {
	documented := p.f.Loose && p.f != loose && !p.f.Default.IsSet()
	// Filled has the hash of keyCheck if it was made with the store's present secret. It has the bare name of a param if it says nothing
	// about that param.
	tracked := w.filledHas(keyCheck) && !w.filledHas(p.path.Top())
	// Nobody can have set an immutable value later. Such a value is new only to our reads, as when its type has become native.
	mayShowAddition := !p.immutable && !p.hidden()
	if !documented || !tracked || !mayShowAddition {
		return
	}
	var c change
	w.addUnfilled(&c, p.f, p.path, p.read)
	switch {
	case !c.any():
	case p.isItem:
		w.setOutside(p, []value.Value{p.read})
	default:
		w.setOutside(p, c.onlyAdded())
	}
}

// addUnfilled notes the parts of v that a user can set, that are no secret, and that the new object did not have.
func (w *walker) addUnfilled(c *change, f *resource.Field, path value.Path, v value.Value) {
	switch {
	case f.ReadOnly || isEmpty(v):
	case f.Sensitive || v.Sensitive():
	case v.Kind() == value.List:
		for i, item := range v.Items() {
			var inItem change
			w.addUnfilled(&inItem, elem(f), path.At(i), item)
			if inItem.any() {
				c.added = append(c.added, item)
			}
		}
	case v.Kind() == value.Object:
		for name, m := range v.Fields() {
			if len(f.Fields) == 0 || f.Lookup(name) != nil { // services add members that are newer than the schema
				w.addUnfilled(c, member(f, name), path.Child(name), m)
			}
		}
	case !w.filledHas(withoutSubscripts(path) + "=" + v.Reveal()):
		c.other = true
	}
}

// wasAcceptedEarlier reports whether the user has accepted a witness as it is now. Releases up to 9a74cc00 took one that had moved for
// a value that was set outside, and let `drift --accept` keep it. That consent holds until the template edits the source.
func (w *walker) wasAcceptedEarlier(witness place) bool {
	return witness.drifted() && slices.Contains(w.in.Accepted, w.mark(witness.path, witness.read))
}

// isWitnessAccepted is wasAcceptedEarlier for the type's witness.
func (w *walker) isWitnessAccepted() bool {
	return w.anyOfWitness(func(p place) bool { return w.isOnlyWitness(p) && w.wasAcceptedEarlier(p) })
}
