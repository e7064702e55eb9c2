package diff

import (
	"cmp"
	"slices"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// This file keeps secrets in a read out of plans and records (S32). For example, the template sets a function's
// variable to {{resolve:secretsmanager:db}}, and Lambda returns the password in plain text.
//
// If Reclaim has deployed that reference, the reference replaces ("covers") the password in the read. The read then
// equals the template, so rotating the secret is not a change. If the reference is new in the template, the live value
// is only marked as sensitive, so it differs but is not displayed.

// maskReferences returns read with its values hidden wherever the template, the record or an unfinished write has a
// dynamic reference.
func maskReferences(schema *resource.Schema, read, desired, recorded, sending value.Map) value.Map {
	for name, live := range read {
		sources := []value.Value{desired[name], recorded[name], sending[name]}
		if !slices.ContainsFunc(sources, refersToSecret) {
			continue
		}
		f := cmp.Or(schema.Param(name), free)
		// cover is the value whose references take the place of the live secrets, normally the last one that was sent.
		cover := recorded[name]
		if !cover.HasReference() {
			cover = sending[name]
		}
		isReplaced := replacesReference(f, cover, desired[name])
		if isReplaced {
			cover = desired[name]
		}
		switch {
		case cover.HasReference():
			live = value.Covered(live, withAddedMembers(f, cover, sending[name], desired[name]))
		case isReplaced, desired[name].HasReference():
			live = live.AsSensitive()
		}
		for _, source := range sources {
			live = markUncovered(f, live, source, cover)
		}
		read = read.With(name, live)
	}
	return read
}

func refersToSecret(v value.Value) bool { return v.HasReference() || v.AwaitsReference() }

// markUncovered marks live as sensitive wherever source refers to a secret, unless value.Covered has already masked
// that part with cover. It descends through objects, so that the neighbours of a secret stay readable. It marks a list
// whole, because a service may reorder the items.
//
// A document without a cover is marked whole too. A run marks all of it once the reference is known, and could not
// compare that hash with a plan that had hashed only a part.
func markUncovered(f *resource.Field, live, source, cover value.Value) value.Value {
	if live.Sensitive() || !refersToSecret(source) {
		return live
	}
	isComparedByMember := f.Type == resource.TObject || f.Type == resource.TMap
	isUncoveredDocument := !isComparedByMember && !cover.HasReference()
	switch {
	case both(live, source, value.Object) && !isUncoveredDocument:
		members := make(value.Map, len(live.Fields()))
		for name, v := range live.Fields() {
			members[name] = markUncovered(member(f, name), v, source.Get(name), cover.Get(name))
		}
		return value.OfMap(members)
	case cover.HasReference() && live.Kind() != value.Object:
		return live
	}
	return live.AsSensitive()
}

// ConcealPending marks a read as sensitive wherever an unfinished write was sending a secret that the record lacks. It
// is for a comparison with the record alone, which has no Input.Sending to mask the read (S32).
func ConcealPending(schema *resource.Schema, read, recorded, pending value.Map) value.Map {
	if pending != nil && HasSecretWitness(schema, recorded, pending) {
		name := schema.Witness.Name
		read = read.With(name, read[name].AsSensitive())
	}
	return concealPendingMembers(read, recorded, pending)
}

func concealPendingMembers(read, recorded, pending value.Map) value.Map {
	for name, sent := range pending {
		switch {
		case !sent.HasSecret() || value.Equal(sent, recorded[name]):
		case both(read[name], sent, value.Object) && !read[name].Sensitive():
			members := concealPendingMembers(read[name].Fields(), recorded[name].Fields(), sent.Fields())
			read = read.With(name, value.OfMap(members))
		default:
			read = read.With(name, read[name].AsSensitive())
		}
	}
	return read
}

// secretInside reports whether the schema calls a part of the field sensitive.
func secretInside(f *resource.Field) bool { return secretWithin(f, map[*resource.Field]bool{}) }

// secretWithin implements secretInside. seen prevents endless recursion in a type that contains itself.
func secretWithin(f *resource.Field, seen map[*resource.Field]bool) bool {
	if f.Sensitive || (f.Elem != nil && secretWithin(f.Elem, seen)) {
		return true
	}
	if len(f.Fields) == 0 || seen[&f.Fields[0]] {
		return false
	}
	seen[&f.Fields[0]] = true
	for i := range f.Fields {
		if secretWithin(&f.Fields[i], seen) {
			return true
		}
	}
	return false
}

// markParts marks the parts of v that the schema calls sensitive, or all of v if its shape is unexpected.
func markParts(f *resource.Field, v value.Value) value.Value {
	switch {
	case f.Sensitive || v.IsNil():
		return v.AsSensitive()
	case !secretInside(f):
		return v
	case f.Type == resource.TList && v.Kind() == value.List:
		items := make([]value.Value, len(v.Items()))
		for i, e := range v.Items() {
			items[i] = markParts(elem(f), e)
		}
		return value.ListOf(items...)
	case (f.Type == resource.TObject || f.Type == resource.TMap) && v.Kind() == value.Object:
		members := make(value.Map, len(v.Fields()))
		for k, e := range v.Fields() {
			members[k] = markParts(member(f, k), e)
		}
		return value.OfMap(members)
	}
	return v.AsSensitive()
}
