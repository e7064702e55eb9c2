package diff

import (
	"cmp"
	"slices"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// Edited returns the top-level params in which a template differs from what was deployed, compared strictly.
func Edited(schema *resource.Schema, desired, deployed value.Map, s value.Sealer) []string {
	c := comparer{sealer: s}
	return slices.DeleteFunc(keys(desired, deployed), func(name string) bool {
		return c.identical(cmp.Or(schema.Param(name), free), desired[name], deployed[name]) != no
	})
}

// identical compares two values of a template. Only the order of members, the order of a list that is known to be a set, and 80 against
// "80" as a property's value do not count. It never looks inside a text, and an empty text is a value.
func (c comparer) identical(f *resource.Field, a, b value.Value) answer {
	c.mayReplace = c.mayReplace || f.Mode.MayReplace()
	switch {
	case f.ReadOnly: // no call sends it
		return yes
	case a.IsNil() || b.IsNil():
		return answerOf(a.IsNil() && b.IsNil())
	case a.Kind() == value.Unknown || b.Kind() == value.Unknown:
		return no
	case a.Kind() == value.Hash || b.Kind() == value.Hash:
		return c.identicalHash(a, b)
	case both(a, b, value.List):
		return c.identicalItems(f, a.Items(), b.Items())
	case both(a, b, value.Object):
		return c.identicalMembers(f, a.Fields(), b.Fields())
	case !a.IsScalar() || !b.IsScalar():
		return no
	case isDocument(f): // in a document, the kind of a value is part of its meaning
		return answerOf(value.Equal(a, b))
	}
	if a.Reveal() == b.Reveal() {
		return yes
	}
	numeric := a.Kind() == value.Number || b.Kind() == value.Number
	return answerOf(numeric && f.Type != resource.TString && value.EqualNumber(a.Reveal(), b.Reveal()))
}

// identical compares two values that templates have had at a place.
func (w *walker) identical(p place, a, b value.Value) answer {
	c := w.compare
	c.mayReplace = p.mayReplace
	return c.identical(p.f, a, b)
}

// identicalHash compares two values of templates, of which at least one is the hash of a secret. It is unsure if that hash was made with
// another secret than the store has now, or with none.
func (c comparer) identicalHash(a, b value.Value) answer {
	res, why := c.sameHash(free, a, b)
	if why == hashOnly { // both are from templates, so no service has respelled either
		return no
	}
	return res
}

func (c comparer) identicalItems(f *resource.Field, a, b []value.Value) answer {
	item := elem(f)
	if isDocument(f) {
		item = free
	}
	eq := func(x, y value.Value) (answer, Caveat) { return c.identical(item, x, y), noCaveat }
	res, _ := sameInOrder(a, b, eq)
	if res == no && ignoresReordering(f, c.mayReplace) {
		res, _ = sameInAnyOrder(a, b, eq)
	}
	return res
}

func (c comparer) identicalMembers(f *resource.Field, a, b value.Map) answer {
	res := yes
	for name, v := range a {
		res = min(res, c.identical(member(f, name), v, b[name]))
	}
	for name, v := range b {
		if !a[name].IsSet() {
			res = min(res, c.identical(member(f, name), value.Value{}, v))
		}
	}
	return res
}

// edited reports whether the template has certainly changed a place since the last deploy.
// What an unfinished write was changing counts too, also if the template has gone back: nobody knows whether it was applied.
func (w *walker) edited(p place) bool {
	if !w.in.Deployed {
		return false
	}
	if !p.immutable && p.want.HasReference() && slices.Contains(w.in.SecretsInDoubt, p.path.Top()) {
		return true
	}
	differsFromLast := w.identical(p, p.want, p.last) == no
	if w.in.Sending == nil {
		return differsFromLast
	}
	differsFromSent := w.identical(p, p.want, p.sent) == no
	// No update writes an immutable value, so an unfinished one cannot have changed it. It is edited only if the template agrees with
	// neither version.
	if p.immutable {
		return differsFromLast && (differsFromSent || p.sent.IsNil())
	}
	return differsFromLast || differsFromSent
}

// isUnfinished reports whether an unfinished write was changing a place.
func (w *walker) isUnfinished(p place) bool {
	return w.in.Sending != nil && w.identical(p, p.last, p.sent) == no
}

// editedLeaf handles an edit of a value that can be read. It is sent unless the read already shows it.
func (w *walker) editedLeaf(p place) {
	//seed:strict-edit
	if !w.readShowsEdit(p) {
		w.differs(p)
		return
	}
	w.emit(p, Match, reason{})
	goesBack := w.in.Sending != nil && w.identical(p, p.want, p.sent) == no
	if goesBack && w.in.Recent { // the unfinished write may not show yet
		w.late = append(w.late, p.path.Top())
	}
}

// readShowsEdit reports whether the object already has the template's edited value. If so, the edit is recorded and never sent, so the
// comparison is exact: a Description that only changes its case must still be sent.
//
// There are two exceptions. For an immutable value a known equivalence is enough, such as a role's ARN for its name, because another
// spelling is not worth a replacement. And a value that is only a minimum is met by any greater one.
func (w *walker) readShowsEdit(p place) bool {
	c := comparer{sealer: w.compare.sealer, principals: w.compare.principals, literal: true}
	switch {
	case p.want.HasReference(): // the read has the secret, which says nothing about the reference
		return false
	case !p.immutable && w.lastWriteFailed(): // only another write can end that state
		return false
	case c.identical(p.f, p.want, p.read) == yes:
		return true
	case p.immutable && namesSame(p.want, p.read):
		return true
	case p.immutable, p.f.Equal == resource.AtLeast:
		res, _ := c.same(p.f, p.want, p.read)
		return res == yes
	}
	return false
}

// lastWriteFailed reports whether the service has accepted an unfinished write and then given up on it, as Lambda may (S86).
func (w *walker) lastWriteFailed() bool {
	isUnfinishedUpdate := w.in.Sending != nil && w.in.Own == OwnsNothing
	hasFailed := w.in.Observed != nil && w.in.Observed.Failed
	return isUnfinishedUpdate && hasFailed
}

// namesSame reports whether one value is the ARN of what the other names.
func namesSame(a, b value.Value) bool {
	isARNOf := func(arn, name string) bool { return strings.HasPrefix(arn, "arn:") && sameName(name, arn) }
	return isARNOf(a.Reveal(), b.Reveal()) || isARNOf(b.Reveal(), a.Reveal())
}

// editsImmutable reports whether an edit gives an immutable value, or an immutable member of an object, another meaning. A true answer
// leads to a replacement, so these edits do not count: writing out or dropping the known default, such as FifoQueue: false, dropping a
// value that the object keeps anyway, and changing a name to the ARN of the same thing.
func (w *walker) editsImmutable(p place) bool {
	if !p.immutable {
		return slices.ContainsFunc(p.f.Fields, func(m resource.Field) bool {
			c := p.child(m.Name)
			return (c.want.IsSet() || c.last.IsSet()) && w.editsImmutable(c)
		})
	}
	//seed:immutable-edit
	if !w.edited(p) || p.want.HasUnknown() {
		return false
	}
	if p.want.IsNil() && p.stays() {
		return false
	}
	if p.want.IsNil() || p.last.IsNil() {
		res, _ := comparer{sealer: w.compare.sealer, literal: true}.sameUnset(p.f, p.want, p.last)
		return res == no
	}
	return !namesSame(p.want, p.last)
}
