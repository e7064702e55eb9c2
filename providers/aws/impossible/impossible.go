// Package impossible lists the edits that a type's schema allows and its service has no call for, such as another
// sign-in attribute of a user pool. A plan blocks them, and the forecast for CloudFormation predicts their failure.
package impossible

import (
	"cmp"
	"slices"
	"strings"

	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/providers/aws/wire"
)

// edit is a change of an object that stays.
type edit struct {
	before, after value.Map
	params        []string // those that get another value
}

func (e edit) changes(param string) bool { return slices.Contains(e.params, param) }

// checks have their sources beside them. Each returns the zero Message unless the failure is certain.
var checks = map[string][]func(edit) words.Message{
	"AWS::Cognito::UserPool": {
		otherSignIn,    // "Updates are not allowed for property": amplify-cli#4227. UpdateUserPool has no member for any of the three.
		otherAttribute, // "Existing schema attributes cannot be modified or deleted": amplify-js#6459.
	},
	// The handler's InvalidRequest, in AWS's own test of a key's MultiRegion (docs/dev/aws.md).
	"AWS::KMS::Key": {otherKindOfKey},
}

// Edits says why AWS cannot change the edited params of an object from before to after. It returns nil if AWS may.
func Edits(typ string, before, after value.Map, edited []string) (found words.Messages) {
	for _, check := range checks[typ] {
		if why := check(edit{before: before, after: after, params: edited}); !why.IsZero() {
			found = append(found, why)
		}
	}
	return found
}

// otherSignIn lets a default be written out, and a list be sorted in another way.
func otherSignIn(e edit) words.Message {
	for _, name := range []string{"AliasAttributes", "UsernameAttributes"} {
		sorted := func(params value.Map) []string {
			return slices.Sorted(slices.Values(lists.Map(params[name].Items(), value.Value.Reveal)))
		}
		if e.changes(name) && !slices.Equal(sorted(e.before), sorted(e.after)) {
			return words.FailsSignIn.With(name)
		}
	}
	const names = "UsernameConfiguration"
	ignoresCase := func(params value.Map) bool { return params[names].Get("CaseSensitive").IsFalse() }
	if e.changes(names) && ignoresCase(e.before) != ignoresCase(e.after) {
		return words.FailsSignIn.With(names)
	}
	return words.Message{}
}

// otherAttribute lets a pool gain attributes, unless its users would have to have them.
func otherAttribute(e edit) words.Message {
	if !e.changes("Schema") {
		return words.Message{}
	}
	before := wire.Index(e.before["Schema"], "Name")
	after := wire.Index(e.after["Schema"], "Name")
	all := wire.Index(value.ListOf(slices.Concat(e.before["Schema"].Items(), e.after["Schema"].Items())...), "Name")
	for _, name := range all.Keys() {
		was := before[name]
		now := after[name]
		changesNeed := was.Get("Required").IsTrue() != now.Get("Required").IsTrue()
		if changesNeed || !now.IsSet() || differsWhereBothSet(was, now) {
			return words.FailsPoolAttribute.With(wire.Shown(all[name].Get("Name")))
		}
	}
	return words.Message{}
}

// differsWhereBothSet passes over a member that only one side has, since that may be its default.
func differsWhereBothSet(a, b value.Value) bool {
	if a.IsScalar() && b.IsScalar() {
		return !strings.EqualFold(a.Reveal(), b.Reveal())
	}
	return slices.ContainsFunc(a.Fields().Keys(), func(name string) bool { return differsWhereBothSet(a.Get(name), b.Get(name)) })
}

// keyKindDefaults has the properties of a KMS key that no update may change, with their defaults. The registry does not
// mark them as create-only, so no deploy replaces the key either.
var keyKindDefaults = map[string]string{
	"KeySpec": "SYMMETRIC_DEFAULT", "KeyUsage": "ENCRYPT_DECRYPT", "MultiRegion": "false", "Origin": "AWS_KMS",
}

// otherKindOfKey lets a default be written out, or be removed.
func otherKindOfKey(e edit) words.Message {
	for _, name := range lists.SortedKeys(keyKindDefaults) {
		text := func(params value.Map) string { return cmp.Or(params[name].Reveal(), keyKindDefaults[name]) }
		if e.changes(name) && !strings.EqualFold(text(e.before), text(e.after)) {
			return words.FailsKeyKind.With(name)
		}
	}
	return words.Message{}
}
