package pipeline

import (
	"slices"
	"strings"

	"reclaim/engine/model/access"
	"reclaim/engine/model/names"
	"reclaim/engine/support/lists"
)

// Role is one of a pipeline's two IAM roles.
type Role string

// The roles. Each value ends the role's name in IAM.
const (
	Planner  Role = "plan"
	Deployer Role = "deploy"
)

// Roles lists both roles.
var Roles = []Role{Planner, Deployer}

// logicalIDs are the IDs of the roles in the setup template.
var logicalIDs = map[Role]string{Planner: "Plan", Deployer: "Deploy"}

func (s Spec) roleName(role Role) string { return s.Name + "-" + string(role) }

// Policies holds what each role is allowed, or needs to be allowed.
type Policies map[Role][]access.Statement

// A Permission lets a role call one action on one resource.
type Permission struct {
	Role     Role   `json:"role"`
	Action   string `json:"action"`
	Resource string `json:"resource"`
	// ReadsSecrets is set if the permission lets the code of a pull request read secrets or data.
	ReadsSecrets bool `json:"readsSecrets,omitempty"`
}

// secretReads are the actions that reveal secrets or data if they are allowed on every resource. SSM's are not among
// them, because a planner that has those is denied the decryption of SecureStrings.
var secretReads = []string{
	"apigateway:GET", "appsync:ListApiKeys", "cognito-idp:DescribeIdentityProvider", "cognito-idp:DescribeUserPoolClient",
	"cassandra:Select", "dynamodb:BatchGetItem", "dynamodb:GetItem", "dynamodb:Query", "dynamodb:Scan", "kms:Decrypt",
	"lambda:GetFunction", "lambda:GetFunctionConfiguration", "s3:GetObject", "s3:GetObjectVersion",
	"secretsmanager:BatchGetSecretValue", "secretsmanager:GetSecretValue",
}

// Beyond returns the permissions in p that granted does not cover.
func (p Policies) Beyond(granted Policies) []Permission {
	beyond := []Permission{}
	seen := map[Permission]bool{}
	for _, role := range Roles {
		for _, needed := range permissionsOf(role, p[role]) {
			if !seen[needed] && !slices.ContainsFunc(granted[role], needed.isAllowedBy) {
				beyond = append(beyond, needed)
			}
			seen[needed] = true
		}
	}
	return beyond
}

func permissionsOf(role Role, statements []access.Statement) (permissions []Permission) {
	for _, statement := range lists.Filter(statements, access.Statement.Allows) {
		for _, resource := range statement.Resource {
			for _, action := range statement.Action {
				readsSecrets := role == Planner && resource == "*" && slices.Contains(secretReads, action)
				permissions = append(permissions, Permission{role, action, resource, readsSecrets})
			}
		}
	}
	return permissions
}

// isAllowedBy treats a * in the permission as a character, so only a pattern that is at least as wide covers it.
func (p Permission) isAllowedBy(statement access.Statement) bool {
	coversAction := func(pattern string) bool {
		if !strings.Contains(pattern, "*") {
			return strings.EqualFold(pattern, p.Action)
		}
		return names.Glob(strings.ToLower(pattern))(strings.ToLower(p.Action))
	}
	coversResource := func(pattern string) bool { return pattern == p.Resource || names.Glob(pattern)(p.Resource) }
	return slices.ContainsFunc(statement.Action, coversAction) && slices.ContainsFunc(statement.Resource, coversResource)
}

// SecretReads returns the actions of the permissions that read secrets.
func SecretReads(permissions []Permission) (actions []string) {
	for _, p := range permissions {
		if p.ReadsSecrets {
			actions = append(actions, p.Action)
		}
	}
	return actions
}
