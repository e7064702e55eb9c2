package awssim

import (
	"slices"
	"strings"
	"time"

	"reclaim/providers/aws/registry"
	"reclaim/providers/awssim/models"
)

// remembered is how long references to a deleted object are refused.
const remembered = time.Hour

// refuseReferences refuses a create with a role or an instance profile that cannot be used yet, or a deleted parent.
func (s *Server) refuseReferences(c *call, t *registry.Type, model map[string]any) *failure {
	for _, path := range models.Of(t.Name).Roles {
		if arn := models.Text(model, path); strings.HasPrefix(arn, "arn:aws:iam::"+c.account+":role/") && !s.rolePropagated(c, arn) {
			return fail("InvalidRequest", 0, "The service is not authorized to assume the provided role: %s", arn)
		}
	}
	if f := s.refuseNewProfile(c, t.Name, model); f != nil {
		return f
	}
	for _, gone := range s.state.Resources {
		if gone.exists(c.now) || gone.Account != c.account {
			continue
		}
		habits := models.Of(gone.Type)
		for _, link := range slices.Concat(habits.HeldBy, habits.Owns) {
			if link.Type == t.Name && gone.namedIn(model[link.Property]) && s.resource(c, gone.Type, gone.ID) == nil {
				return fail("InvalidRequest", 0, "%s %s does not exist", gone.Type, gone.ID)
			}
		}
	}
	return nil
}

// rolePropagated reports whether a role has been there long enough for every service to know it.
func (s *Server) rolePropagated(c *call, arn string) bool {
	since := c.now.Add(-s.takes("role"))
	if slices.ContainsFunc(s.state.Roles, func(r *Role) bool { return r.ARN == arn && !r.CreatedAt.After(since) }) {
		return true
	}
	return slices.ContainsFunc(s.state.Resources, func(r *Resource) bool {
		isRole := r.Type == "AWS::IAM::Role" && r.Model["Arn"] == any(arn)
		return isRole && r.exists(c.now) && !r.CreatedAt.After(since)
	})
}

// grantedLately reports whether a role got a policy so recently that other services do not see it yet.
func (s *Server) grantedLately(c *call, roleARN string) bool {
	since := c.now.Add(-s.takes("role"))
	for _, r := range slices.Backward(s.log) {
		if !r.At.After(since) {
			break
		}
		grants := r.Operation == "PutRolePolicy" || r.Operation == "AttachRolePolicy"
		toRole := r.Account == c.account && strings.HasSuffix(roleARN, "/"+r.Target)
		if grants && r.Executed && toRole {
			return true
		}
	}
	return false
}

// protection names the setting that keeps an object from being deleted, "" for none.
func protection(model map[string]any) string {
	for _, name := range []string{"DeletionProtection", "DeletionProtectionEnabled", "DisableApiTermination", "TerminationProtectionEnabled"} {
		if v := model[name]; v == true || v == any("ACTIVE") {
			return name
		}
	}
	for _, replica := range several(model, "Replicas") {
		if setting := protection(asObject(replica)); setting != "" {
			return setting
		}
	}
	attributes := tagPairs(model["LoadBalancerAttributes"]) // a list of Key and Value, too
	if attributes["deletion_protection.enabled"] == any("true") {
		return "deletion_protection.enabled"
	}
	return ""
}
