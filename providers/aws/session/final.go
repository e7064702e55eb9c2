package session

import (
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/support/lazy"
)

var (
	// finalCode matches how services name a quota, or an object that exists: VpcLimitExceeded, TooManyBuckets, DuplicateListener.
	finalCode = lazy.Regexp(`Limit|Quota|TooMany|Exceeded|AlreadyExist|Duplicate`)
	// finalText matches the same under a general code, and a request that breaks the API's model or the type's schema.
	// It must not match "limit exceeded", which Lambda also quotes when EC2 throttles the check of a function's network.
	finalText = lazy.Regexp(`(?i)\bquota\b|maximum number of|already exists|` +
		`validation errors? detected|model validation failed`)
	// invalidContent matches a mistake inside a document, an expression or an archive, or a missing archive. A policy that names a new principal is
	// refused with the same codes, but as "Invalid principal", or by ECR as "failed to satisfy constraint: 'Principal
	// not found'". No pattern here may match those.
	invalidContent = lazy.Regexp(`(?i)syntax errors? in policy|policy failed legacy parsing|invalid json|must be valid json|` +
		`missing required field|has prohibited field|policy has (an )?invalid (action|resource|condition)|` +
		`action does not apply to any resource|must be in ARN format|must be prefaced by a vendor|statement IDs \(SID\)|` +
		`policy statement must contain|policy document (must be version|should not specify)|may only specify STS|` +
		`runtime parameter of \S+ is (no longer|not) supported|failed to satisfy constraint: Member|` +
		`unzipped size must be smaller|could not unzip uploaded file|contains reserved keys|exceeded the 4KB limit|` +
		`invalid state machine definition|(event pattern|ScheduleExpression) is not valid|XML you provided was not well-formed|` +
		`S3 Error Code: NoSuchKey`)
	deniedAction = lazy.Regexp(`not authorized to perform: [\w-]+:(\w+)`)
	// byResource matches a denial that a setting of the resource has caused, which may just have changed.
	byResource = lazy.Regexp(`(?i)resource-based policy|public access`)
	// mayPass matches a message about a change that no record can show: throttling inside the service, work that is
	// under way, or a role that lacks a right, which an administrator may just have granted.
	mayPass = lazy.Regexp(`(?i)throttl|rate exceeded|propagat|\bbeing \w+ed\b|in ?progress|(try again|retry) later|` +
		`role\b.* (does not have|is not authorized)`)
)

// Final reports whether a service's refusal of an operation is certain to last, so that a retry cannot help (S14).
// A wrong "no" only delays the failure, so each pattern must be sure.
func Final(operation, code, message string) bool {
	isFinalText := finalText().MatchString(message) || invalidContent().MatchString(message)
	return finalCode().MatchString(code) || isFinalText || deniesCaller(operation, message)
}

// HintOf returns what a refusal's words suggest about a retry (S14). caller is the ARN of the identity that deploys.
func HintOf(caller, code, message string) resource.Hint {
	switch {
	case caller != "" && strings.Contains(message, caller+" is not authorized"):
		return resource.DeployerDenied
	case mayPass().MatchString(code + " " + message):
		return resource.MayPass
	}
	return ""
}

// deniesCaller reports whether IAM refuses the very call that was sent. The caller's rights are no dependency of a resource.
// A new role that lacks a right is named with another action, which the service tried in its name.
func deniesCaller(operation, message string) bool {
	denied := deniedAction().FindStringSubmatch(message)
	return denied != nil && strings.EqualFold(denied[1], operation) && !byResource().MatchString(message)
}

// DeniesExplicitly reports whether an error message blames a policy's Deny statement. No error code tells that apart
// from a missing permission.
func DeniesExplicitly(message string) bool { return strings.Contains(message, "explicit deny") }
