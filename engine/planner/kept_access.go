package planner

import (
	"slices"

	"reclaim/engine/decide"
	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/exposure"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file finds the grants that old code still needs (S98). For example, a rollback restores the code of the function
// Api, and removes the table Audit from its role's policy. Api depends on the policy, so the policy's update runs first,
// and the running code would be denied until it is replaced. deploy/kept_access.go acts on the mark.

// markKeptAccess marks each update that removes a grant from a role whose users change too.
func (m *maker) markKeptAccess() {
	items := m.plan.Items
	policies := lists.Where(items, func(it *plan.Item) bool {
		return it.Action == action.Update && it.Writes() && m.schemaOf(it.Type).InlinePolicies != nil
	})
	if len(policies) == 0 {
		return
	}
	r := roleUsers{maker: m, wanted: wantedByID(items), dependents: m.dependentsByID(items)}
	for _, policy := range policies {
		s := m.subjects[policy.Ref()]
		joint, mayWait := s.JointPolicies()
		roles := r.rolesOf(policy)
		if !mayWait || slices.ContainsFunc(roles, r.hasNewLimits) {
			continue
		}
		users := r.changingUsersOf(roles)
		if len(users) == 0 {
			continue
		}
		policy.Marks.KeepsAccessFor = lists.Map(users, func(user *plan.Item) string { return user.ID })
		policy.Also(words.AccessStays.With(words.Some(policy.Marks.KeepsAccessFor, maxNamed)))
		first := decide.Decide(s.WithPolicies(joint))
		if first.Writes() {
			policy.Calls = slices.Concat(first.Calls, policy.Calls)
		}
	}
}

// wroteJointDocument reports whether an earlier item explains a field's live value as the first of its two writes.
func (m *maker) wroteJointDocument(earlier *plan.Item, now diff.Field) bool {
	return len(earlier.Marks.KeepsAccessFor) > 0 && slices.ContainsFunc(earlier.Fields, func(f diff.Field) bool {
		return f.Path == now.Path && m.schemaOf(earlier.Type).InlinePolicies.IsJoint(now.Observed, f.Observed, f.Desired)
	})
}

// dependentsByID maps each resource to those that refer to it, in the template or as they were deployed.
func (m *maker) dependentsByID(items []plan.Item) map[string][]*plan.Item {
	dependents := map[string][]*plan.Item{}
	for _, it := range lists.Where(items, func(it *plan.Item) bool { return !it.Removal }) {
		ids := slices.Clone(m.graph.Resource(it.ID).DependsOn)
		for _, left := range m.leftDependencies(it) {
			ids = append(ids, left.ID)
		}
		for _, id := range lists.Unique(ids) {
			dependents[id] = append(dependents[id], it)
		}
	}
	return dependents
}

// roleUsers answers questions about the roles of one plan.
type roleUsers struct {
	*maker
	wanted     map[string]*plan.Item
	dependents map[string][]*plan.Item
}

func (r roleUsers) isRole(it *plan.Item) bool {
	inline := r.schemaOf(it.Type).InlinePolicies
	return inline != nil && inline.Roles == ""
}

func (r roleUsers) dependenciesOf(it *plan.Item) []*plan.Item {
	all := lists.Map(r.graph.Resource(it.ID).DependsOn, func(id string) *plan.Item { return r.wanted[id] })
	return lists.Without(all, nil)
}

// rolesOf returns the stack's roles that have an item's inline policies.
func (r roleUsers) rolesOf(policy *plan.Item) []*plan.Item {
	if r.isRole(policy) {
		return []*plan.Item{policy}
	}
	return lists.Filter(r.dependenciesOf(policy), func(it *plan.Item) bool {
		properties := decide.PropertiesUsing(r.graph.Resource(policy.ID), it.ID)
		return r.isRole(it) && slices.Contains(properties, r.schemaOf(policy.Type).InlinePolicies.Roles)
	})
}

// hasNewLimits reports whether the plan changes a role's Deny statements, its trust policy, its boundary or who shares
// its policies.
func (r roleUsers) hasNewLimits(role *plan.Item) bool {
	deniesRole := func(c exposure.Change) bool { return c.Deny && len(c.Principals) == 0 }
	mayBePolicies := slices.DeleteFunc(slices.Concat(r.dependents[role.ID], r.dependenciesOf(role)), r.isRole)
	return slices.ContainsFunc(append(mayBePolicies, role), func(it *plan.Item) bool {
		s := r.subjects[it.Ref()]
		return slices.ContainsFunc(it.Access, deniesRole) || (s != nil && s.EditsRoleLimits())
	})
}

// changingUsersOf returns the existing resources that the plan changes, and that may run code with one of the roles: a
// role's dependents, and whatever selects a revision of those, as an alias or an ECS service does.
func (r roleUsers) changingUsersOf(roles []*plan.Item) []*plan.Item {
	isRevision := func(it *plan.Item) bool { return r.schemaOf(it.Type).Revision }
	var users []*plan.Item
	for _, role := range roles {
		for _, user := range r.dependents[role.ID] {
			users = append(users, user)
			revisions := lists.Filter(append([]*plan.Item{user}, r.dependents[user.ID]...), isRevision)
			for _, revision := range revisions {
				users = append(users, r.dependents[revision.ID]...)
			}
		}
	}
	return lists.Filter(lists.Unique(users), func(it *plan.Item) bool {
		changes := it.Writes() || it.Action == action.Replace
		return changes && !isRevision(it) && r.schemaOf(it.Type).InlinePolicies == nil
	})
}
