package diff

import (
	"slices"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// This file detects outside changes for records from earlier Reclaim versions, which have no echo (what AWS returned
// after the last write). Those versions stored only a hash of each value that AWS had filled in at the create.
//
// For example, the template does not set Zones, and AWS filled in [x, y]. The record has the hashes of "Zones=x" and
// "Zones=y". If a read returns [x, y, z], no hash matches z, so somebody added z later. Start at markAddedLater.

// Filled holds sorted, keyed hashes of the values that the service filled in on a new object. Earlier Reclaim versions
// stored it instead of an echo. It is used until a write adds an echo to the record.
type Filled []string

// filledHas reports whether the record's Filled contains the hash of text.
func (w *walker) filledHas(text string) bool {
	return len(w.in.Filled) > 0 && slices.Contains(w.in.Filled, w.echo.hashes.short(text))
}

// filledEntry reports whether the service itself put these entries into a map.
func (w *walker) filledEntry(p place) bool {
	return w.filledHas("entry " + string(p.path) + "=" + p.read.String())
}

// markAddedLater marks the last emitted field as an outside change if it holds a value that the object did not have
// when it was created. It applies to records that have Filled instead of an echo, and only to Loose properties that are
// in the registry's schema and have no known default.
func (w *walker) markAddedLater(p place) {
	documented := p.f.Loose && p.f != loose && !p.f.Default.IsSet()
	// Filled is usable only if it contains the hash of "", which proves that the store's secret is unchanged. The
	// hash of a bare param name means that Filled does not track that param.
	tracked := w.filledHas("") && !w.filledHas(p.path.Top())
	// An immutable value cannot have been set later. It can only be newly visible, for example because its type now has a
	// native provider.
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

// addUnfilled records in c the writable, non-secret parts of v that the object did not have when it was created.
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

// wasAcceptedEarlier reports whether the user has accepted the current value of a changed witness, such as a code hash.
// Early builds of version 0.1 let `drift --accept` accept such a change. That approval holds until the template
// edits the witness's source.
func (w *walker) wasAcceptedEarlier(witness place) bool {
	return witness.drifted() && slices.Contains(w.in.Accepted, w.mark(witness.path, witness.read))
}

// isWitnessAccepted reports whether wasAcceptedEarlier is true for the resource type's witness.
func (w *walker) isWitnessAccepted() bool {
	return w.anyOfWitness(func(p place) bool { return w.isOnlyWitness(p) && w.wasAcceptedEarlier(p) })
}

// DeriveFate sets Fate from Code. Plans up to format 7 store a field's fate only as its message code. They have no code for
// an edit that copied drift. If nothing was recorded, such an edit may only have spelled out the service's default.
func (f *Field) DeriveFate() {
	f.Fate = ""
	if f.Verdict == Match && f.Edited && !f.Recorded.IsNil() && !value.Equal(f.Desired, f.Recorded) {
		f.Fate = fateCopied
	}
	for fate, code := range fateSentences {
		if f.Code == code {
			f.Fate = fate
		}
	}
}
