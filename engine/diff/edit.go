package diff

import (
	"cmp"
	"slices"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// This file detects edits: differences between the template (place.want) and what Reclaim last sent (place.last, or
// place.sent for an unfinished write). The comparison is strict, unlike the comparison with a read. For example, the
// user changes a Description from "jobs" to "Jobs". A lenient comparison would take the live "jobs" for AWS's spelling
// of the new value, and never send the edit. Start at walker.edited.

// Edited returns the top-level params in which a template differs from what was deployed, compared strictly.
func Edited(schema *resource.Schema, desired, deployed value.Map, s value.Sealer) []string {
	c := comparer{sealer: s}
	return slices.DeleteFunc(keys(desired, deployed), func(name string) bool {
		return c.identical(cmp.Or(schema.Param(name), free), desired[name], deployed[name]) != no
	})
}

// identical compares two template values strictly. It ignores only the order of object members, the order of a list
// that is known to be a set, and the quoting of a property value, as in 80 and "80". It never parses JSON inside a
// string, and an empty string differs from an absent value.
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
	case isDocument(f): // In a JSON document, 80 and "80" are different values.
		return answerOf(value.Equal(a, b))
	}
	if a.Reveal() == b.Reveal() {
		return yes
	}
	numeric := a.Kind() == value.Number || b.Kind() == value.Number
	return answerOf(numeric && f.Type != resource.TString && value.EqualNumber(a.Reveal(), b.Reveal()))
}

// identical compares two template values strictly, using the schema of place p.
func (w *walker) identical(p place, a, b value.Value) answer {
	c := w.compare
	c.mayReplace = p.mayReplace
	return c.identical(p.f, a, b)
}

// identicalHash compares two template values, at least one of which is a hashed secret. It returns unsure if the hash
// was not made with the store's current key.
func (c comparer) identicalHash(a, b value.Value) answer {
	res, why := c.sameHash(free, a, b)
	if why == hashOnly { // Both values come from templates, so normalization cannot explain the mismatch.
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

// edited reports whether the template has certainly changed the value at p since the last deploy. A value that an
// unfinished write was changing is treated as edited even if the template has reverted it, because that write may have
// been applied.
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
	// An unfinished update cannot have changed an immutable value. So the value is edited only if the template differs
	// from both the recorded and the pending value.
	if p.immutable {
		return differsFromLast && (differsFromSent || p.sent.IsNil())
	}
	return differsFromLast || differsFromSent
}

// isUnfinished reports whether an unfinished write was changing a place.
func (w *walker) isUnfinished(p place) bool {
	return w.in.Sending != nil && w.identical(p, p.last, p.sent) == no
}

// editedLeaf handles a readable value that the template has edited. It reports a difference, so that the edit is sent,
// unless the object already has the new value.
func (w *walker) editedLeaf(p place) {
	//seed:strict-edit
	if !w.readShowsEdit(p) {
		w.differs(p)
		return
	}
	w.emit(p, Match, reason{})
	if w.in.Stored && w.isChangedOutside(p) {
		w.lastField().Fate = fateCopied
	}
	revertsPending := w.in.Sending != nil && w.identical(p, p.want, p.sent) == no
	if revertsPending && w.in.Recent { // the unfinished write may not show yet
		w.late = append(w.late, p.path.Top())
	}
}

// readShowsEdit reports whether the object already has the template's edited value. If so, the edit is recorded and
// never sent. The comparison must therefore be exact: a Description that changes only in case must still be sent.
//
// There are two exceptions. For an immutable value, a known equivalence is enough, such as a role's ARN for its name,
// because a different form does not justify a replacement. For a value that specifies a minimum (resource.AtLeast), any
// greater live value is enough.
func (w *walker) readShowsEdit(p place) bool {
	c := comparer{sealer: w.compare.sealer, principals: w.compare.principals, literal: true}
	switch {
	case p.want.HasReference(): // A read cannot show which reference supplied a secret.
		return false
	case !p.immutable && w.lastWriteFailed(): // Only another write can clear the failed state.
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

// lastWriteFailed reports whether the record has an unfinished update, and the object is in a failed state. For
// example, Lambda may accept an update and then fail to apply it (S86).
func (w *walker) lastWriteFailed() bool {
	isUnfinishedUpdate := w.in.Sending != nil && w.in.Own == OwnsNothing
	hasFailed := w.in.Observed != nil && w.in.Observed.Failed
	return isUnfinishedUpdate && hasFailed
}

// namesSame reports whether one value is a resource name and the other is an ARN that ends in that name.
func namesSame(a, b value.Value) bool {
	isARNOf := func(arn, name string) bool { return strings.HasPrefix(arn, "arn:") && sameName(name, arn) }
	return isARNOf(a.Reveal(), b.Reveal()) || isARNOf(b.Reveal(), a.Reveal())
}

// editsImmutable reports whether the template changes an immutable value or member, which forces a replacement. It
// ignores three harmless edits: adding or dropping a known default such as FifoQueue: false, dropping a value that the
// object keeps anyway, and changing a name to the equivalent ARN.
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
