package iam_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/awssim"
)

// A trust policy shows a deleted role by its unique ID. The read resolves it, so a new role of that name is not mistaken for it.
func TestUniqueIDsInATrustPolicyAreLookedUp(t *testing.T) {
	s := start(t)
	friend := s.role(t, "friend", nil)
	trust, err := value.ParseJSON([]byte(`{"Version":"2012-10-17","Statement":[{"Effect":"Allow","Action":"sts:AssumeRole","Principal":{"AWS":[` +
		friend.Output["Arn"].String() + `]}}]}`))
	if err != nil {
		t.Fatal(err)
	}
	if o := s.role(t, "app", value.Map{"AssumeRolePolicyDocument": trust}); o.Principals != nil {
		t.Errorf("%+v was looked up while the policy shows no ID", o.Principals)
	}
	s.do(t, "DeleteRole", map[string]any{"RoleName": "friend"})
	s.role(t, "friend", nil) // another of that name
	gone := &resource.Principals{Account: "111122223333", Live: map[string]string{friend.Identity.UniqueID: ""}}
	if d := cmp.Diff(gone, s.read(t, "app").Principals); d != "" {
		t.Errorf("principals (-want +got):\n%s", d)
	}
	s.cloud.AddFault(awssim.Fault{Operation: "ListRoles", Kind: awssim.Denied})
	if o := s.read(t, "app"); o.Principals != nil {
		t.Errorf("a list that was denied says %+v", o.Principals)
	}
	s.cloud.AddFault(awssim.Fault{Operation: "ListRoles", Kind: awssim.Refused, Code: "SomethingNew"})
	if _, err := s.p.Read(t.Context(), keyOf("app")); !resource.Is(err, resource.Rejected) {
		t.Errorf("a list that was refused: %v", err)
	}
}
