package session

import (
	"reclaim/engine/model/resource"
	"reclaim/engine/support/lazy"
)

var (
	// onlyOne matches Cognito's "User pool already has a domain configured", and the like.
	onlyOne = lazy.Regexp(`(?i)already has an? |only one .*\b(allowed|per)\b|can only have one|(cannot|can't) have more than one`)
	// duplicate matches a code or a message that says that the new object would repeat an existing one.
	duplicate = lazy.Regexp(`(?i)already ?(exist|associated|attached|in use)|^Duplicate`)
)

// ConflictIn returns the conflict that a service's refusal describes, or "".
func ConflictIn(code, message string) resource.Conflict {
	switch {
	case onlyOne().MatchString(message):
		return resource.OnlyOne
	case duplicate().MatchString(code), duplicate().MatchString(message):
		return resource.Duplicate
	}
	return ""
}
