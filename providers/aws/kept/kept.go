// Package kept says which grants and indexes an update keeps for the code that still needs them (S98); see
// resource.Keeping. A function's own variables and settings are in its provider. Start at Describe.
package kept

import "reclaim/engine/model/resource"

// Describe sets what a type keeps, whichever provider manages it.
func Describe(s *resource.Schema) {
	switch s.Type {
	case "AWS::DynamoDB::Table", "AWS::DynamoDB::GlobalTable":
		s.Keeping = &resource.Keeping{For: resource.WholeStack, Join: joinIndexes}
	case "AWS::IAM::Role":
		s.Keeping = &resource.Keeping{For: resource.RoleUsers, Join: joinPolicies}
		s.RolePolicies = &resource.RolePolicies{Param: policies, Attaches: attached, Fit: fitInRole, IsJoint: isJoint, EditsLimits: editsRole}
	case "AWS::IAM::Policy":
		describePolicy(s, "Roles", joinDocument, fitInRole)
	case "AWS::IAM::RolePolicy":
		describePolicy(s, "RoleName", joinDocument, fitInRole)
	case "AWS::IAM::ManagedPolicy":
		describePolicy(s, "Roles", joinManagedDocument, nil)
	}
}
