package diff

import (
	"slices"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// This file handles list members that are secrets. For example, a role has ManagedPolicyArns: [!Ref Secret], with a
// NoEcho parameter, and the user changes the parameter. Detaching the old policy needs its ARN, but the record has only
// a hash. RecognizeMembers finds the ARN among the live values, by that hash (S26).
//
// The other functions handle a member that changes between a plain value and a {{resolve:…}} reference.

// RecognizeMembers returns the recorded params with each hash in a list replaced by the matching secret from observed.
// The secrets stay marked as sensitive.
func RecognizeMembers(recorded, observed value.Map, sealer value.Sealer) value.Map {
	for name, list := range recorded {
		if list.Kind() == value.List && list.HasHash() {
			recorded = recorded.With(name, withSecretsOf(observed[name], list, sealer))
		}
	}
	return recorded
}

// withSecretsOf replaces each hash in v with the matching scalar from read, if there is one.
func withSecretsOf(read, v value.Value, sealer value.Sealer) value.Value {
	switch v.Kind() {
	case value.Hash:
		return secretBehind(v, read, sealer)
	case value.List:
		items := slices.Clone(v.Items())
		for i, item := range items {
			items[i] = withSecretsOf(read, item, sealer)
		}
		return value.ListOf(items...)
	case value.Object:
		members := value.Map{}
		for name, member := range v.Fields() {
			members[name] = withSecretsOf(read, member, sealer)
		}
		return value.OfMap(members)
	}
	return v
}

// secretBehind returns the scalar in read that matches hash, or the hash itself if none matches.
func secretBehind(hash, read value.Value, sealer value.Sealer) value.Value {
	secret := hash
	read.Walk("", func(_ value.Path, part value.Value) bool {
		if !part.IsScalar() {
			return true
		}
		for _, spelled := range spellings(part) {
			if equal, known := sealer.Matches(hash, spelled); equal && known {
				secret = spelled.AsSensitive()
			}
		}
		return false
	})
	return secret
}

// replacesReference reports whether the template drops a reference from a shared set, and adds a member whose value it
// gives. Masking the read with the old reference would hide that the object may have this member already.
func replacesReference(list *resource.Field, sent, desired value.Value) bool {
	if !isSharedSet(list) {
		return false
	}
	isNew := func(member value.Value) bool {
		return !member.HasReference() && !slices.ContainsFunc(sent.Items(), member.Equal)
	}
	return hasOtherReference(sent, desired) && slices.ContainsFunc(desired.Items(), isNew)
}

// withAddedMembers returns the cover of a shared set, with the plain members that later values of the set add. A
// reference matches any value, so it could otherwise cover an added member, which would then look missing.
func withAddedMembers(list *resource.Field, cover value.Value, later ...value.Value) value.Value {
	if !isSharedSet(list) || cover.Kind() != value.List {
		return cover
	}
	members := slices.Clone(cover.Items())
	for _, set := range later {
		for _, member := range set.Items() {
			isPlain := !member.HasReference() && !member.HasUnknown()
			if isPlain && !slices.ContainsFunc(members, member.Equal) {
				members = append(members, member)
			}
		}
	}
	return value.ListOf(members...)
}

// allowMoveIntoSecret lets the removed members of a list stay after a write that adds a reference to a secret. The
// secret may have a removed member's value, so a member that stays does not prove that the write was lost.
func allowMoveIntoSecret(list place, members []Field) {
	if !hasOtherReference(list.want, list.last) {
		return
	}
	for i := range members {
		if members[i].Verdict == Removed {
			members[i].IfUnchanged = Harmless
		}
	}
}

// HasMember reports whether one of the live items of a shared list is a declared member. A reference to a secret in the
// member matches any value.
func HasMember(list *resource.Field, live []value.Value, member value.Value, sealer value.Sealer) bool {
	compare := comparer{sealer: sealer, ignoreExtra: true, allowRespelling: true}
	return slices.ContainsFunc(live, func(item value.Value) bool {
		item = value.Covered(item, member)
		if list.ItemKey != "" {
			return item.Get(list.ItemKey).Reveal() == member.Get(list.ItemKey).Reveal()
		}
		return compare.mayStandFor(elem(list), member, item)
	})
}

// hasOtherReference reports whether v has a reference to a secret that other lacks.
func hasOtherReference(v, other value.Value) bool {
	return slices.ContainsFunc(v.References(), func(ref string) bool { return !slices.Contains(other.References(), ref) })
}
