package iam_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/aws/aws-sdk-go-v2/aws"
	sdk "github.com/aws/aws-sdk-go-v2/service/iam"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/native"
	"reclaim/providers/aws/types/iam"
	"reclaim/providers/awssim"
	"reclaim/providers/providertest"
)

// inlineCase puts many policies on one role, which is created first. Both types do the same, and name the role in their own way.
func inlineCase(t *testing.T, b *providertest.Backend, typ string) providertest.Case {
	p := native.Open(b.Session, typ)
	name := "of-" + strings.ReplaceAll(typ, "::", "-")
	_, err := native.Open(b.Session, iam.RoleType).Create(t.Context(),
		resource.Create{Key: keyOf(name), Params: value.Map{"AssumeRolePolicyDocument": trustOf(t, "lambda.amazonaws.com")}})
	if err != nil {
		t.Fatalf("create role: %v", err)
	}
	holder, role := "RoleName", value.Of(name)
	if typ == iam.PolicyType {
		holder, role = "Roles", value.Of([]string{name})
	}
	return providertest.Case{
		Name:     b.Name,
		Provider: p,
		Sample: func(n int) value.Map {
			return value.Map{holder: role, "PolicyName": value.Of(fmt.Sprintf("write-%03d", n)),
				"PolicyDocument": allow(t, "s3:PutObject", "arn:aws:s3:::ledger/*")}
		},
		Changed:  value.Map{"PolicyDocument": allow(t, "s3:GetObject", "arn:aws:s3:::ledger/*")},
		Absent:   resource.Key{holder: name, "PolicyName": "nothing"},
		CreateOp: "PutRolePolicy", DeleteOp: "DeleteRolePolicy", ReadOp: "GetRolePolicy", Busy: "ConcurrentModification",
		Backend: b,
	}
}

// manyCase is the same policy on a role, a user and a group.
func manyCase(t *testing.T, b *providertest.Backend, one providertest.Case) providertest.Case {
	c := sdk.NewFromConfig(b.Session.AWS())
	if _, err := c.CreateUser(t.Context(), &sdk.CreateUserInput{UserName: aws.String("someone")}); err != nil {
		t.Fatal(err)
	}
	if _, err := c.CreateGroup(t.Context(), &sdk.CreateGroupInput{GroupName: aws.String("staff")}); err != nil {
		t.Fatal(err)
	}
	sample := one.Sample
	one.Name += " on three"
	one.Sample = func(n int) value.Map {
		return sample(n+500).With("Users", value.Of([]string{"someone"})).With("Groups", value.Of([]string{"staff"}))
	}
	one.Disagrees = map[string]string{"create": "what goes on the others goes on the first again"}
	one.DeleteOp, one.ReadOp = "DeleteGroupPolicy", "GetGroupPolicy"
	return one
}

func TestInlinePolicies(t *testing.T) { inlinePolicies(t, providertest.Sim(t)) }

func inlinePolicies(t *testing.T, b *providertest.Backend) {
	for _, typ := range []string{iam.RolePolicyType, iam.PolicyType} {
		t.Run(typ, func(t *testing.T) {
			cases := []providertest.Case{inlineCase(t, b, typ)}
			if typ == iam.PolicyType {
				cases = append(cases, manyCase(t, b, cases[0]))
			}
			providertest.Run(t, cases...)
		})
	}
}

// S2: without the role, the policy is absent.
func TestAPolicyOfARoleThatIsNotThereIsNotThere(t *testing.T) {
	p := native.Open(providertest.Sim(t).Session, iam.RolePolicyType)
	key, params := resource.Key{"RoleName": "gone", "PolicyName": "write"}, value.Map{"PolicyDocument": allow(t, "s3:PutObject", "*")}
	if _, err := p.Read(t.Context(), key); !resource.Is(err, resource.NotFound) {
		t.Errorf("read: %v, want not found", err)
	}
	_, err := p.Create(t.Context(), resource.Create{Key: key, Params: params})
	if !resource.Is(err, resource.NotReady) || !resource.DefinitelyNotExecuted(err) {
		t.Errorf("put without its role: %v, want not ready, and surely not executed", err)
	}
}

// S20: only the document identifies our policy.
func TestAPolicyIsDeletedOnlyAsItWasRecorded(t *testing.T) {
	b := providertest.Sim(t)
	c := inlineCase(t, b, iam.RolePolicyType)
	params := c.Sample(0)
	key, _ := c.Provider.Schema().KeyOf(params, "")
	if _, err := c.Provider.Create(t.Context(), resource.Create{Key: key, Params: params}); err != nil {
		t.Fatal(err)
	}
	err := b.Sim.Do(awssim.Action{Service: "iam", Op: "PutRolePolicy",
		Params: map[string]any{"RoleName": key["RoleName"], "PolicyName": key["PolicyName"],
			"PolicyDocument": `{"Version":"2012-10-17","Statement":[{"Effect":"Deny","Action":"*","Resource":"*"}]}`}})
	if err != nil {
		t.Fatal(err)
	}
	err = c.Provider.Delete(t.Context(), resource.Delete{Key: key, Recorded: params})
	if !resource.Is(err, resource.IdentityMismatch) || len(b.Sim.State().Roles[0].Inline) != 1 {
		t.Errorf("delete: %v, the role holds %v; want another object, and nothing deleted", err, b.Sim.State().Roles[0].Inline)
	}
}

func TestAnAnswerWithoutAPolicyIsInvalid(t *testing.T) {
	_, err := answered(t, iam.RolePolicyType, nil).Read(t.Context(), resource.Key{"RoleName": "app", "PolicyName": "write"})
	if !resource.Is(err, resource.ReadInvalid) {
		t.Errorf("read: %v, want read invalid", err)
	}
}
