package awssim

import (
	"encoding/json"
	"regexp"
	"slices"
	"strings"
)

// arnLike implements the ArnLike operator, which matches wildcards within each of the six parts.
func arnLike(pattern, arn string) bool {
	want, have := strings.SplitN(pattern, ":", 6), strings.SplitN(arn, ":", 6)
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
		var effect string
		var kinds map[string]json.RawMessage
		json.Unmarshal(st["Effect"], &effect)   //nolint:errcheck // it was checked when the policy was accepted
		json.Unmarshal(st["Principal"], &kinds) //nolint:errcheck // a bare * names no service
		services, _ := oneOrMore(kinds["Service"])
		actions, _ := oneOrMore(st["Action"])
		if !slices.Contains(services, service) || !matchesAction(actions, "sts:AssumeRole") {
			continue
		}
		if effect == "Deny" {
			return false
		}
		allowed = allowed || st["Condition"] == nil
	}
	return allowed
}

// grantsOf evaluates an identity policy. Conditional statements grant nothing, and NotAction and NotResource are ignored.
func grantsOf(document, action, resource string) (grants, denies bool) {
	_, statements, f := parsePolicy(document)
	if f != nil {
		return false, false
	}
	for _, st := range statements {
		var effect string
		json.Unmarshal(st["Effect"], &effect) //nolint:errcheck // it was checked when the policy was accepted
		actions, _ := oneOrMore(st["Action"])
		resources, _ := oneOrMore(st["Resource"])
		about := slices.ContainsFunc(resources, func(p string) bool {
			return matchesWildcards(p, resource) || matchesWildcards(p, strings.TrimSuffix(resource, ":log-stream:x"))
		})
		if !matchesAction(actions, action) || !about {
			continue
		}
		grants = grants || effect == "Allow" && st["Condition"] == nil
		denies = denies || effect == "Deny"
	}
	return grants, denies
}

// assumable reports whether a trust policy allows a service to assume its role.
func assumable(policy, service string) bool {
	_, statements, f := parsePolicy(policy)
	return f == nil && slices.ContainsFunc(statements, func(st statement) bool {
		var effect string
		var who struct{ Service any }
		if json.Unmarshal(st["Effect"], &effect) != nil || effect != "Allow" || json.Unmarshal(st["Principal"], &who) != nil {
			return false
		}
		if list, ok := who.Service.([]any); ok {
			return slices.Contains(list, any(service))
		}
		return who.Service == service
	})
}

// trustsCaller matches the caller by account, ARN or *. It assumes that conditions are met.
func (s *Server) trustsCaller(policy string, c *call) bool {
	arn, _ := c.who()
	if c.session != nil { // a role is trusted by its own ARN
		rest := strings.Replace(strings.Replace(arn, ":sts:", ":iam:", 1), ":assumed-role/", ":role/", 1)
		arn = rest[:strings.LastIndex(rest, "/")]
	}
	root := "arn:aws:iam::" + c.account + ":root"
	_, statements, f := parsePolicy(policy)
	return f == nil && slices.ContainsFunc(statements, func(st statement) bool {
		var effect, everyone string
		if json.Unmarshal(st["Effect"], &effect) != nil || effect != "Allow" {
			return false
		}
		if actions, _ := oneOrMore(st["Action"]); !slices.ContainsFunc(actions, func(a string) bool {
			return a == "*" || a == "sts:*" || a == "sts:AssumeRole"
		}) {
			return false
		}
		if json.Unmarshal(st["Principal"], &everyone) == nil {
			return everyone == "*"
		}
		var who map[string]json.RawMessage
		if json.Unmarshal(st["Principal"], &who) != nil {
			return false
		}
		trusted, _ := oneOrMore(who["AWS"])
		return slices.ContainsFunc(trusted, func(p string) bool { return p == "*" || p == c.account || p == root || p == arn })
	})
}
