package iam

import (
	"time"

	"reclaim/engine/resource"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/native"
)

// CloudFormation's names of the types, which both put inline policies on roles.
const (
	RolePolicyType = "AWS::IAM::RolePolicy"
	PolicyType     = "AWS::IAM::Policy"
)

func rolePolicySchema() *resource.Schema {
	return inlineSchema(RolePolicyType, "One inline policy of one role, which may be outside this stack. "+apart,
		resource.Field{Name: "RoleName", Doc: "Name of the role.", Type: resource.TString, Min: bound(1), Max: bound(roleNameMax), Pattern: namePattern})
}

// apart is how these types live with AWS::IAM::Role.
const apart = "It leaves the role's own Policies alone. A name that both use is refused."

// inlineSchema is what both types have in common: all but how they name the role.
func inlineSchema(typ, doc string, role resource.Field) *resource.Schema {
	role.Required, role.Mode = true, resource.KeyParam
	return &resource.Schema{
		Type:     typ,
		Doc:      doc,
		Identity: resource.Upsert,
		Space:    resource.PerAccount,
		Create:   "PutRolePolicy",
		Delete:   "DeleteRolePolicy",
		Key:      []string{role.Name, "PolicyName"},
		FoldKey:  true,
		MemberOf: &resource.Member{Type: RoleType, Param: "Policies"},
		Ref:      "PolicyName",
		Params: []resource.Field{
			role,
			{Name: "PolicyName", Doc: "Name of the inline policy.", Required: true,
				Type: resource.TString, Mode: resource.KeyParam, Min: bound(1), Max: bound(policyNameMax), Pattern: namePattern},
			{Name: "PolicyDocument", Doc: "What the policy allows and denies.", Required: true,
				Type: resource.TJSON, Mode: resource.Mutable, Equal: resource.IAMPolicy},
		},
		Window:    30 * time.Second,
		Deadlines: resource.Deadlines{Call: 30 * time.Second, Settle: 30 * time.Second, Delete: time.Minute},
	}
}

// rolePolicy has neither tags nor identity: only its document tells it from another policy of the same name.
func rolePolicy(c *api.Client) native.Type {
	put := native.Op{Name: "PutRolePolicy"}
	return native.Type{Schema: rolePolicySchema(), Client: c, Silent: true, Keyless: true, Required: []string{"PolicyDocument"},
		Create: put, Read: native.Op{Name: "GetRolePolicy"}, Delete: native.Op{Name: "DeleteRolePolicy"}, Writes: []native.Write{{Op: put}},
		Seen:    func(o *resource.Observation) { decodeIn(o, o.Params, "PolicyDocument", "PolicyDocument") },
		Refused: dependency,
	}
}
