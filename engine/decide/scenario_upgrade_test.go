package decide_test

import (
	"testing"

	"reclaim/engine/words"
)

// An earlier release resolved Ref to a role's name. Ref now gives the role's ARN.
func TestACorrectedRefReplacesNothing(t *testing.T) {
	refIsARN := with("Role", func(w *world) { w.schema.Ref = "Arn" })
	s := given(t, refIsARN, dependsOn("Role"))
	uses := func(param string) setup { return all(declares(param+": {Ref: Role}"), had(param+": role")) }
	s.when("a create-only value has the old form", uses("Shape")).plans("noop").says(words.KeptAsDeployed)
	s.when("a key has the old form", uses("Name")).has(desired("Name"), "role")
	s.when("a change may replace the object", uses("Note"), maybeMutable("Note")).plans("noop")
	s.when("an update can correct the value", uses("Note")).sends("PutNote").omits(words.KeptAsDeployed)
	s = s.and(uses("Shape"))
	s.when("another value is edited", declares("Config: {a: 1}, Steps: [a]")).sends("PutConfig", "PutSteps")
	s.when("the create is open", unanswered).has(desired("Shape"), "role")
	s.when("the update is blocked", declares("Note: refused")).omits(words.KeptAsDeployed)
	s.when("the value had a third form", had("Shape: other")).plans(replacesFirst)
	s.when("the value was empty", had("Shape: ''")).plans(replacesFirst)
	s.when("the object is replaced anyway", renamed).has(desired("Shape"), "arn:role")
	s.when("the object is gone", gone).has(desired("Shape"), "arn:role")
	s.when("the role's ARN has changed", with("Role", liveOutput("Arn: other"))).plans(replacesFirst)
	s.when("the role is being replaced", with("Role", renamed)).plans(replacesFirst)
	s.when("the role was replaced", with("Role", func(w *world) { w.record.Gen = 3 })).has(desired("Shape"), "arn:role")
	s.when("the role has no record", with("Role", unrecorded)).has(desired("Shape"), "arn:role")
	s.when("a handler gets the value", custom).sends("Update")
}

// S26: an earlier release stored one hash for a whole secret list.
func TestOurMembersAreFoundBehindTheHashOfAList(t *testing.T) {
	hashedWhole := func(param, list string) setup {
		return func(w *world) {
			w.record.Params = w.record.Params.With(param, w.env.Sealer.Seal(values("List: " + list)["List"].AsSensitive()))
		}
	}
	ours := func(o outcome) any { return len(o.Record.Params["Members"].Items()) }
	s := given(t, hashedWhole("Members", "[a, b]"), live("Members: [theirs, b, a]"))
	s.when("the list is unedited", declares("Members: [a, b]")).has(ours, 2).sends()
	s.when("a member was removed outside", declares("Members: [a, b]"), live("Members: [a]")).has(ours, 2)
	s.when("a member is dropped", declares("Members: [a]")).has(ours, 2).sends("PutMembers").
		omits(words.SecretListHashedWhole)
	s.when("the list is reordered", declares("Members: [b, a]")).has(ours, 2)
	s.when("the resource is removed", removed).has(ours, 2)
	s = s.and(live("Members: [a]"), declares("Members: [c]"))
	s.when("no read has the members").has(ours, 0).says(words.SecretListHashedWhole)
	s.when("the object is replaced", renamed).omits(words.SecretListHashedWhole)
	given(t, hashedWhole("Steps", "[a]"), declares("Steps: [b]")).when("nobody else adds to the list").
		omits(words.SecretListHashedWhole)
	given(t, hashedWhole("Legacy", "[a]")).when("the param no longer exists").omits(words.SecretListHashedWhole)
}
