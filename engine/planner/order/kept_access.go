package order

import (
	"slices"

	"reclaim/engine/decide"
	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/exposure"
	"reclaim/engine/plan"
	"reclaim/engine/planner/pass"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file finds the grants that old code still needs (S98). For example, a rollback restores the code of the function
// Api, and removes the table Audit from its role's policy. Api depends on the policy, so the policy's update runs first,
// and the running code would be denied until it is replaced. deploy/kept_access.go acts on the mark.

// MarkKeptAccess marks each update that removes a grant from a role whose users change too.
func MarkKeptAccess(d *pass.Draft) {
	items := d.Plan.Items
	policies := lists.Where(items, func(it *plan.Item) bool {
		return it.Action == action.Update && it.Writes() && d.SchemaOf(it.Type).InlinePolicies != nil
	})
	if len(policies) == 0 {
		return
	}
	r := roleUsers{Draft: d, wanted: pass.WantedByID(items), dependents: dependentsByID(d, items)}
	for _, policy := range policies {
		s := d.Subjects[policy.Ref()]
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
		policy.Also(words.AccessStays.With(words.Some(policy.Marks.KeepsAccessFor, pass.MaxNamed)))
		first := decide.Decide(s.WithPolicies(joint))
		if first.Writes() {
			policy.Calls = slices.Concat(first.Calls, policy.Calls)
		}
	}
}

// dependentsByID maps each resource to those that refer to it, in the template or as they were deployed.
func dependentsByID(d *pass.Draft, items []plan.Item) map[string][]*plan.Item {
	dependents := map[string][]*plan.Item{}
	for _, it := range lists.Where(items, func(it *plan.Item) bool { return !it.Removal }) {
		ids := slices.Clone(d.Graph.Resource(it.ID).DependsOn)
		for _, left := range leftDependencies(d, it) {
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
	*pass.Draft
	wanted     map[string]*plan.Item
	dependents map[string][]*plan.Item
}

func (r roleUsers) isRole(it *plan.Item) bool {
	inline := r.SchemaOf(it.Type).InlinePolicies
	return inline != nil && inline.Roles == ""
}

func (r roleUsers) dependenciesOf(it *plan.Item) []*plan.Item {
	all := lists.Map(r.Graph.Resource(it.ID).DependsOn, func(id string) *plan.Item { return r.wanted[id] })
	return lists.Without(all, nil)
}

// rolesOf returns the stack's roles that have an item's inline policies.
func (r roleUsers) rolesOf(policy *plan.Item) []*plan.Item {
	if r.isRole(policy) {
		return []*plan.Item{policy}
	}
	return lists.Filter(r.dependenciesOf(policy), func(it *plan.Item) bool {
		properties := decide.PropertiesUsing(r.Graph.Resource(policy.ID), it.ID)
		return r.isRole(it) && slices.Contains(properties, r.SchemaOf(policy.Type).InlinePolicies.Roles)
	})
}

// hasNewLimits reports whether the plan changes a role's Deny statements, its trust policy, its boundary or who shares
// its policies.
func (r roleUsers) hasNewLimits(role *plan.Item) bool {
	deniesRole := func(c exposure.Change) bool { return c.Deny && len(c.Principals) == 0 }
	mayBePolicies := slices.DeleteFunc(slices.Concat(r.dependents[role.ID], r.dependenciesOf(role)), r.isRole)
	return slices.ContainsFunc(append(mayBePolicies, role), func(it *plan.Item) bool {
		s := r.Subjects[it.Ref()]
		return slices.ContainsFunc(it.Access, deniesRole) || (s != nil && s.EditsRoleLimits())
	})
}

// changingUsersOf returns the existing resources that the plan changes, and that may run code with one of the roles: a
// role's dependents, and whatever selects a revision of those, as an alias or an ECS service does.
func (r roleUsers) changingUsersOf(roles []*plan.Item) []*plan.Item {
	isRevision := func(it *plan.Item) bool { return r.SchemaOf(it.Type).Revision }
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
		hasBlockedChange := it.Action == action.Blocked && slices.ContainsFunc(it.Fields, diff.Field.Changes)
		changes := it.Writes() || it.Action == action.Replace || hasBlockedChange
		return changes && !isRevision(it) && r.SchemaOf(it.Type).InlinePolicies == nil
	})
}
