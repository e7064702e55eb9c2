package state

import (
	"slices"
	"strings"

	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
)

// ByText indexes all records by each string in their physical ID, params and outputs, in lower case.
func (s *Stack) ByText() map[string][]*record.Record {
	out := map[string][]*record.Record{}
	for r := range s.All {
		for _, text := range Scalars(values(r)) {
			text = strings.ToLower(text)
			out[text] = append(out[text], r)
		}
	}
	return out
}

// NamesOf returns the strings by which other resources may refer to a record's object.
func NamesOf(r *record.Record) []string {
	return Scalars(value.ListOf(value.Of(r.Physical), value.OfMap(r.Output)))
}

// values returns a list of the record's physical ID, its outputs, and all params that were or may have been sent.
func values(r *record.Record) value.Value {
	all := []value.Value{value.Of(r.Physical), value.OfMap(r.Params), value.OfMap(r.Pending), value.OfMap(r.Output)}
	if r.Intent != nil {
		all = append(all, value.OfMap(r.Intent.Params))
	}
	return value.ListOf(all...)
}

// NamedIn returns a function that reports whether a string is one of the strings in v. It ignores case, as IAM does.
func NamedIn(v value.Value) func(string) bool {
	names := Scalars(v)
	return func(text string) bool {
		return slices.ContainsFunc(names, func(name string) bool { return strings.EqualFold(name, text) })
	}
}

// RefersTo reports whether the resource by refers to the resource holder. That is the case if a string in by's physical
// ID, params or outputs equals holder's physical ID or one of holder's outputs, ignoring case. RefersTo returns false
// for two resources of the same type.
func RefersTo(by, holder *record.Record) bool {
	return by.Type != holder.Type && slices.ContainsFunc(NamesOf(holder), NamedIn(values(by)))
}

// AddsMember reports whether the resource by added member to a list property of the resource holder. For example, an
// AWS::SNS::Subscription adds an entry to its topic's Subscription list. The resource by must belong to the same
// service as holder, and refer to both holder and member.
func AddsMember(by, holder *record.Record, member value.Value) bool {
	if Service(by.Type) != Service(holder.Type) || !RefersTo(by, holder) {
		return false
	}
	if by.Uncertain() && by.Physical == "" { // The create got no response, so the member may be its unknown ID.
		return true
	}
	known := values(by)
	parts := Scalars(member)
	matching := len(lists.Filter(parts, NamedIn(known)))
	// The record has only the hashes of its secrets, so each secret may stand for one part that does not match.
	return matching > 0 && len(parts)-matching <= countHashes(known)
}

// Service returns the middle part of a type's name, such as "IAM" for AWS::IAM::Role.
func Service(typ string) string {
	_, rest, _ := strings.Cut(typ, "::")
	name, _, _ := strings.Cut(rest, "::")
	return name
}

// Scalars returns the strings, numbers and booleans in a value, at any depth, as strings. It omits secrets and empty
// strings.
func Scalars(v value.Value) []string {
	if text, ok := v.Str(); ok && text != "" {
		return []string{text}
	}
	var out []string
	for _, item := range v.Items() {
		out = append(out, Scalars(item)...)
	}
	for _, member := range v.Fields() {
		out = append(out, Scalars(member)...)
	}
	return out
}

func countHashes(v value.Value) (n int) {
	v.Walk("", func(_ value.Path, part value.Value) bool {
		if part.Kind() == value.Hash {
			n++
		}
		return true
	})
	return n
}
