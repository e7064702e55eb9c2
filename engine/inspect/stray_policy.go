package inspect

import (
	"context"
	"slices"

	"reclaim/engine/model/exposure"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
)

// The policy of a bucket or a queue is a resource of its own, so no read of the stack's resources shows one that was put on by hand.

// StrayPolicy is the path of the field for such a policy. It is no property, so CloudFormation never touches it.
const StrayPolicy value.Path = "AttachedPolicy"

// attachedPolicy is the policy that an object has, whoever declares it.
type attachedPolicy struct {
	schema *resource.Schema
	params value.Map
}

func (c *checker) readPolicy(ctx context.Context, r *Resource) {
	if r.Object == nil || r.sides.schema.PolicyType == "" {
		return
	}
	from, ok := reader(c.env, c.Scope, r.sides.schema.PolicyType)
	if !ok {
		return
	}
	schema := from.Provider.Schema()
	read := from.Read(ctx, resource.Key{schema.Key[0]: r.Physical})
	switch {
	case read.Err != nil:
		r.Gaps = append(r.Gaps, Gap{Path: StrayPolicy, Reason: read.Err.Error(), readFailed: true})
	case len(read.Found) > 0:
		r.policy = &attachedPolicy{schema: schema, params: read.Found[0].Params}
	}
}

// addStrayPolicy counts only a policy that opens the object widely, because another stack may well declare an ordinary one.
func (r *Resource) addStrayPolicy(all []Resource) {
	if r.policy == nil || slices.ContainsFunc(all, r.mayGetPolicyFrom) {
		return
	}
	r.StrayPolicyType = r.policy.schema.Type
	added := exposure.Resource{ID: r.ID, Aliases: exposure.Aliases{r.Physical: r.ID}, New: r.policy.params}
	opened := lists.Filter(exposure.Compare(r.policy.schema.Exposure, added), func(c exposure.Change) bool { return c.Opens() && c.Broad })
	if len(opened) == 0 {
		return
	}
	r.Fields = append(r.Fields, Field{Path: StrayPolicy, Now: r.policy.params[opened[0].Path.Top()], Added: true})
	r.Opened = append(r.Opened, opened...)
	r.State = Differs
}

func (r *Resource) mayGetPolicyFrom(other Resource) bool {
	if other.Type != r.policy.schema.Type {
		return false
	}
	holders := other.Declared[r.policy.schema.Key[0]]
	return holders.IsNil() || holders.HasUnknown() || slices.ContainsFunc(holders.AsList(), value.Of(r.Physical).Equal)
}
