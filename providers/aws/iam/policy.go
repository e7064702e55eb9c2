package iam

import (
	"context"
	"strings"

	"reclaim/engine/resource"
	"reclaim/engine/value"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/native"
	"reclaim/providers/aws/prop"
	"reclaim/providers/aws/session"
)

// policySchema puts every role, user and group into the key (S43).
func policySchema() *resource.Schema {
	names := func(name, doc string) prop.Prop {
		return entityName(name, doc, roleNameMax).Set().Equal(resource.FoldCase)
	}
	s := inlineSchema(PolicyType, "One inline policy, shared by several roles, users and groups. "+inlineNote, names("Roles", "Names of roles."))
	s.Params = append(s.Params, prop.All(names("Users", "Names of users."), names("Groups", "Names of groups."))...)
	s.Key = append(s.Key, "Users", "Groups")
	s.AnyOf = []string{"Roles", "Users", "Groups"}
	for _, name := range s.AnyOf {
		s.Param(name).Mode = resource.MemberParam
	}
	s.SameAs = RolePolicyType
	s.Check = checkPolicy
	s.Unsupported = map[string]string{"Id": "only CloudFormation provides it; use PolicyName"}
	return s
}

func checkPolicy(params value.Map) []resource.Problem {
	for _, who := range []string{"Roles", "Users", "Groups"} {
		if v := params[who]; v.IsSet() && (v.Kind() != value.List || len(v.Items()) > 0) {
			return nil
		}
	}
	return []resource.Problem{{Param: "Roles", Text: "the policy is attached to nothing", Hint: "Set Roles, Users or Groups"}}
}

// policy puts one document on every role, user and group that the key names.
func policy(c *api.Client) native.Spread {
	kind := func(at native.Place) string { return strings.TrimSuffix(at.Over, "s") }
	call := func(ctx context.Context, verb string, at native.Place, document value.Value) (value.Map, session.Reply, error) {
		return c.Call(ctx, api.Request{Operation: verb + kind(at) + "Policy", Once: verb != "Get",
			Members: value.Map{kind(at) + "Name": value.Of(at.Name), "PolicyName": value.Of(at.Key["PolicyName"]), "PolicyDocument": document}})
	}
	return native.Spread{
		Schema: policySchema(), Document: "PolicyDocument", Over: []string{"Roles", "Users", "Groups"},
		Names: func(at native.Place) (put, drop string) {
			return "Put" + kind(at) + "Policy", "Delete" + kind(at) + "Policy"
		},
		Get: func(ctx context.Context, at native.Place) (value.Value, session.Reply, error) {
			answer, reply, err := call(ctx, "Get", at, value.Value{})
			if err != nil {
				return value.Value{}, reply, err
			}
			doc, err := decodeDocument(answer.Text("PolicyDocument"))
			if err != nil {
				err = session.Invalid("read the policy of "+at.Name, "it is not a URL-encoded JSON document")
			}
			return doc, reply, err
		},
		Put: func(ctx context.Context, at native.Place, document string) (session.Reply, error) {
			_, reply, err := call(ctx, "Put", at, value.Of(document))
			return reply, err
		},
		Drop: func(ctx context.Context, at native.Place) error {
			_, _, err := call(ctx, "Delete", at, value.Value{})
			return err
		},
	}.Described()
}
