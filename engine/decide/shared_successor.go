package decide

import (
	"slices"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/state"
)

// One deploy can take the rule for port 22 out of a security group's inline list, and declare it as a separate
// SecurityGroupIngress, the rule's "successor". The successor depends on the group, and so runs later. If the group's
// update revoked the rule, the port would be closed in between. So the group "holds" the rule: it revokes nothing, and
// keeps the rule in its pending params until the successor has a record (S81). Start at KeepForSuccessors.

// KeepForSuccessors keeps an update from removing the members that another item will declare (see SuccessorOfMember). It reports
// whether there are any.
func (s *Subject) KeepForSuccessors(items []plan.Item) bool {
	s.keptForSuccessors = slices.DeleteFunc(s.DroppedMembers(), func(m plan.Member) bool { return s.SuccessorOfMember(m, items) == "" })
	s.cancelRestoreIfRuleMoves()
	return len(s.keptForSuccessors) > 0
}

// SuccessorOfMember returns the ID of an item that declares a member which so far only the subject's list has, or "". Blocked
// items are included, because the template still wants the member, and a rollback blocks every such create.
func (s *Subject) SuccessorOfMember(m plan.Member, items []plan.Item) string {
	if m.Type == s.Record.Type || len(s.Keepers(m)) > 0 {
		return ""
	}
	for i := range items {
		if s.shared.Inherits(&items[i], m, s.Sealer) {
			return items[i].ID
		}
	}
	return ""
}

// Inherits reports whether an item comes to declare a member.
func (sh *Shared) Inherits(it *plan.Item, m plan.Member, sealer value.Sealer) bool {
	if it.Type != m.Type || it.Removal || it.Action == action.Noop {
		return false
	}
	provider, _ := sh.env.Cloud.Provider(m.Type)
	return isSameMember(provider.Schema(), sealer, m.Params, askedFor(it).Params)
}

// KeptMembers returns the members that KeepForSuccessors has held.
func (s *Subject) KeptMembers() []plan.Member { return s.keptForSuccessors }

// askedFor returns the member that an item declares. It combines the item's params and fields, because a plan keeps the
// params only for a create or a blocked item.
func askedFor(it *plan.Item) plan.Member {
	params := it.Desired
	for _, f := range it.Fields {
		if !f.Desired.IsNil() {
			params = params.With(string(f.Path), f.Desired)
		}
	}
	return plan.Member{Type: it.Type, Params: params}
}

func (s *Subject) isKeptForSuccessor(m plan.Member) bool {
	return slices.ContainsFunc(s.keptForSuccessors, func(held plan.Member) bool { return s.isSameMember(m, held) })
}

// PendingForSuccessors returns params plus the held members, which stay pending after the update. It returns nil if no
// member is held.
func (s *Subject) PendingForSuccessors(params value.Map) value.Map {
	if len(s.keptForSuccessors) == 0 {
		return nil
	}
	for _, m := range s.keptForSuccessors {
		m.Params = m.Params.Without(s.schemaOf(m.Type).MemberOf.Owner)
		params = state.JoinMembers(params, s.Declaring(m))
	}
	return params
}

// SuccessorsHaveAll reports whether another record now declares each held member.
func (s *Subject) SuccessorsHaveAll() bool {
	return !slices.ContainsFunc(s.keptForSuccessors, func(m plan.Member) bool { return len(s.Keepers(m)) == 0 })
}

// returnsToList reports whether the template lists a member inline in its owner again.
func (s *Subject) returnsToList(member value.Map) bool {
	sh := s.shared
	schema := s.recordedSchema()
	owners := sh.records.Find(func(r *record.Record) bool {
		return r.Physical == member.Text(schema.MemberOf.Owner) && s.templateHas(r.ID, schema.MemberOf.Type)
	})
	recorded := func(id, attribute string) (value.Value, bool) {
		return RecordedAttribute(sh.env.Cloud, sh.records.Peek(id), attribute)
	}
	return slices.ContainsFunc(owners, func(r record.Record) bool {
		params, err := sh.graph.Resource(r.ID).Resolve(recorded)
		if err != nil { // The owner cannot be deployed, so the member does not return to its list.
			return false
		}
		return s.listHas(params, schema, member)
	})
}
