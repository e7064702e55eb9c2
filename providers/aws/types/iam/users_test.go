package iam_test

import (
	"fmt"
	"testing"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/native"
	"reclaim/providers/aws/types/iam"
	"reclaim/providers/providertest"
)

func userName(n int) string { return fmt.Sprintf("user-%03d", n) }

// withUsers starts a simulated cloud with the group "readers" and a hundred users.
func withUsers(t *testing.T) *providertest.Backend {
	b := providertest.Sim(t)
	providertest.Stranger(t, b.Sim, "iam", "CreateGroup", map[string]any{"GroupName": "readers"})
	for n := range 100 {
		providertest.Stranger(t, b.Sim, "iam", "CreateUser", map[string]any{"UserName": userName(n)})
	}
	return b
}

func TestGroupMembers(t *testing.T) {
	b := withUsers(t)
	one := providertest.Case{
		Name: "one", Provider: native.Open(b.Session, iam.GroupMembersType), Backend: b,
		CreateOp: "AddUserToGroup", ReadOp: "GetGroup", DeleteOp: "RemoveUserFromGroup",
		Sample: func(n int) value.Map {
			return providertest.Params("GroupName", "readers", "Users", []string{userName(n)})
		},
		Absent: resource.Key{"GroupName": "readers", "Users": userName(99)},
	}
	two := one
	two.Name = "two"
	two.Sample = func(n int) value.Map {
		return providertest.Params("GroupName", "readers", "Users", []string{userName(30 + n), userName(60 + n)})
	}
	two.Disagrees = map[string]string{"create": "each has a call of its own", "unanswered delete": "the call before the last is no delete"}
	providertest.Run(t, one, two)
	providertest.CheckRequests(t, b.Sim.Log())
}

func TestAccessKey(t *testing.T) {
	b := withUsers(t)
	providertest.Run(t, providertest.Case{
		Name: b.Name, Provider: native.Open(b.Session, iam.AccessKeyType), Backend: b,
		CreateOp: "CreateAccessKey", ReadOp: "ListAccessKeys", ListOp: "ListAccessKeys", DeleteOp: "DeleteAccessKey",
		Sample: func(int) value.Map {
			return providertest.Params("UserName", userName(0), "Status", "Inactive", "Serial", 7)
		},
		Changed: providertest.Params("Status", "Active"),
		Unsent:  map[string]string{"Serial": "it only tells a template's keys apart"},
		Absent:  resource.Key{"UserName": userName(0), "Id": "AKIANOBODYS"},
	})
	providertest.CheckRequests(t, b.Sim.Log())
}
