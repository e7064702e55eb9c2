package diff

import (
	"slices"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/words"
)

// This file compares objects and lists member by member, so that a plan names the member that changes, and an update
// leaves other people's members alone. For example, a role's ManagedPolicyArns is a shared set, to which others may
// add:
//
//	policy   template   last deploy   live   result
//	a        yes        yes           yes    match
//	b        yes                             differs, so it is attached
//	old                 yes           yes    removed, so it is detached
//	c                                 yes    somebody else's, so it stays
//
// Start at descend, which chooses the method: by name (object), as such a set (members), by key (keyed.go), or by
// position (indexed), as for a table's KeySchema.

// descend compares a value member by member, and reports whether it did. It skips documents, secrets and unexpected
// shapes.
func (w *walker) descend(p place) bool {
	if p.comparedWhole() || slices.Contains(w.in.Whole, p.path) {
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

// comparedWhole reports whether a value must be compared as a unit, because its members mean nothing separately. That
// applies to a JSON document, a secret, a disabled configuration, and a union in which the template and the read use
// different alternatives.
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
		if p.read.IsNil() && w.keeps() {
			c = w.memberOfRemoved(p, c)
		}
		// Neither the template nor the schema names this member, as with a variable that was added in the console.
		if c.want.IsNil() && (p.f.Type == resource.TMap || p.f.Lookup(k) == nil) {
			c.shared = p.f.Shared
			if p.hidden() && !c.ours() { // The member may hold the template's secret under another name.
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

// memberNames returns the names of an object's members: first those in the schema, in order, then any others in the
// compared values.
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

// matchWhole adds a Match for a collection that the template sets, if none of the template's members produced a Field,
// as with an empty list. before is len(w.fields) at the start of the collection's visit.
func (w *walker) matchWhole(p place, before int) {
	if p.want.IsNil() || slices.ContainsFunc(w.fields[before:], func(f Field) bool { return f.By == ByConfig }) {
		return
	}
	w.emit(p, Match, reason{})
}

// members compares a set that others may add to, such as a role's ManagedPolicyArns, and reports whether it handled the
// place. A live member that the template lacks is reported as removed only if Reclaim once sent it. An update never
// removes any other member (S26).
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
			if w.keeps() {
				c.last = w.missingMember(p)
			}
			w.unknown(c)
			continue
		}
		if reads[i].IsSet() {
			c.read = reads[i]
			c.echo = p.itemEcho(c.read)
			c.echo = w.echoOfItem(p, c)
		}
		w.leaf(c)
	}
	// dropped returns the previously written member that corresponds to a live member that the template lacks, or Absent.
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
			continue // a duplicate of a member that the template declares
		}
		c := p.item(memberPath(p.path, i, w.concealed(o), hidden), value.Value{}, value.Value{}, value.Value{}, o)
		c.shared = true
		c.sensitive = c.sensitive || hidden
		c.last = dropped(p.last, o)
		c.sent = dropped(p.sent, o)
		c.initial = isInitial(p, o)
		w.notSet(c)
	}
	allowMoveIntoSecret(p, w.fields[before:])
	w.matchWhole(p, before)
	return true
}

// isInitial reports whether a live item is a default that the object was created with, such as a security group's
// allow-all egress rule (resource.Field.GivesWay). The list's other items must all be newer than the echo.
func isInitial(list place, item value.Value) bool {
	givesWay := list.f.GivesWay
	if givesWay == nil || !givesWay(item.Fields()) {
		return false
	}
	return !slices.ContainsFunc(list.read.Items(), func(other value.Value) bool {
		return !givesWay(other.Fields()) && list.itemEcho(other).IsSet()
	})
}

// pairMembers returns the matching live member for each wanted member, or Absent, and also the unmatched live members.
// Certain matches are paired first, so that a member with a write-only part cannot take another member's match.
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

// mayStandFor reports whether a live member matches a declared member, ignoring service defaults and write-only parts.
// For example, EC2 returns the ports -1 for an all-protocols rule, and returns a group ID for a source group that was
// specified by name.
func (c comparer) mayStandFor(f *resource.Field, declared, read value.Value) bool {
	got, why := c.same(f, declared, read)
	return got == yes || (got == unsure && why == writeOnly)
}

// sameMember returns the member of a recorded set that is identical to want, or else an equivalent member, or else
// Absent.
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

// memberPath returns the path of a set member. The path contains the member's string value, or its index if the member
// is not a string or may be secret.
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
	p.sentWithOuter = w.mustSend(p) // Positions do not identify items, so an edit and drift cannot be merged.
	for i, d := range p.want.Items() {
		c := p.item(p.path.At(i), d, at(p.last, i), at(p.sent, i), p.read.Items()[i])
		c.sensitive = c.sensitive || hidden // a secret of another item may have moved to this position
		c.itemOf = ""
		c.echo = w.echoOfItem(p, c)
		before := len(w.fields)
		w.visit(c)
		// If the item differs, the live item at this position may be an unrelated item, for example after a rule was
		// inserted at the front of the list. Clear Keep, so that a write does not copy that item's outside changes into
		// the template's item.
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
