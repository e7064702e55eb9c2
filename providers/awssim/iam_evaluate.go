package awssim

import (
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// arnLike implements the ArnLike operator, which matches wildcards within each of the six parts.
func arnLike(pattern, arn string) bool {
	want := strings.SplitN(pattern, ":", 6)
	have := strings.SplitN(arn, ":", 6)
	if len(want) != 6 || len(have) != 6 {
		return false
	}
	for i := range want {
		if !matchesWildcards(want[i], have[i]) {
			return false
		}
	}
	return true
}

// matchesWildcards matches a text with a pattern of * and ?.
func matchesWildcards(pattern, text string) bool {
	// Each call is compared with every action of a policy, and few of those get as far as a regular expression.
	wildcard := strings.IndexAny(pattern, "*?")
	if wildcard < 0 {
		return pattern == text
	}
	if !strings.HasPrefix(text, pattern[:wildcard]) {
		return false
	}
	quoted := regexp.QuoteMeta(pattern)
	quoted = strings.NewReplacer(`\*`, `.*`, `\?`, `.`).Replace(quoted)
	return regexp.MustCompile(`^(?s:` + quoted + `)$`).MatchString(text)
}

// matchesAction reports whether one of the patterns matches, regardless of case, as actions are compared.
func matchesAction(patterns []string, v string) bool {
	for _, p := range patterns {
		if matchesWildcards(strings.ToLower(p), strings.ToLower(v)) {
			return true
		}
	}
	return false
}

// trustsService reports whether a trust policy lets a service assume the role unconditionally.
func trustsService(document, service string) bool {
	_, statements, f := parsePolicy(document)
	if f != nil {
		return false
	}
	allowed := false
	for _, st := range statements {
		services := st.principals("Service")
		actions, _ := oneOrMore(st["Action"])
		if !slices.Contains(services, service) || !matchesAction(actions, "sts:AssumeRole") {
			continue
		}
		if st.effect() == "Deny" {
			return false
		}
		if st["Condition"] == nil {
			allowed = true
		}
	}
	return allowed
}

// grantsOf evaluates an identity policy. Conditional statements grant nothing, and NotAction and NotResource are ignored.
// via is the service that calls KMS for the caller, or "". Of a Deny's conditions, only one on that service can fail.
func grantsOf(document, action, resource, via string) (grants, denies bool) {
	_, statements, f := parsePolicy(document)
	if f != nil {
		return false, false
	}
	for _, st := range statements {
		actions, _ := oneOrMore(st["Action"])
		resources, _ := oneOrMore(st["Resource"])
		about := slices.ContainsFunc(resources, func(p string) bool {
			return matchesWildcards(p, resource) || matchesWildcards(p, strings.TrimSuffix(resource, ":log-stream:x"))
		})
		if !matchesAction(actions, action) || !about {
			continue
		}
		switch {
		case st.effect() == "Deny":
			_, isOnThisPath := st.tests("kms:ViaService", via)
			denies = denies || isOnThisPath
		case st["Condition"] == nil:
			grants = true
		}
	}
	return grants, denies
}

// RoleAllows reports whether a role's inline and customer managed policies allow an action. A deleted role allows nothing.
func (st State) RoleAllows(roleARN, action, resource string) bool {
	r := find(st.Roles, func(r *Role) bool { return r.ARN == roleARN })
	if r == nil {
		return false
	}
	grants, denies := st.grantsOfRole(r, action, resource)
	return grants && !denies
}

// grantsOfRole is grantsOf for all inline and customer managed policies of a role.
func (st State) grantsOfRole(r *Role, action, resource string) (grants, denies bool) {
	documents := slices.Collect(maps.Values(r.Inline))
	for _, p := range st.Policies {
		if slices.Contains(r.Attached, p.ARN) {
			documents = append(documents, p.Document)
		}
	}
	for _, document := range documents {
		isGranted, isDenied := grantsOf(document, action, resource, "")
		grants = grants || isGranted
		denies = denies || isDenied
	}
	return grants, denies
}

// tests reports whether a statement has a condition on a key, and whether a value meets all those conditions.
func (st statement) tests(key, text string) (isTested, isMet bool) {
	isMet = true
	for operator, keys := range jsonMembers(st["Condition"]) {
		wanted, _ := oneOrMore(jsonMembers(keys)[key])
		if len(wanted) == 0 {
			continue
		}
		switch strings.TrimSuffix(operator, "IfExists") {
		case "Null":
			isTested = true
			isMet = isMet && slices.Contains(wanted, strconv.FormatBool(text == ""))
		case "StringEquals":
			isTested = true
			isMet = isMet && slices.Contains(wanted, text)
		case "StringLike":
			isTested = true
			isMet = isMet && slices.ContainsFunc(wanted, func(pattern string) bool { return matchesWildcards(pattern, text) })
		}
	}
	return isTested, isMet
}

// assumable reports whether a trust policy allows a service to assume its role.
func assumable(policy, service string) bool {
	_, statements, f := parsePolicy(policy)
	return f == nil && slices.ContainsFunc(statements, func(st statement) bool {
		return st.effect() == "Allow" && slices.Contains(st.principals("Service"), service)
	})
}

// trustsCaller matches the caller by account, ARN or *. It assumes that conditions are met.
func (s *Server) trustsCaller(policy string, c *call) bool {
	arn, _ := c.who()
	if c.session != nil { // a role is trusted by its own ARN
		arn = strings.Replace(arn, ":sts:", ":iam:", 1)
		arn = strings.Replace(arn, ":assumed-role/", ":role/", 1)
		arn, _, _ = strings.CutLast(arn, "/") // The session's name goes.
	}
	callerNames := []string{"*", c.account, "arn:aws:iam::" + c.account + ":root", arn}
	isCaller := func(principal string) bool { return slices.Contains(callerNames, principal) }
	assumes := func(action string) bool { return action == "*" || action == "sts:*" || action == "sts:AssumeRole" }
	_, statements, f := parsePolicy(policy)
	if f != nil {
		return false
	}
	for _, st := range statements {
		actions, _ := oneOrMore(st["Action"])
		if st.effect() != "Allow" || !slices.ContainsFunc(actions, assumes) {
			continue
		}
		bare, _ := jsonText(st["Principal"])
		if bare == "*" || slices.ContainsFunc(st.principals("AWS"), isCaller) {
			return true
		}
	}
	return false
}
