package pipeline

import (
	"slices"
	"strings"

	"reclaim/engine/model/access"
)

// The roles that earlier versions generated must keep working, and must pass the check of their permissions.

// optionalActions are those that a deploy can do without, and that those roles may lack. All write tags, except that
// iam:GetRole shows whether a log role is deleted.
var optionalActions = []string{
	"elasticfilesystem:CreateTags", "elasticfilesystem:DeleteTags", "iam:GetRole", "s3:TagResource", "tag:TagResources",
	"tag:UntagResources",
}

// countingActions show, on every resource, whether an orphan is empty. Without them, it is treated as holding data.
var countingActions = []string{"dynamodb:Scan", "ecr:DescribeImages", "logs:DescribeLogStreams"}

func (p Permission) isRequired() bool {
	onlyCounts := p.Resource == "*" && slices.Contains(countingActions, p.Action)
	return !onlyCounts && !slices.Contains(optionalActions, p.Action)
}

// isNeedlessWith reports whether the permission only stands in for one that the role has. Up to 0.6, both roles read a
// secret's attachment with the secret's value, and so need not describe the secret.
func (p Permission) isNeedlessWith(granted Policies) bool {
	readValue := Permission{Action: "secretsmanager:GetSecretValue", Resource: p.Resource}
	return p.Action == "secretsmanager:DescribeSecret" && readValue.isGrantedBy(granted[p.Role])
}

// letsPlannerWrite reports whether the plan role may write to the store, without which version 0.6 cannot plan.
func (s Setup) letsPlannerWrite() bool {
	isLog := func(arn string) bool { return strings.HasSuffix(arn, "/log/*") }
	return slices.ContainsFunc(s.Granted()[Planner], func(statement access.Statement) bool {
		return statement.Allows() && slices.Contains(statement.Action, "s3:PutObject") && slices.ContainsFunc(statement.Resource, isLog)
	})
}
