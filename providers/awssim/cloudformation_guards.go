package awssim

import (
	"path"
	"slices"

	"reclaim/providers/awssim/models"
)

// guardStack keeps the termination protection, the policy and the rollback triggers that a stack is created with.
func guardStack(c *call, r *Resource) {
	r.Parts = merged(r.Parts, map[string]any{
		"Protected": orText(c.params["EnableTerminationProtection"], "false"),
		"Policy":    c.str("StackPolicyBody"),
		"Rollback":  c.params["RollbackConfiguration"],
	})
}

// rollbackConfiguration is empty for a stack without triggers.
func rollbackConfiguration(r *Resource) tree {
	sent := asObject(r.Parts["Rollback"])
	triggers := mapped(several(sent, "RollbackTriggers"), func(trigger any) any { return tree(asObject(trigger)) })
	if len(triggers) == 0 {
		return tree{}
	}
	return tree{"RollbackTriggers": triggers, "MonitoringTimeInMinutes": sent["MonitoringTimeInMinutes"]}
}

func (s *Server) getStackPolicy(_ *call, r *Resource) (any, *failure) {
	if body := models.Text(r.Parts, "Policy"); body != "" {
		return tree{"StackPolicyBody": body}, nil
	}
	return tree{}, nil
}

func (s *Server) setStackPolicy(c *call, r *Resource) (any, *failure) {
	if _, err := models.Decode(c.str("StackPolicyBody")); err != nil {
		return nil, invalid(c.service, "Error validating stack policy: Invalid stack policy")
	}
	r.Parts = merged(r.Parts, map[string]any{"Policy": c.str("StackPolicyBody")})
	return tree{}, nil
}

// policyRefuses reports whether a Deny of the stack's policy names a resource that a change set modifies. No source says whether
// AWS applies a policy to an edit of DeletionPolicy alone, so the simulator takes the stricter side. It knows no conditions.
func policyRefuses(r *Resource, changes map[string]any) bool {
	policy, _ := models.Decode(models.Text(r.Parts, "Policy")) // most stacks have none
	covers := func(statement map[string]any, member, text string) bool {
		return slices.ContainsFunc(several(statement, member), func(pattern any) bool {
			fits, _ := path.Match(orText(pattern, ""), text)
			return fits || pattern == any("*")
		})
	}
	for _, item := range several(policy, "Statement") {
		statement := asObject(item)
		denies := statement["Effect"] == any("Deny") && statement["Condition"] == nil && covers(statement, "Action", "Update:Modify")
		for id, change := range changes {
			modifies := asObject(change)["Action"] == any("Modify")
			if denies && modifies && covers(statement, "Resource", "LogicalResourceId/"+id) {
				return true
			}
		}
	}
	return false
}
