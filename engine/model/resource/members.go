package resource

import (
	"context"
	"maps"
	"slices"
	"strings"

	"reclaim/engine/model/value"
)

// A key part of mode MemberParam lists the objects that one resource consists of: the roles that have a policy, the records of a group.

// An Aligner is a Provider whose keys are a place and members, and whose place has two spellings, as a hosted zone has
// a name and an ID. Its schema has a MemberKind and a DeriveKey.
type Aligner interface {
	// Align returns desired with the spelling of key, if both mean one place. key is nil for a new resource. If key's
	// own spelling has become ambiguous and desired settles it, Align returns another key instead. It returns its
	// inputs with an error.
	Align(ctx context.Context, key Key, recorded, desired value.Map) (Key, value.Map, error)
	// Within returns params with the place of key, and with only its members. It returns nil for nil.
	Within(params value.Map, key Key) value.Map
	// MayBeSamePlace reports whether two keys have the same place. If unsure, it returns true.
	MayBeSamePlace(ctx context.Context, a, b Key) bool
}

// Among returns key with only the members that other has too.
func (s *Schema) Among(key, other Key) Key {
	rest, _ := s.Beyond(key, other)
	common, _ := s.Beyond(key, rest)
	return common
}

// HasPlaceOf reports whether two keys differ at most in their members.
func (s *Schema) HasPlaceOf(a, b Key) bool {
	return !slices.ContainsFunc(s.Key, func(part string) bool { return !s.listsMembers(part) && a[part] != b[part] })
}

// Beyond returns key with only the members that other lacks, and reports whether there are any.
func (s *Schema) Beyond(key, other Key) (Key, bool) {
	some := false
	out := s.mapMembers(key, func(part string) []string {
		rest := slices.DeleteFunc(strings.Fields(key[part]), func(name string) bool {
			same := func(o string) bool { return o == name || (s.FoldKey && strings.EqualFold(o, name)) }
			return slices.ContainsFunc(strings.Fields(other[part]), same)
		})
		some = some || len(rest) > 0
		return rest
	})
	return out, some
}

// Shrinks reports whether key has members that params no longer name.
func (s *Schema) Shrinks(key Key, params value.Map) bool {
	if !slices.ContainsFunc(s.Key, s.listsMembers) {
		return false
	}
	want, known := s.KeyOf(params, "")
	_, some := s.Beyond(key, want)
	return known && some
}

// ChangesMembers reports whether params certainly list different members than key. If a member's name is unknown, only
// the lengths of the lists are compared.
func (s *Schema) ChangesMembers(key Key, params value.Map) bool {
	if want, known := s.KeyOf(params, ""); known {
		_, grows := s.Beyond(want, key)
		return grows || s.Shrinks(key, params)
	}
	return slices.ContainsFunc(s.Key, func(part string) bool {
		listed := len(params[part].Items())
		return s.listsMembers(part) && listed > 0 && listed != len(strings.Fields(key[part]))
	})
}

// CountMembers returns how many members a key lists.
func (s *Schema) CountMembers(key Key) (n int) {
	for part, names := range key {
		if s.listsMembers(part) {
			n += len(strings.Fields(names))
		}
	}
	return n
}

// AllObjectsHave reports whether each object that a key addresses has a matching part in its address. A key with members
// addresses one object for each member.
func (s *Schema) AllObjectsHave(key Key, match func(part string) bool) bool {
	var members []string
	for part, text := range key {
		switch {
		case s.listsMembers(part):
			members = append(members, strings.Fields(text)...)
		case match(text):
			return true
		}
	}
	return len(members) > 0 && !slices.ContainsFunc(members, func(name string) bool { return !match(name) })
}

func (s *Schema) listsMembers(part string) bool {
	return s.Param(part) != nil && s.Param(part).Mode == MemberParam
}

// Joined returns key with the members of added appended.
func (s *Schema) Joined(key, added Key) Key {
	return s.mapMembers(key, func(part string) []string { return strings.Fields(key[part] + " " + added[part]) })
}

// mapMembers returns key with each list of members replaced by the result of members. Empty lists are removed.
func (s *Schema) mapMembers(key Key, members func(part string) []string) Key {
	out := Key{}
	maps.Copy(out, key)
	for _, part := range s.Key {
		if !s.listsMembers(part) {
			continue
		}
		out[part] = strings.Join(slices.Sorted(slices.Values(members(part))), " ")
		if out[part] == "" {
			delete(out, part)
		}
	}
	return out
}
