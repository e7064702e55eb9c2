package planner

import (
	"slices"

	"reclaim/engine/decide"
	"reclaim/engine/model/action"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
)

// This file keeps a security group's outbound traffic flowing while an inline rule gives way to standalone ones (S61).
// For example, the CDK's allowAllOutbound: false removes the inline rule for all traffic, and adds a SecurityGroupEgress
// for the database. That rule refers to its group, so the group's update would run first, and cut the app off until the
// rule exists. The group has its ID already, so the order can be reversed.

// orderOutboundRules makes each update that revokes inline outbound rules wait for the group's new standalone rules.
// The order stays if the group has no room for both, or if a rule also waits for the group through another resource.
func (m *maker) orderOutboundRules(items []plan.Item) {
	mayRevoke := func(it *plan.Item) bool {
		return it.Action == action.Update && !it.MayBeReplaced() && listWithDefault(m.schemaOf(it.Type)) != ""
	}
	for _, group := range lists.Where(items, mayRevoke) {
		s := m.subjects[group.Ref()]
		if s == nil || s.Look.Obs == nil {
			continue
		}
		schema := m.schemaOf(group.Type)
		list := schema.Param(listWithDefault(schema))
		rules := m.rulesReplacingInline(s, list.Name, items)
		if len(s.Look.Obs.Params[list.Name].Items())+len(rules) > list.Quota {
			continue
		}
		for _, rule := range rules {
			putBeforeGroup(rule, group, items)
		}
	}
}

// rulesReplacingInline returns the new standalone rules of a group whose update revokes rules of the list param. It
// omits a rule that equals an inline one, which is never revoked (S81).
func (m *maker) rulesReplacingInline(group *decide.Subject, param string, items []plan.Item) []*plan.Item {
	isOfList := func(typ string) bool {
		member := m.schemaOf(typ).MemberOf
		return member != nil && member.Type == group.Record.Type && member.Param == param
	}
	dropped := lists.Filter(group.DroppedMembers(), func(rule plan.Member) bool { return isOfList(rule.Type) })
	successors := lists.Map(dropped, func(rule plan.Member) string { return group.SuccessorOfMember(rule, items) })
	if !slices.Contains(successors, "") {
		return nil
	}
	return lists.Where(items, func(it *plan.Item) bool {
		if !it.BringsNew() || !isOfList(it.Type) || slices.Contains(successors, it.ID) {
			return false
		}
		return m.paramsOf(it.ID).Text(m.schemaOf(it.Type).MemberOf.Owner) == group.Record.Physical
	})
}

// putBeforeGroup reverses the order of a rule and its group, unless that would close a cycle.
func putBeforeGroup(rule, group *plan.Item, items []plan.Item) {
	dependencies := rule.DependsOn
	rule.DependsOn = lists.Filter(dependencies, func(id string) bool { return id != group.ID })
	if waitersOf(group, items)[rule.ID] {
		rule.DependsOn = dependencies
		return
	}
	rule.Marks.PrecedesGroup = group.ID
	group.Marks.FollowsRules = true
	group.After = append(group.After, rule.ID)
}
