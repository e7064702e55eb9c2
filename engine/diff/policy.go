package diff

import (
	"strconv"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lazy"
	"reclaim/engine/words"
)

// This file compares IAM policies by meaning. A scalar or a single statement equals a list with only that item.
// Actions, resources, principals and condition values are compared as sets. Statements are compared as a set too, not
// by Sid, so a repeated Sid cannot hide a difference. An account ID equals its :root ARN. A missing Sid equals an empty
// Sid, and also a numeric Sid, which some services add.

var (
	rootARN = lazy.Regexp(`^arn:[a-z0-9-]+:iam::(\d{12}):root$`)
	roleARN = lazy.Regexp(`^arn:[a-z0-9-]+:(iam::\d{12}:role|sts::\d{12}:assumed-role)/`)
	userARN = lazy.Regexp(`^arn:[a-z0-9-]+:iam::\d{12}:user/`)
	apiARN  = lazy.Regexp(`^arn:[a-z0-9-]+:execute-api:[a-z0-9-]+:\d{12}:[a-z0-9]+/`)
	numeric = lazy.Regexp(`^\d+$`)
)

func (c comparer) samePolicy(a, b value.Value) (answer, Caveat) {
	if !both(a, b, value.Object) {
		return c.sameJSON(a, b)
	}
	all := yes
	why := noCaveat
	for _, k := range keys(a.Fields(), b.Fields()) {
		if k == "Statement" {
			all, why = weaker(all, why)(c.sameSet(a.Get(k).AsList(), b.Get(k).AsList(), c.sameStatement))
			continue
		}
		if k == "Version" && a.Get(k).IsNil() && b.Get(k).Reveal() == firstPolicyVersion {
			continue
		}
		all, why = weaker(all, why)(c.sameQuoted(a.Get(k), b.Get(k)))
	}
	return all, why
}

// firstPolicyVersion is the default Version of an IAM policy. S3 and SQS add it to a policy that has no Version.
const firstPolicyVersion = "2008-10-17"

func (c comparer) sameStatement(a, b value.Value) (answer, Caveat) {
	if !both(a, b, value.Object) {
		return c.sameJSON(a, b)
	}
	all := yes
	why := noCaveat
	for _, k := range keys(a.Fields(), b.Fields()) {
		all, why = weaker(all, why)(c.sameElement(k, a.Get(k), b.Get(k)))
		if all == no {
			return no, noCaveat
		}
	}
	return all, why
}

func (c comparer) sameElement(name string, a, b value.Value) (answer, Caveat) {
	switch name {
	case "Sid":
		return c.sameSid(a, b)
	case "Action", "NotAction":
		return c.sameScalars(a, b, c.sameAction)
	case "Resource", "NotResource":
		return c.sameScalars(a, b, c.sameResource)
	case "Principal", "NotPrincipal":
		if showsCanonicalUsers(a, b) {
			return unsure, canonicalUser
		}
		return c.sameMembers(a, b, func(kind string, x, y value.Value) (answer, Caveat) {
			if kind == "AWS" {
				return c.sameScalars(x, y, c.samePrincipal)
			}
			return c.sameScalars(x, y, c.sameJSON)
		})
	case "Condition":
		return c.sameMembers(a, b, func(_ string, x, y value.Value) (answer, Caveat) {
			return c.sameMembers(x, y, func(_ string, x, y value.Value) (answer, Caveat) {
				return c.sameScalars(x, y, c.sameQuoted)
			})
		})
	}
	return c.sameJSON(a, b)
}

// showsCanonicalUsers reports whether the read has one extra AWS principal instead of each CanonicalUser that was sent.
// S3 returns an origin access identity or an account as an ARN that cannot be derived from its canonical ID.
func showsCanonicalUsers(sent, read value.Value) bool {
	count := func(v value.Value, kind string) int { return len(v.Get(kind).AsList()) }
	canonical := count(sent, "CanonicalUser")
	return canonical > 0 && count(read, "CanonicalUser") == 0 && count(read, "AWS") == count(sent, "AWS")+canonical
}

// sameAction compares two policy actions case-insensitively, as IAM does.
func (c comparer) sameAction(a, b value.Value) (answer, Caveat) {
	if both(a, b, value.String) {
		return answerOf(strings.EqualFold(a.Reveal(), b.Reveal())), noCaveat
	}
	return c.sameJSON(a, b)
}

// sameResource compares two Resource entries of a policy. API Gateway expands execute-api:/path to a full ARN, so both
// forms are equal.
func (c comparer) sameResource(a, b value.Value) (answer, Caveat) {
	if a.IsScalar() && b.IsScalar() &&
		apiARN().ReplaceAllString(a.Reveal(), "execute-api:/") == apiARN().ReplaceAllString(b.Reveal(), "execute-api:/") {
		return yes, noCaveat
	}
	return c.sameJSON(a, b)
}

func (c comparer) sameSid(a, b value.Value) (answer, Caveat) {
	if noSid(a) && noSid(b) {
		return yes, noCaveat
	}
	// Some services number the statements that have no Sid.
	numbered := func(none, sid value.Value) bool { return noSid(none) && numeric().MatchString(sid.Reveal()) }
	if numbered(a, b) || numbered(b, a) {
		return yes, noCaveat
	}
	return c.sameQuoted(a, b)
}

func noSid(v value.Value) bool {
	return v.IsNil() || (v.Kind() == value.String && v.Reveal() == "")
}

// sameMembers compares two objects that must have the same member names. Anything else, such as "*" for all principals,
// is compared as it is written.
func (c comparer) sameMembers(a, b value.Value, eq func(name string, x, y value.Value) (answer, Caveat)) (answer, Caveat) {
	if !both(a, b, value.Object) {
		return c.sameJSON(a, b)
	}
	all := yes
	why := noCaveat
	for _, k := range keys(a.Fields(), b.Fields()) {
		x, inA := a.Fields()[k]
		y, inB := b.Fields()[k]
		if inA != inB {
			return no, noCaveat
		}
		all, why = weaker(all, why)(eq(k, x, y))
	}
	return all, why
}

// sameScalars compares two policy elements as sets. Each may be a single value or a list. A list that was hashed as a
// whole can be compared only by its hash.
func (c comparer) sameScalars(a, b value.Value, eq itemsEqual) (answer, Caveat) {
	if a.IsNil() != b.IsNil() {
		return no, noCaveat
	}
	hashAndList := func(x, y value.Value) bool { return x.Kind() == value.Hash && y.Kind() == value.List }
	if hashAndList(a, b) || hashAndList(b, a) {
		// If the list has one item, the hash may be of that item alone, so continue to the set comparison.
		if res, why := c.sameHash(&resource.Field{}, a, b); res == yes || len(a.Items())+len(b.Items()) != 1 {
			return res, why
		}
	}
	return c.sameSet(a.AsList(), b.AsList(), eq)
}

// sameQuoted compares values that a service returns as strings: false and "false", 10 and "10" are equal.
func (c comparer) sameQuoted(a, b value.Value) (answer, Caveat) {
	if a.IsScalar() && b.IsScalar() {
		return answerOf(sameScalar(&resource.Field{Type: resource.TString}, a, b)), noCaveat
	}
	return c.sameJSON(a, b)
}

// samePrincipal compares two AWS principals. IAM shows a deleted role or user as a unique ID (AROA… or AIDA…). Such an
// ID equals an ARN only if the principal with that ARN currently has the ID.
func (c comparer) samePrincipal(a, b value.Value) (answer, Caveat) {
	if !a.IsScalar() || !b.IsScalar() {
		return c.sameJSON(a, b)
	}
	x := account(a.Reveal())
	y := account(b.Reveal())
	switch {
	case x == y:
		return yes, noCaveat
	case shownAsID(x, y):
		return c.sameLive(x, y)
	case shownAsID(y, x):
		return c.sameLive(y, x)
	}
	return no, noCaveat
}

// PrincipalRespelled reports whether two reads of a policy differ only in that one shows a principal's unique ID where
// the other has an ARN. AWS shows the ID without any policy edit when the role or user is deleted, and briefly after it
// is created.
func PrincipalRespelled(before, after value.Value) bool {
	if before.HasSensitive() || after.HasSensitive() {
		return false
	}
	same, why := comparer{literal: true}.samePolicy(before, after)
	return same == unsure && why == principalID
}

// sameLive compares an ARN with a unique ID, using the read's list of roles. That list covers only our account.
func (c comparer) sameLive(arn, id string) (answer, Caveat) {
	p := c.principals
	if p == nil || !strings.Contains(arn, ":iam::"+p.Account+":role/") {
		return unsure, principalID
	}
	switch live, ok := p.Live[id]; {
	case !ok:
		return unsure, principalID
	case live == arn:
		return yes, noCaveat
	}
	return no, noCaveat
}

// unresolved returns a reason if a policy shows the ID of a deleted role.
func (c comparer) unresolved(f *resource.Field, observed value.Value) words.Code {
	if f.Equal != resource.IAMPolicy || c.principals == nil {
		return ""
	}
	for id, arn := range c.principals.Live {
		if arn == "" && strings.Contains(observed.String(), strconv.Quote(id)) {
			return words.FieldPrincipalGone
		}
	}
	return ""
}

// shownAsID reports whether id is a unique ID of the kind that IAM shows in place of this ARN.
func shownAsID(arn, id string) bool {
	switch {
	case strings.HasPrefix(id, "AROA"):
		return roleARN().MatchString(arn)
	case strings.HasPrefix(id, "AIDA"):
		return userARN().MatchString(arn)
	}
	return false
}

// account returns the account ID of a :root ARN; anything else as it is.
func account(principal string) string {
	if m := rootARN().FindStringSubmatch(principal); m != nil {
		return m[1]
	}
	return principal
}
