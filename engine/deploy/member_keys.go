package deploy

import (
	"context"

	"reclaim/engine/decide"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/words"
)

// The key (identifier) of an AWS::IAM::Policy includes its "members": the roles, users and groups that have the policy.
// An update can change them. For example, Roles changes from [a, b] to [a, c]. The key becomes a, b, c before the first
// call, and a, c after the last, so that the record names every copy of the policy even after a kill. If c already has
// a policy of that name, the update is blocked.

// addMembers extends a record's key to the members that an update will add, once a read shows that none exists (S43). The first call's
// commit stores the key, so no member is written that the record does not name.
func (t *task) addMembers(ctx context.Context, s *decide.Subject) ending {
	rec := s.Record
	schema := t.provider.Schema()
	want, ok := schema.KeyOf(s.Desired, t.env.Cloud.Machine())
	if !ok {
		return proceed
	}
	added, some := schema.Beyond(want, rec.Key)
	if !some {
		return proceed
	}
	if end := t.checkMembersFree(ctx, s, added, want); end.ended() {
		return end
	}
	//seed:grow-key
	rec.SetKey(schema, schema.Joined(rec.Key, added))
	return proceed
}

// checkMembersFree ends the task if one of the added members exists, unless another resource of the stack gives it up.
func (t *task) checkMembersFree(ctx context.Context, s *decide.Subject, added, want resource.Key) ending {
	unknown, some := s.NotHandedOver(added, want)
	if !some {
		return proceed
	}
	switch l := t.read(ctx, unknown); {
	case l.Err != nil:
		return failed(l.Err)
		//seed:member-exists
	case l.Obs != nil:
		return ends(event.Blocked, words.MemberExists.With(t.provider.Schema().Physical(unknown)))
	}
	return proceed
}

// dropMembers removes from a record's key the members that a finished update has removed.
func (t *task) dropMembers(rec *record.Record, desired value.Map) {
	if schema := t.provider.Schema(); schema.Shrinks(rec.Key, desired) {
		want, _ := schema.KeyOf(desired, t.env.Cloud.Machine())
		rec.SetKey(schema, want)
	}
}
