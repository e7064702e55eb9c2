package session

import (
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/support/lazy"
)

// These patterns match only words about an object that exists. Services also say "only one" and "duplicate" of the
// members of an invalid request, and deleting the old object would not make that request valid.
var (
	// onlyOne matches Cognito's "User pool already has a domain configured", and the like.
	onlyOne = lazy.Regexp(`(?i)already has an? `)
	// duplicate matches a code or a message that says that the new object would repeat an existing one.
	duplicate = lazy.Regexp(`(?i)already ?(exist|associated|attached|in use)`)
)

// ConflictIn returns the conflict that a service's refusal describes, or "".
func ConflictIn(code, message string) resource.Conflict {
	switch {
	case onlyOne().MatchString(message):
		return resource.OnlyOne
	case strings.HasPrefix(code, "Duplicate"), duplicate().MatchString(code), duplicate().MatchString(message):
		return resource.Duplicate
	}
	return ""
}
