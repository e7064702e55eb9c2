package decide

import (
	"slices"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file says what becomes of a shared object when one resource or list gives it up (S81). For example, a security
// group lists a rule for port 22 inline (a "member" of its list), and the resource One declares the same rule. EC2 has
// one rule for both, so revoking it for either would close the port for the other:
//   - If One is removed, KeptFor names the group, and only One's record is dropped.
//   - If the group drops the entry, Keepers returns One, and the group's update revokes nothing.
//
// The schemas tell the two roles apart. The rule's type has Sharing, because several resources may declare one rule.
// The group's type has SharesWith, which names the types of the rules that it can list.

// KeptFor returns the labels of the resources for which the object must stay when the subject's record is dropped.
func (s *Subject) KeptFor() []string {
	return append(lists.Map(s.Sharers(), func(r record.Record) string { return s.Label(&r) }), s.retainedFor()...)
}

// retainedFor names the other resources for which a policy has retained the subject's object since the subject got it.
func (s *Subject) retainedFor() (ids []string) {
	obs := s.Look.Obs
	if obs == nil || s.recordedSchema().Sharing == nil || s.Record.AckedAt.IsZero() {
		return nil
	}
	keeps := func(tombstone record.Tombstone) bool {
		return tombstone.Key.Equal(obs.Key) && tombstone.At.After(s.Record.AckedAt)
	}
	for _, tombstone := range lists.Filter(s.retainedOfType(), keeps) {
		if tombstone.ID != s.ID {
			ids = append(ids, tombstone.ID)
		}
	}
	for _, tombstone := range lists.Filter(s.others.OthersRetained, keeps) {
		ids = append(ids, words.OfOtherStack.With(tombstone.ID, tombstone.Stack.Name).String())
	}
	return ids
}

func (s *Subject) schemaOf(typ string) *resource.Schema {
	p, _ := s.shared.env.Cloud.Provider(typ)
	return p.Schema()
}

// asMember converts an entry in one of the subject's lists to the member that a separate resource would declare.
func (s *Subject) asMember(schema *resource.Schema, listed value.Value) plan.Member {
	return plan.Member{Type: schema.Type, Params: listed.Fields().With(schema.MemberOf.Owner, value.Of(s.Record.Physical))}
}

// DroppedMembers returns the shareable members that the record lists and the template does not.
func (s *Subject) DroppedMembers() (dropped []plan.Member) {
	for _, typ := range s.recordedSchema().SharesWith {
		schema := s.schemaOf(typ)
		for _, listed := range state.SentParams(s.Record)[schema.MemberOf.Param].Items() {
			if !s.listHas(s.Desired, schema, listed.Fields()) {
				dropped = append(dropped, s.asMember(schema, listed))
			}
		}
	}
	return dropped
}

// Keepers returns the records besides the subject's that declare a member.
func (s *Subject) Keepers(m plan.Member) []record.Record {
	schema := s.schemaOf(m.Type)
	return s.findInAnyStack(func(r *record.Record) bool { return !s.isOwn(r) && s.declaresMember(r, schema, m.Params) })
}

// withoutSharedMembers returns the recorded params without the members that the template has dropped but that a
// separate resource declares or is about to declare. Those members belong to that resource, so no update removes them.
func (s *Subject) withoutSharedMembers(recorded value.Map) value.Map {
	for _, typ := range s.Provider.Schema().SharesWith {
		schema := s.schemaOf(typ)
		list := schema.MemberOf.Param
		staysForOther := func(listed value.Value) bool {
			if s.listHas(s.Desired, schema, listed.Fields()) {
				return false
			}
			m := s.asMember(schema, listed)
			return s.isKeptForSuccessor(m) || len(s.Keepers(m)) > 0
		}
		if members := recorded[list].Items(); slices.ContainsFunc(members, staysForOther) {
			recorded = recorded.With(list, value.ListOf(slices.DeleteFunc(slices.Clone(members), staysForOther)...))
		}
	}
	return recorded
}

// leaves returns the shareable members that an item stops declaring: the entries that a group drops, or the one rule
// that a resource such as One stands for.
func (s *Subject) leaves(it *plan.Item) []plan.Member {
	if s.Record == nil || !it.CanRun() || it.Action == action.Retain {
		return nil
	}
	if s.recordedSchema().Sharing == nil {
		return s.DroppedMembers()
	}
	retainsOld := state.Keeps(s.Record.UpdateReplacePolicy) || state.Keeps(it.PolicyReplace)
	deletesOld := it.Action == action.Replace && !retainsOld
	if !it.Removal && !deletesOld {
		return nil
	}
	return []plan.Member{{Type: s.Record.Type, Params: s.Record.Params}}
}

// Stays reports whether a member still exists after the deploy in which the subject stops declaring it. itemsOf returns
// a stack's planned items.
func (s *Subject) Stays(m plan.Member, itemsOf func(record.StackID) []plan.Item) bool {
	keepsIt := func(r record.Record) bool { return !s.plansToLeave(&r, m, itemsOf(r.Stack)) }
	return slices.ContainsFunc(s.Keepers(m), keepsIt) || len(s.retainedFor()) > 0
}

// SpareRemovals marks the item's calls that are unnecessary because other resources keep or take over the members that
// it drops. It sets only it.CallsIfShared, which is for display: the sharing may end before the run.
func (s *Subject) SpareRemovals(it *plan.Item, itemsOf func(record.StackID) []plan.Item) {
	if len(it.Leaves) == 0 || len(it.Calls) == 0 {
		return
	}
	// The subject is a rule that another resource keeps, so its delete is unnecessary. KeptFor is empty for a type
	// without Sharing, and a type with Sharing leaves only its own object, so Leaves has one entry here.
	if len(s.KeptFor()) > 0 && s.Stays(it.Leaves[0], itemsOf) {
		it.SpareCall(s.deleteCall())
	}
	// The subject is a group that drops a rule which another item (its "successor") is about to declare. The run will
	// not revoke that rule, so deciding again with the rule held gives the calls to expect. KeepForSuccessors changes
	// its subject, so it gets a copy.
	preview := *s
	holds := it.Action == action.Update && preview.KeepForSuccessors(itemsOf(s.Stack))
	if holds {
		it.CallsIfShared = append([]string{}, Decide(&preview).Calls...) // Never nil, which would mean "not shared".
	}
}

// plansToLeave reports whether a record stops declaring a member in the given plan items of its stack.
func (s *Subject) plansToLeave(r *record.Record, m plan.Member, items []plan.Item) bool {
	isIt := func(other plan.Member) bool { return s.isSameMember(m, other) }
	return slices.ContainsFunc(items, func(it plan.Item) bool { return it.ID == r.ID && slices.ContainsFunc(it.Leaves, isIt) })
}

// isSameMember reports whether other, which may be of any type, is the member m of the same owner.
func (s *Subject) isSameMember(m, other plan.Member) bool {
	return other.Type == m.Type && isSameMember(s.schemaOf(m.Type), s.Sealer, m.Params, other.Params)
}

func isSameMember(schema *resource.Schema, sealer value.Sealer, member, other value.Map) bool {
	owner := schema.MemberOf.Owner
	return other.Text(owner) == member.Text(owner) && SameMember(schema, sealer, other, member)
}

// Declaring returns params of the subject's type that declare only the member m.
func (s *Subject) Declaring(m plan.Member) value.Map {
	if m.Type == s.Record.Type {
		return m.Params
	}
	return value.Map{s.schemaOf(m.Type).MemberOf.Param: value.ListOf(value.OfMap(m.Params))}
}
