package wire

import "reclaim/engine/model/value"

// QuotePolicyNumbers returns v with strings in place of the numbers that the policy grammar does not allow, such as an
// unquoted account ID as a principal. CloudFormation passes every number on as a string, so templates rely on this.
// The policies may be at any depth of v.
func QuotePolicyNumbers(v value.Value) value.Value {
	switch v.Kind() {
	case value.List:
		items := make([]value.Value, len(v.Items()))
		for i, item := range v.Items() {
			items[i] = QuotePolicyNumbers(item)
		}
		return Like(v, value.ListOf(items...))
	case value.Object:
		members := make(value.Map, len(v.Fields()))
		for name, member := range v.Fields() {
			if takesOnlyStrings(v, name) {
				members[name] = member.Rewrite(quoteNumber)
			} else {
				members[name] = QuotePolicyNumbers(member)
			}
		}
		return Like(v, value.OfMap(members))
	}
	return v
}

// takesOnlyStrings reports whether an object is a policy or a statement, and cannot have a number in the named member.
func takesOnlyStrings(object value.Value, member string) bool {
	switch member {
	case "Id":
		return Set(object.Get("Statement"))
	case "Sid", "Principal", "NotPrincipal":
		return Set(object.Get("Effect"))
	}
	return false
}

func quoteNumber(v value.Value) value.Value {
	if v.Kind() == value.Number {
		return value.Of(v.Reveal())
	}
	return v
}
