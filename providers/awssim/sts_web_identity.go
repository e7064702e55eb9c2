package awssim

import (
	"net/http"
	"net/url"
	"slices"
	"strings"
)

const (
	webIdentityOperation = "AssumeRoleWithWebIdentity"
	managedPolicyType    = "AWS::IAM::ManagedPolicy"
)

// isWebIdentityCall reports whether a request's body is that of the only call that needs no signature.
func isWebIdentityCall(body []byte) bool {
	form, err := url.ParseQuery(string(body))
	return err == nil && form.Get("Action") == webIdentityOperation
}

// assumeRoleWithWebIdentity signs a CI job in. The token is not a JWT, but only its subject, such as
// repo:acme/shop:pull_request. The session is restricted to the role's policies, with the limits of Restrict.
func (s *Server) assumeRoleWithWebIdentity(c *call) (any, *failure) {
	arn := c.need("RoleArn", anyARNShape)
	name := c.need("RoleSessionName", sessionNameShape)
	if f := c.violations(); f != nil {
		return nil, f
	}
	r := find(s.state.Roles, func(r *Role) bool { return r.ARN == arn })
	if r == nil || !trustsSubject(r.Trust, strings.TrimSpace(c.str("WebIdentityToken"))) {
		return nil, fail("AccessDenied", http.StatusForbidden, "Not authorized to perform sts:%s", webIdentityOperation)
	}
	return s.startSession(c, r, name, defaultSession, newRestriction(s.joinedPolicies(c, r))), nil
}

// trustsSubject reports whether a trust policy has a condition on the token's subject that the subject meets.
func trustsSubject(trust, subject string) bool {
	_, statements, f := parsePolicy(trust)
	return f == nil && slices.ContainsFunc(statements, func(st statement) bool {
		actions, _ := oneOrMore(st["Action"])
		if st.effect() != "Allow" || !matchesAction(actions, "sts:"+webIdentityOperation) {
			return false
		}
		conditions := jsonMembers(st["Condition"])
		matches := func(pattern string) bool { return matchesWildcards(pattern, subject) }
		return slices.ContainsFunc(st.principals("Federated"), func(provider string) bool {
			_, issuer, _ := strings.Cut(provider, ":oidc-provider/")
			exact, _ := oneOrMore(jsonMembers(conditions["StringEquals"])[issuer+":sub"])
			patterns, _ := oneOrMore(jsonMembers(conditions["StringLike"])[issuer+":sub"])
			return slices.Contains(exact, subject) || slices.ContainsFunc(patterns, matches)
		})
	})
}

// joinedPolicies returns one policy with the statements of a role's inline and customer managed policies.
func (s *Server) joinedPolicies(c *call, r *Role) string {
	var documents []string
	for _, document := range r.Inline {
		documents = append(documents, document)
	}
	for _, arn := range r.Attached {
		if p := s.findPolicy(arn); p != nil {
			documents = append(documents, p.Document)
		}
		if p := s.resource(&call{account: r.Account, now: c.now}, managedPolicyType, arn); p != nil {
			documents = append(documents, string(mustJSON(p.Model["PolicyDocument"])))
		}
	}
	var all []statement
	for _, document := range documents {
		_, statements, _ := parsePolicy(document) // A document that cannot be parsed grants nothing.
		for _, st := range statements {
			delete(st, "Sid") // Two policies may use the same Sid.
			all = append(all, st)
		}
	}
	return string(mustJSON(map[string]any{"Version": "2012-10-17", "Statement": all}))
}
