package diff

import (
	"slices"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/words"
)

// descend compares a value member by member, and reports whether it did. It skips documents, secrets and unexpected shapes.
func (w *walker) descend(p place) bool {
	if p.comparedWhole() {
		return false
	}
	switch p.f.Type {
	case resource.TObject, resource.TMap:
		return w.object(p)
	case resource.TList:
		switch {
		case p.f.ItemKey != "":
			return w.keyed(p)
		case p.f.Loose:
			return w.looseList(p)
		case p.f.Shared:
			return w.members(p)
		case !p.f.ReadInAnyOrder() && !p.want.IsNil():
			return w.indexed(p)
		}
	}
	return false
}

// comparedWhole reports whether a value is a document, a secret, switched off, or another alternative than the read has.
// The members of those mean nothing by themselves.
func (p place) comparedWhole() bool {
	wholeDocument := p.f.Equal == resource.IAMPolicy || p.f.Equal == resource.JSONDoc
	secretBySchema := p.sensitive || p.f.Sensitive
	secretByValue := p.want.Sensitive() || p.last.Sensitive() || p.sent.Sensitive()
	secret := secretBySchema || secretByValue
	off := switchedOff(p.f, p.want) || switchedOff(p.f, p.read)
	return wholeDocument || secret || off || p.f.AreAlternatives(p.want, p.read)
}

// fits reports whether each value is absent or of this kind.
func fits(k value.Kind, v ...value.Value) bool {
	return !slices.ContainsFunc(v, func(v value.Value) bool { return !v.IsNil() && v.Kind() != k })
}

// object compares an object or a map member by member, and reports whether it did.
func (w *walker) object(p place) bool {
	noMembers := len(p.want.Fields()) == 0 && p.read.IsNil()
	if !fits(value.Object, p.want, p.read) || (noMembers && !p.f.Shared) {
		return false
	}
	before := len(w.fields)
	for _, k := range memberNames(p) {
		c := p.child(k)
		c.f = inheritEmpty(p.f, c.f)
		if c.want.IsNil() && (p.f.Type == resource.TMap || p.f.Lookup(k) == nil) {
			c.shared = p.f.Shared
			if p.hidden() && !c.ours() { // it may be our secret under another name
				c.sensitive = true
			}
			if !p.f.Shared && !c.ours() && c.read.IsSet() {
				c.loose = c.loose || p.f.Type != resource.TMap // a member that is newer than the schema
				c.othersEntry = p.f.Type == resource.TMap
				w.emitMember(c, plain(words.FieldNotSet.With()))
				w.lastField().Member = OfOwn
				continue
			}
		}
		w.visit(c)
	}
	w.discardOutsideMembers(p, before)
	w.matchWhole(p, before)
	return true
}

// memberNames returns the schema's fields in order, then unknown ones.
func memberNames(p place) []string {
	var out []string
	for i := range p.f.Fields {
		out = append(out, p.f.Fields[i].Name)
	}
	for _, k := range keys(p.want.Fields(), p.last.Fields(), p.sent.Fields(), p.read.Fields()) {
		if !slices.Contains(out, k) {
			out = append(out, k)
		}
	}
	return out
}

// matchWhole reports a collection that the template sets as matching, if no member of the template's was reported by itself, as with an
// empty list. before is the number of fields that there were when the visit of the collection began.
func (w *walker) matchWhole(p place, before int) {
	if p.want.IsNil() || slices.ContainsFunc(w.fields[before:], func(f Field) bool { return f.By == ByConfig }) {
		return
	}
	w.emit(p, Match, reason{})
}

// members compares a set that others may add to, such as a role's ManagedPolicyArns, and reports whether it did. A member of the read
// that the template lacks counts as removed only if we once sent it. Any other is somebody else's, and no update removes it (S26).
func (w *walker) members(p place) bool {
	if !fits(value.List, p.want, p.read, p.last, p.sent) {
		return false
	}
	before := len(w.fields)
	el := elem(p.f)
	hidden := p.hidden()
	compare := w.compare
	compare.allowRespelling = w.mayBeRespelled(p)
	reads, rest := compare.pairMembers(el, p.want.Items(), p.read.Items())
	for i, d := range p.want.Items() {
		c := p.item(memberPath(p.path, i, d, hidden), d, value.Value{}, value.Value{}, value.Value{})
		c.required = true
		c.sensitive = c.sensitive || hidden
		c.last = w.sameMember(el, d, p.last)
		c.sent = w.sameMember(el, d, p.sent)
		if d.Kind() == value.Unknown {
			w.emit(c, Unknown, plain(waits(d)))
			continue
		}
		if reads[i].IsSet() {
			c.read = reads[i]
			c.then = p.thenOf(c.read)
			c.then = w.echoOfItem(p, c)
		}
		w.leaf(c)
	}
	// dropped returns the member that we wrote, that the template no longer has, and that a member of the read stands for.
	dropped := func(written, read value.Value) value.Value {
		for _, m := range written.Items() {
			stillWanted := slices.ContainsFunc(p.want.Items(), m.Equal)
			if isYes(compare.same(el, read, m)) || (!stillWanted && compare.mayStandFor(el, m, read)) {
				return m
			}
		}
		return value.Value{}
	}
	for i, o := range rest {
		if slices.ContainsFunc(p.want.Items(), func(d value.Value) bool { return isYes(compare.same(el, o, d)) }) {
			continue // a repeat of what the template wants
		}
		c := p.item(memberPath(p.path, i, o, hidden), value.Value{}, value.Value{}, value.Value{}, o)
		c.shared = true
		c.sensitive = c.sensitive || hidden
		c.last = dropped(p.last, o)
		c.sent = dropped(p.sent, o)
		c.initial = isInitial(p, o)
		w.notSet(c)
	}
	w.matchWhole(p, before)
	return true
}

// isInitial reports whether an item of a read is one that gives way, and all items of another kind are newer than the echo.
func isInitial(list place, item value.Value) bool {
	givesWay := list.f.GivesWay
	if givesWay == nil || !givesWay(item.Fields()) {
		return false
	}
	return !slices.ContainsFunc(list.read.Items(), func(other value.Value) bool {
		return !givesWay(other.Fields()) && list.thenOf(other).IsSet()
	})
}

// pairMembers returns the read of each wanted member, absent if it has none, and the members of the read that are left.
// Certain matches come first, so that a member with a write-only part cannot take the read of another.
func (c comparer) pairMembers(f *resource.Field, wanted, read []value.Value) (reads, rest []value.Value) {
	reads = make([]value.Value, len(wanted))
	rest = slices.Clone(read)
	certainly := func(f *resource.Field, declared, read value.Value) bool { return isYes(c.same(f, declared, read)) }
	for _, matches := range []func(*resource.Field, value.Value, value.Value) bool{certainly, c.mayStandFor} {
		for i, d := range wanted {
			if reads[i].IsSet() || d.Kind() == value.Unknown {
				continue
			}
			if j := slices.IndexFunc(rest, func(o value.Value) bool { return matches(f, d, o) }); j >= 0 {
				reads[i] = rest[j]
				rest = slices.Delete(rest, j, j+1)
			}
		}
	}
	return reads, rest
}

// mayStandFor reports whether a member of a read is a declared one, apart from what the service filled in and what no read returns.
// For example, EC2 shows a rule for all protocols with the ports -1, and one that names its source group with that group's ID.
func (c comparer) mayStandFor(f *resource.Field, declared, read value.Value) bool {
	got, why := c.same(f, declared, read)
	return got == yes || (got == unsure && why == writeOnly)
}

// sameMember returns the member of a recorded set that is exactly the template's, or else one that means the same.
func (w *walker) sameMember(f *resource.Field, want, set value.Value) (found value.Value) {
	for _, m := range set.Items() {
		if w.compare.identical(f, want, m) != no {
			return m
		}
		if res, _ := w.compare.same(f, want, m); res == yes {
			found = m
		}
	}
	return found
}

// memberPath names a member of a set by its text, or by its position if the text may be secret.
func memberPath(list value.Path, i int, v value.Value, hidden bool) value.Path {
	if text, ok := v.Str(); ok && !hidden {
		return quoteItem(list, text)
	}
	return list.At(i)
}

// indexed compares two lists of objects by position. Lists of scalars or of different lengths are compared whole.
func (w *walker) indexed(p place) bool {
	el := elem(p.f)
	if el.Type != resource.TObject || !both(p.want, p.read, value.List) {
		return false
	}
	if n := len(p.want.Items()); n == 0 || n != len(p.read.Items()) {
		return false
	}
	at := func(v value.Value, i int) value.Value {
		if len(v.Items()) != len(p.want.Items()) {
			return value.Value{}
		}
		return v.Items()[i]
	}
	hidden := p.hidden()
	for i, d := range p.want.Items() {
		c := p.item(p.path.At(i), d, at(p.last, i), at(p.sent, i), p.read.Items()[i])
		c.sensitive = c.sensitive || hidden // a secret of another item may have moved to this position
		c.then = w.echoOfItem(p, c)
		before := len(w.fields)
		w.visit(c)
		// If the item differs, the read may have another item at this position, as after a new rule was put at the front of the list.
		// What others set on that item must then not be copied into ours.
		if len(p.want.Items()) > 1 && slices.ContainsFunc(w.fields[before:], mayBeMisplaced) {
			for j := before; j < len(w.fields); j++ {
				w.fields[j].Keep = false
			}
		}
	}
	return true
}

// mayBeMisplaced reports whether a field of an item suggests that the read has another item at this position.
func mayBeMisplaced(f Field) bool { return f.Changes() || f.StoredDifferently() }
