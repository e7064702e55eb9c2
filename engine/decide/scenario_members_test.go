package decide_test

import (
	"context"
	"testing"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// onePlaceProvider has all members in one place with one spelling.
type onePlaceProvider struct{ provider }

func (onePlaceProvider) Align(_ context.Context, key resource.Key, _, desired value.Map) (resource.Key, value.Map, error) {
	return key, desired, nil
}

func (onePlaceProvider) Within(params value.Map, _ resource.Key) value.Map { return params }

func (onePlaceProvider) MayBeSamePlace(context.Context, resource.Key, resource.Key) bool { return true }

// consistsOf makes the resource consist of some members of a kind.
func consistsOf(kind, members string) setup {
	return func(w *world) {
		w.schema.MemberKind = kind
		w.schema.Key = []string{"Name", "Members"}
		w.schema.Param("Members").Mode = resource.MemberParam
		w.schema.DeriveKey = func(params value.Map) value.Map { return params }
		all(deployed("Members: "+members), extended(func(p provider) resource.Provider { return onePlaceProvider{p} }))(w)
	}
}

// S96
func TestAMemberBelongsToOneResourceOfItsKind(t *testing.T) {
	s := given(t, consistsOf("DNS record", "[www]"), brandNew)
	other := func(kind, members string) setup { return with("Group", consistsOf(kind, members), inOtherStack) }
	s.when("another type has the member", other("DNS record", "[api, www]")).plans("blocked: claimed twice")
	s.when("it has other members", other("DNS record", "[api]")).plans("create")
	s.when("another kind of member has the same name", other("user", "[www]")).plans("create")
}
