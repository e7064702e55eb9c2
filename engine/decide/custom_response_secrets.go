package decide

import (
	"slices"
	"strings"

	"reclaim/engine/model/value"
	"reclaim/engine/support/lazy"
	"reclaim/engine/support/lists"
)

// This file finds the secrets in a response without NoEcho (S49). For example, the CDK's userPoolClientSecret adds a
// custom resource whose handler returns UserPoolClient.ClientSecret beside the client's name. Treating that member as
// NoEcho would break the apps that export it, so it becomes an unmarked secret; see value.AsUnmarked.

var secretMember = lazy.Regexp(`(?i)(secret|password|private_?key|secret_?access_?key|secret_?string)$`)

// IsSecretAttribute reports whether an attribute's name says that its value is a secret.
func IsSecretAttribute(name, text string) bool {
	return secretMember().MatchString(name) && !isARN(text) && !value.IsOrdinaryWord(text)
}

func isARN(text string) bool { return strings.HasPrefix(text, "arn:") }

// MarkSecretAttributes makes unmarked secrets of the attributes that IsSecretAttribute accepts, and of those that
// contain one. It skips a secret that is part of a public string, such as the physical ID.
func MarkSecretAttributes(data value.Map, public ...string) value.Map {
	secrets := lists.Filter(namedSecrets(data), func(secret value.Value) bool {
		return !slices.ContainsFunc(public, func(text string) bool { return strings.Contains(text, secret.Reveal()) })
	})
	return markQuotes(data, secrets)
}

// namedSecrets returns the members that IsSecretAttribute accepts, at any depth.
func namedSecrets(members value.Map) (secrets []value.Value) {
	for name, member := range members {
		for _, v := range member.AsList() {
			if text, _ := v.Str(); IsSecretAttribute(name, text) {
				secrets = append(secrets, v.AsUnmarked())
			}
			secrets = append(secrets, namedSecrets(v.Fields())...)
		}
	}
	return secrets
}

// MarkResponse marks the secrets in the attributes of a handler's response, and remembers them for Mask. An attribute
// that contains a secret property is as secret as that property (S32).
func (s *Secrets) MarkResponse(data value.Map, physical string) value.Map {
	known := make([]value.Value, 0, len(s.byHash))
	for _, secret := range s.byHash {
		known = append(known, secret)
	}
	data = MarkSecretAttributes(markQuotes(s.Unseal(data), known), physical)
	s.Seal(data)
	return data
}

// markQuotes marks each plain value that contains one of the secrets. The value is unmarked if all of those are.
func markQuotes(data value.Map, secrets []value.Value) value.Map {
	return value.OfMap(data).Rewrite(func(v value.Value) value.Value {
		text, _ := v.Str()
		isQuoted := func(secret value.Value) bool { return secret.Mask(text, "") != text }
		quoted := value.ListOf(lists.Filter(secrets, isQuoted)...)
		if quoted.OnlyUnmarked() && isARN(text) { // The attribute Secret may be only the name of a secret.
			return v
		}
		return v.MadeOf(quoted.Items()...)
	}).Fields()
}
