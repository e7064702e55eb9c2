package awssim

import (
	"slices"

	"reclaim/providers/awssim/models"
)

// storedPolicy returns a bucket's or queue's policy as the service keeps it. A policy without Version gets the oldest one, and
// the canonical user of an origin access identity becomes its ARN. Sources: IAM's policy grammar, and CloudFront's guide to such identities.
func (s *Server) storedPolicy(c *call, sent string) string {
	policy, err := models.Decode(sent)
	if err != nil || policy["Statement"] == nil {
		return sent
	}
	original := string(mustJSON(policy))
	if policy["Version"] == nil {
		policy["Version"] = "2008-10-17"
	}
	for _, statement := range several(policy, "Statement") {
		s.nameOriginIdentity(c, asObject(asObject(statement)["Principal"]))
	}
	if stored := string(mustJSON(policy)); stored != original {
		return stored
	}
	return sent
}

// nameOriginIdentity rewrites a principal that is nothing but an origin access identity.
func (s *Server) nameOriginIdentity(c *call, principal map[string]any) {
	for _, identity := range s.resources(c, "AWS::CloudFront::CloudFrontOriginAccessIdentity") {
		user := models.Text(identity.Model, "S3CanonicalUserId")
		if len(principal) == 1 && models.Text(principal, "CanonicalUser") == user {
			delete(principal, "CanonicalUser")
			principal["AWS"] = "arn:aws:iam::cloudfront:user/CloudFront Origin Access Identity " + identity.ID
		}
	}
}

// namesNewRole reports whether a policy has a principal that IAM has made too recently for other services to know it.
// AWS also refuses a role that does not exist. The simulated cloud takes that one, because templates name roles of other stacks.
func (s *Server) namesNewRole(c *call, sent string) bool {
	policy, _ := models.Decode(sent) // what is no JSON names nobody
	for _, statement := range several(policy, "Statement") {
		principals := several(asObject(asObject(statement)["Principal"]), "AWS")
		for _, role := range s.state.Roles {
			if slices.Contains(principals, any(role.ARN)) && !s.rolePropagated(c, role.ARN) {
				return true
			}
		}
	}
	return false
}
