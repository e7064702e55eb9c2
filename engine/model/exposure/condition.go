package exposure

import (
	"cmp"
	"net/netip"
	"slices"
	"strings"

	"reclaim/engine/support/lists"
)

// A statement for every principal is public unless a condition limits it to known callers. This file follows S3's definition of a
// public policy: the condition must compare a key that identifies the caller with fixed values. aws:SecureTransport, for example,
// keeps nobody out.

// callerKeys are the condition keys that identify a caller, its account or its network, in lower case. The keys without a prefix are
// properties of a Grant.
var callerKeys = []string{
	"aws:principalaccount", "aws:principalarn", "aws:principalorgid", "aws:principalorgpaths", "aws:principalservicename",
	"aws:sourceaccount", "aws:sourcearn", "aws:sourceorgid", "aws:sourceorgpaths", "aws:sourceowner", "aws:userid",
	"aws:sourcevpc", "aws:sourcevpcarn", "aws:sourcevpce", "aws:vpceaccount", "aws:vpceorgid", "aws:vpceorgpaths",
	"kms:calleraccount", "lambda:eventsourcetoken", "s3:dataaccesspointaccount", "s3:dataaccesspointarn",
	"eventsourcetoken", "organizationid", "principalorgid", "sourceaccount", "sourcearn",
}

// matchingOperators fail if a request lacks the key or has another value. Negations, ForAllValues and IfExists let such requests
// pass. A property of a Grant has no operator.
var matchingOperators = []string{"", "arnequals", "arnlike", "bool", "ipaddress", "stringequals", "stringequalsignorecase", "stringlike"}

// LimitsCallers reports whether the change's condition keeps unknown callers out.
func (c Change) LimitsCallers() bool {
	return slices.ContainsFunc(c.Conditions(), Condition.limitsCallers)
}

// limitsCallers reports whether the condition holds only for known callers.
func (c Condition) limitsCallers() bool {
	operator, key := c.operatorAndKey()
	alternatives := lists.Map(c.Values, strings.ToLower)
	hasValues := strings.Join(alternatives, "") != ""
	if !hasValues || !slices.Contains(matchingOperators, strings.TrimPrefix(operator, "foranyvalue:")) {
		return false
	}
	switch {
	case key == "aws:sourceip":
		return !slices.ContainsFunc(alternatives, isWideRange)
	case key == "elasticfilesystem:accessedviamounttarget": // Only the file system's VPC reaches a mount target.
		return slices.Equal(alternatives, []string{"true"})
	case key == "condition": // An event bus policy has the operator, the key and the value in one property.
		return slices.Contains(alternatives, "aws:principalorgid")
	default:
		return slices.Contains(callerKeys, key) && !slices.ContainsFunc(alternatives, matchesAnyOwner)
	}
}

// matchesAnyOwner reports whether a pattern has a wildcard in the part that says whose resource it is. That part is an ARN's account,
// or else the first segment of the name. For example, arn:aws:s3:::logs-* matches a bucket that anyone can create.
func matchesAnyOwner(pattern string) bool {
	const account, name = 4, 5
	owner := pattern
	if arn := strings.SplitN(pattern, ":", name+1); arn[0] == "arn" && len(arn) > name {
		owner = cmp.Or(arn[account], arn[name])
	} else if arn[0] == "arn" {
		return strings.Contains(pattern, "*")
	}
	if end := strings.IndexAny(owner, "/:"); end >= 0 {
		owner = owner[:end]
	}
	return strings.ContainsAny(owner, "*?")
}

// isWideRange reports whether a range of addresses is larger than /8 in IPv4 or /32 in IPv6, which are S3's limits.
func isWideRange(text string) bool {
	prefix, err := netip.ParsePrefix(text)
	switch {
	case err != nil: // It is a single address, or is not known yet.
		return false
	case prefix.Addr().Is4():
		return prefix.Bits() < 8
	default:
		return prefix.Bits() < 32
	}
}
