package iam_test

import (
	"fmt"
	"testing"

	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/native"
	"reclaim/providers/aws/types/iam"
	"reclaim/providers/providertest"
)

func doc(t testing.TB, text string) value.Value {
	t.Helper()
	v, err := value.ParseJSON([]byte(text))
	if err != nil {
		t.Fatal(err)
	}
	return v
}

func trustOf(t testing.TB, service string) value.Value {
	return doc(t, `{"Version":"2012-10-17","Statement":[{"Effect":"Allow","Principal":{"Service":"`+service+`"},"Action":"sts:AssumeRole"}]}`)
}

func allow(t testing.TB, action, res string) value.Value {
	return doc(t, `{"Version":"2012-10-17","Statement":[{"Effect":"Allow","Action":"`+action+`","Resource":"`+res+`"}]}`)
}

func inline(t testing.TB, name, action string) value.Value {
	return value.OfMap(value.Map{"PolicyName": value.Of(name), "PolicyDocument": allow(t, action, "arn:aws:s3:::ledger/*")})
}

var tag = providertest.Tag

const managed = "arn:aws:iam::aws:policy/"

// roleCase sets every param of a role.
func roleCase(t *testing.T, b *providertest.Backend) providertest.Case {
	return providertest.Case{
		Name:     b.Name,
		Provider: native.Open(b.Session, iam.RoleType),
		Sample: func(n int) value.Map {
			return value.Map{
				"RoleName":                 value.Of(fmt.Sprintf("ledger-worker-%03d", n)),
				"Path":                     value.Of("/ledger/"),
				"AssumeRolePolicyDocument": trustOf(t, "lambda.amazonaws.com"),
				"Description":              value.Of("Writes the ledger"),
				"MaxSessionDuration":       value.Of(7200),
				"MaxSigninSessionDuration": value.Of(86400),
				"ManagedPolicyArns":        value.Of([]string{managed + "ReadOnlyAccess"}),
				"PermissionsBoundary":      value.Of(managed + "PowerUserAccess"),
				"Policies":                 value.ListOf(inline(t, "write", "s3:PutObject"), inline(t, "read", "s3:GetObject")),
				"Tags":                     value.ListOf(tag("team", "ledger"), tag("cost", "42")),
			}
		},
		Changed: value.Map{
			"AssumeRolePolicyDocument": trustOf(t, "ecs-tasks.amazonaws.com"),
			"Description":              value.Of("Writes and reads the ledger"),
			"MaxSessionDuration":       value.Of(10800),
			"MaxSigninSessionDuration": value.Of(172800),
			"ManagedPolicyArns":        value.Of([]string{managed + "SecurityAudit"}),
			"PermissionsBoundary":      value.Of(managed + "ReadOnlyAccess"),
			"Policies":                 value.ListOf(inline(t, "write", "s3:DeleteObject"), inline(t, "list", "s3:ListBucket")),
			"Tags":                     value.ListOf(tag("team", "audit"), tag("stage", "test")),
		},
		Stranger: value.Map{
			"ManagedPolicyArns": value.Of([]string{managed + "SecurityAudit"}),
			"Policies":          value.ListOf(inline(t, "theirs", "s3:GetBucketAcl")),
			"Tags":              value.ListOf(tag("scanner", "seen")),
		},
		Together: []string{"Description", "MaxSessionDuration", "MaxSigninSessionDuration"},
		Absent:   resource.Key{"RoleName": "nobody-here"},
		Busy:     "ConcurrentModification", CreateOp: "CreateRole", DeleteOp: "DeleteRole", ReadOp: "GetRole", ListOp: "ListRoles", Page: 100,
		Parts: map[string]string{
			"ListRoleTags": "Tags", "ListRolePolicies": "Policies", "GetRolePolicy": "Policies", "ListAttachedRolePolicies": "ManagedPolicyArns",
		},
		Backend: b,
	}
}

func TestRole(t *testing.T) {
	providertest.Run(t, roleCase(t, providertest.Sim(t)))
}

func TestMoto(t *testing.T) {
	b := providertest.Moto(t, testtool.ManagedPolicies)
	t.Run("Role", func(t *testing.T) {
		c := roleCase(t, b)
		c.Page = 5 // slow: a full page takes moto ten seconds
		c.Lacks = map[string]string{"MaxSigninSessionDuration": "moto does not keep it"}
		providertest.Run(t, c)
	})
	t.Run("RolePolicyAttachment", func(t *testing.T) {
		providertest.Run(t, attachmentCase(t, b))
	})
	t.Run("InstanceProfile", func(t *testing.T) {
		c := profileCase(t, b)
		c.Page = 5
		providertest.Run(t, c)
	})
	t.Run("InlinePolicies", func(t *testing.T) {
		inlinePolicies(t, b)
	})
}
