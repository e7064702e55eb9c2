package session

import (
	"strings"

	"reclaim/engine/support/lazy"
)

var (
	// finalCode matches how services name a quota, or an object that exists: VpcLimitExceeded, TooManyBuckets, DuplicateListener.
	finalCode = lazy.Regexp(`Limit|Quota|TooMany|Exceeded|AlreadyExist|Duplicate`)
	// finalText matches the same under a general code, and a request that breaks the API's model or the type's schema.
	finalText = lazy.Regexp(`(?i)\bquota\b|limit ?exceeded|maximum number of|already exists|` +
		`validation errors? detected|model validation failed`)
	deniedAction = lazy.Regexp(`not authorized to perform: [\w-]+:(\w+)`)
	// byResource matches a denial that a setting of the resource has caused, which may just have changed.
	byResource = lazy.Regexp(`resource-based policy|public access`)
)

// Final reports whether a service's refusal of an operation cannot be due to a dependency that is too new (S14).
// A wrong "no" only delays the failure, so each pattern must be sure.
func Final(operation, code, message string) bool {
	return finalCode().MatchString(code) || finalText().MatchString(message) || deniesCaller(operation, message)
}

// deniesCaller reports whether IAM refuses the very call that was sent. The caller's rights are no dependency of a resource.
// A new role that lacks a right is named with another action, which the service tried in its name.
func deniesCaller(operation, message string) bool {
	denied := deniedAction().FindStringSubmatch(message)
	return denied != nil && strings.EqualFold(denied[1], operation) && !byResource().MatchString(message)
}
