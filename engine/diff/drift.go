package diff

import (
	"slices"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lazy"
)

// This file detects drift, by comparing the live value (the read) with the echo: what AWS returned just after Reclaim's
// last write. There are two cases:
//   - The template sets the value (echoedLeaf). Somebody upgrades a database from 8.0.45 to 8.1.2, and the template
//     says 8.0. The field differs, so a deploy writes it.
//   - The template does not set the value (markChanged). Somebody attaches a policy to a role. That is an "outside
//     change": Reclaim reports it until the user accepts it, and a deploy leaves it alone.

// echoedLeaf handles a value that the template sets and has not edited. Only a change since the echo is drift.
func (w *walker) echoedLeaf(p place) {
	if !p.drifted() {
		w.unmovedLeaf(p)
		return
	}
	// The live value may have changed and still satisfy the template, such as 8.0.45 becoming 8.0.46 for "8.0".
	c := w.compare
	c.allowRespelling = true
	c.literal = !p.immutable
	res, why := c.same(p.f, p.want, p.read)
	switch {
	case res == yes && !p.immutable && w.driftedFromExactEcho(p.f, p.want, p.echo, p.read):
		w.differs(p)
	case res == yes:
		w.matches(p)
		if gainedMember(p.f, p.echo, p.read) {
			w.emitCloud(p, appearedLater.reason(), false)
			w.setOutside(p, nil)
		}
	case res == unsure && p.immutable: // Never replace a resource because of an uncertain comparison.
		w.emit(p, Unverified, why.reason())
	default:
		w.differs(p)
	}
}

// drifted reports whether a place has an echo, and the read differs from it.
func (p place) drifted() bool { return p.echoed && !sameRead(p.echo, p.read) }

func sameRead(echo, read value.Value) bool {
	return value.Equal(echo, read) || (echo.IsNil() && read.IsNil())
}

// itemEcho returns the echo of one item of the live list, or Absent if the item is new. If read is Absent, it returns
// the first echo item that is no longer in the live list; align puts such items last.
func (p place) itemEcho(read value.Value) value.Value {
	i := len(p.read.Items())
	if read.IsSet() {
		i = slices.IndexFunc(p.read.Items(), func(item value.Value) bool { return value.Equal(item, read) })
	}
	if i < 0 || i >= len(p.echo.Items()) {
		return value.Value{}
	}
	return p.echo.Items()[i]
}

// unmovedLeaf handles a value that has not changed since the read after Reclaim's last write. It never reports a
// difference, because resending the value would have the same result in every deploy. The verdict is Match if the value
// is equivalent to the template's, and Unverified otherwise.
func (w *walker) unmovedLeaf(p place) {
	switch res, why := w.sameByMeaning(p); res {
	case yes:
		w.matches(p)
	case unsure:
		w.emit(p, Unverified, why.reason())
	default:
		//seed:respelled
		w.emit(p, Unverified, storedDifferently.reason())
	}
}

// gainedMember reports whether an object in a read has a value where its echo had none.
func gainedMember(f *resource.Field, echo, read value.Value) bool {
	if isDocument(f) { // documents are compared whole
		return false
	}
	for name, m := range read.Fields() {
		if was := echo.Get(name); (was.IsNil() && !isEmpty(m)) || gainedMember(member(f, name), was, m) {
			return true
		}
	}
	for i, item := range read.Items() {
		if i < len(echo.Items()) && gainedMember(elem(f), echo.Items()[i], item) {
			return true
		}
	}
	return false
}

// change sums up how a value that the template does not set differs from its echo.
type change struct {
	added []value.Value // new items of lists
	other bool          // there is a difference other than new items
}

func (c *change) any() bool { return c.other || len(c.added) > 0 }

// onlyAdded returns the new list items, or nil if anything else changed too.
func (c *change) onlyAdded() []value.Value {
	if c.other {
		return nil
	}
	return c.added
}

// add records how a live value differs from its echo. It ignores removed list items, because another resource of the
// stack may remove a default item. For example, an egress rule removes a security group's default rule.
func (c *change) add(f *resource.Field, echo, read value.Value) {
	switch {
	case f.ReadOnly, sameRead(echo, read):
	case f.AreAlternatives(echo, read):
		c.other = true
	case isEmpty(echo) && isEmpty(read):
	case fits(value.List, echo, read):
		for i, item := range read.Items() {
			if i < len(echo.Items()) && echo.Items()[i].IsSet() {
				c.add(elem(f), echo.Items()[i], item)
			} else {
				c.added = append(c.added, item)
			}
		}
	case fits(value.Object, echo, read):
		for _, name := range keys(echo.Fields(), read.Fields()) {
			if len(f.Fields) == 0 || f.Lookup(name) != nil { // services add members that are newer than the schema
				c.add(member(f, name), echo.Get(name), read.Get(name))
			}
		}
	default:
		c.other = true
	}
}

// markChanged marks the last emitted field as an outside change if its live value differs from its echo.
func (w *walker) markChanged(p place) {
	var c change
	if p.isItem && p.echo.IsNil() && p.read.IsSet() {
		c.added = []value.Value{p.read}
	} else {
		c.add(p.f, p.echo, p.read)
	}
	if c.any() {
		w.setOutside(p, c.onlyAdded())
	}
}

// setOutside marks the last emitted field as an outside change, unless the user has accepted that exact value. A record
// stores accepted values as marks, which are hashes of path and value.
//
// If the only change is that lists grew, added holds the new items, and each gets its own mark. So accepting one policy
// that was attached to a role does not accept the next. Otherwise added is nil, and the whole value has one mark.
func (w *walker) setOutside(p place, added []value.Value) { w.setFieldOutside(w.lastField(), p, added) }

func (w *walker) setFieldOutside(f *Field, p place, added []value.Value) {
	f.Folded = false
	if f.Caveat == filledIn {
		f.setReason(appearedLater.reason())
	}
	values := added
	if values == nil {
		values = []value.Value{p.read}
	}
	for _, v := range values {
		mark := w.mark(p.path, v)
		f.Marks = append(f.Marks, mark)
		if slices.Contains(w.in.Accepted, mark) {
			continue
		}
		f.Outside = true
		if added == nil {
			continue
		}
		if f.Observed.HasSensitive() {
			v = v.AsSensitive()
		}
		f.Added = append(f.Added, v)
	}
	if !f.Outside {
		f.Accepted = true
		f.Folded = true
		f.setReason(fateAccepted.reason())
	}
}

// mark returns the hash of a path and value that a record stores when the user accepts an outside change.
func (w *walker) mark(path value.Path, v value.Value) string {
	return w.echo.hashes.short(withoutSubscripts(path) + "=" + canonical(v))
}

// subscript matches [3] and [Key="a"] in a path.
var subscript = lazy.Regexp(`\[(?:"(?:[^"\\]|\\.)*"|[^\]"])*\]`)

// withoutSubscripts removes the list subscripts from a path before it is hashed, because services reorder lists.
func withoutSubscripts(path value.Path) string { return subscript().ReplaceAllString(string(path), "") }
