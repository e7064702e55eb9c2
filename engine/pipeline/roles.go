package pipeline

import (
	"slices"
	"strings"

	"reclaim/engine/model/access"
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
			if !seen[needed] && !needed.isGrantedBy(granted[role]) {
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
				isUnlimited := resource == "*" || strings.HasSuffix(resource, ":function:*") || slices.Contains(access.APIKeys, resource)
				readsSecrets := role == Planner && isUnlimited && slices.Contains(secretReads, action)
				permissions = append(permissions, Permission{role, action, resource, readsSecrets})
			}
		}
	}
	return permissions
}

// isGrantedBy reports whether one of the statements allows all of the permission, and none denies all of it.
func (p Permission) isGrantedBy(statements []access.Statement) bool {
	covering := lists.Filter(statements, p.isCoveredBy)
	denies := func(statement access.Statement) bool { return !statement.Allows() && statement.Condition == nil }
	return slices.ContainsFunc(covering, access.Statement.Allows) && !slices.ContainsFunc(covering, denies)
}

func (p Permission) isCoveredBy(statement access.Statement) bool {
	coversAction := func(pattern string) bool { return access.Covers(strings.ToLower(pattern), strings.ToLower(p.Action)) }
	coversResource := func(pattern string) bool { return access.Covers(pattern, p.Resource) }
	if !slices.ContainsFunc(statement.Action, coversAction) {
		return false
	}
	// An app may have hundreds of fixed names, and matching a pattern is slow.
	return slices.Contains(statement.Resource, p.Resource) || slices.ContainsFunc(statement.Resource, coversResource)
}

// SecretReads returns the actions of the permissions that read secrets.
func SecretReads(permissions []Permission) (actions []string) {
	for _, p := range permissions {
		if p.ReadsSecrets {
			actions = append(actions, p.Action)
		}
	}
	return lists.Unique(actions)
}
