package iam

import (
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/native"
	"reclaim/providers/aws/prop"
)

// AttachmentType is the name of the type, which CloudFormation does not have.
const AttachmentType = "Reclaim::IAM::RolePolicyAttachment"

func attachmentSchema() *resource.Schema {
	return &resource.Schema{
		Doc: "Attaches one managed policy to one role, which may be outside this stack. A role's own ManagedPolicyArns and an " +
			"attachment leave each other's policies alone; one that both name is refused.",
		Identity: resource.Upsert,
		Space:    resource.PerAccount,
		Key:      []string{"RoleName", "PolicyArn"},
		FoldKey:  true,
		MemberOf: &resource.Member{
			Type:  RoleType,
			Param: "ManagedPolicyArns",
			Owner: "RoleName",
			By:    []string{"PolicyArn"},
		},
		Params: prop.All(
			entityName("RoleName", "Name of the role.", roleNameMax).Key().Required(),
			prop.Text("PolicyArn", "Exact ARN of the managed policy.").Key().Required().Between(20, 2048).Pattern(`arn:[^|\s]+`),
		),
	}
}

// attachment is immutable, and has neither tags nor identity.
func attachment(*api.Client) native.Type {
	read := listAttached
	read.Members = func(m value.Map) value.Map { return m.Without("PolicyArn") }
	read.Pick = func(answer, at value.Map) value.Map {
		return native.First(answer[read.Items], func(p value.Map) bool {
			return p.Text("PolicyArn") == at.Text("PolicyArn")
		})
	}
	return native.Type{
		SilentCreate: true,
		Create:       native.Op{Name: "AttachRolePolicy"},
		Read:         read,
		Refused:      adviseIfFull,
		Delete:       native.Op{Name: "DetachRolePolicy"},
	}
}
