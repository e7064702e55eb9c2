package iam

import (
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/native"
	"reclaim/providers/aws/prop"
	"reclaim/providers/aws/session"
)

// holders are the params that list who has the policy.
var holders = []string{"Roles", "Users", "Groups"}

// policySchema puts every role, user and group into the key (S43).
func policySchema() *resource.Schema {
	names := func(name, doc string) prop.Prop {
		return entityName(name, doc, groupNameMax).Set().Equal(resource.FoldCase)
	}
	s := inlineSchema("One inline policy, shared by several roles, users and groups. "+inlineNote, names("Roles", "Names of roles."))
	s.Params = append(s.Params, prop.All(names("Users", "Names of users."), names("Groups", "Names of groups."))...)
	s.Key = append(s.Key, "Users", "Groups")
	s.AnyOf = holders
	for _, name := range s.AnyOf {
		s.Param(name).Mode = resource.MemberParam
	}
	s.SameAs = RolePolicyType
	s.CDKNameFlag = "@aws-cdk/aws-iam:importedRoleStackSafeDefaultPolicyName"
	s.Check = checkPolicy
	s.Aliases = []resource.Alias{native.IDIsRef}
	return s
}

// checkPolicy refuses a policy that nobody holds. A list that is not known yet may name somebody.
func checkPolicy(params value.Map) []resource.Problem {
	for _, who := range holders {
		if v := params[who]; v.IsSet() && (v.Kind() != value.List || len(v.Items()) > 0) {
			return nil
		}
	}
	return []resource.Problem{{
		Param: "Roles",
		Text:  "the policy is attached to nothing",
		Hint:  "Set Roles, Users or Groups",
	}}
}

// policy puts one document on every role, user and group that the key names.
var policy = native.Spread{
	Get:     func(at native.Place) api.Request { return policyRequest("Get", at, nil) },
	Put:     func(at native.Place, document string) api.Request { return policyRequest("Put", at, document) },
	Drop:    func(at native.Place) api.Request { return policyRequest("Delete", at, nil) },
	Refused: adviseIfFull,
	Document: func(at native.Place, answer value.Map) (value.Value, error) {
		doc, err := decodeDocument(answer.Text("PolicyDocument"))
		if err != nil {
			err = session.Invalid("read the policy of "+at.Name, "it is not a URL-encoded JSON document")
		}
		return doc, err
	},
}

// policyRequest builds a request such as PutRolePolicy or GetUserPolicy, by the param that lists the holder.
func policyRequest(verb string, at native.Place, document any) api.Request {
	kind := strings.TrimSuffix(at.Over, "s")
	return api.Request{
		Operation: verb + kind + "Policy",
		Members: value.Map{
			kind + "Name":    value.Of(at.Name),
			"PolicyName":     value.Of(at.Key["PolicyName"]),
			"PolicyDocument": value.Of(document),
		},
	}
}
