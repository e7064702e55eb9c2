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

// assumeRoleWithWebIdentity signs a CI job in. The session is restricted to the role's policies, with the limits of Restrict.
func (s *Server) assumeRoleWithWebIdentity(c *call) (any, *failure) {
	arn := c.need("RoleArn", anyARNShape)
	name := c.need("RoleSessionName", sessionNameShape)
	if f := c.violations(); f != nil {
		return nil, f
	}
	r := find(s.state.Roles, func(r *Role) bool { return r.ARN == arn })
	if r == nil || !trustsToken(r.Trust, claimsOf(c.str("WebIdentityToken"))) {
		return nil, fail("AccessDenied", http.StatusForbidden, "Not authorized to perform sts:%s", webIdentityOperation)
	}
	return s.startSession(c, r, name, defaultSession, newRestriction(s.joinedPolicies(c, r))), nil
}

// claimsOf reads a token, which is not a JWT. Its first line is the subject, such as repo:acme/shop:pull_request. Each
// further line is another claim, such as ref=refs/heads/main.
func claimsOf(token string) map[string]string {
	lines := strings.Split(strings.TrimSpace(token), "\n")
	claims := map[string]string{"sub": lines[0]}
	for _, line := range lines[1:] {
		name, text, _ := strings.Cut(line, "=")
		claims[name] = text
	}
	return claims
}

// trustsToken reports whether a trust policy has a condition on the token's subject, and the token meets the conditions
// on all of its claims.
func trustsToken(trust string, claims map[string]string) bool {
	_, statements, f := parsePolicy(trust)
	return f == nil && slices.ContainsFunc(statements, func(st statement) bool {
		actions, _ := oneOrMore(st["Action"])
		if st.effect() != "Allow" || !matchesAction(actions, "sts:"+webIdentityOperation) {
			return false
		}
		return slices.ContainsFunc(st.principals("Federated"), func(provider string) bool {
			_, issuer, _ := strings.Cut(provider, ":oidc-provider/")
			for name, text := range claims {
				isTested, isMet := st.tests(issuer+":"+name, text)
				if !isMet || (name == "sub" && !isTested) {
					return false
				}
			}
			return true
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
