package order

import (
	"slices"

	"reclaim/engine/decide"
	"reclaim/engine/model/action"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/planner/pass"
	"reclaim/engine/support/lists"
)

// This file keeps a security group's traffic flowing while an inline rule gives way to standalone ones (S61). For
// example, the CDK's allowAllOutbound: false removes the inline rule for all traffic, and adds a SecurityGroupEgress for
// the database. That rule refers to its group, so the group's update would run first, and cut the app off until the
// rule exists. The group has its ID already, so the order can be reversed. The rule does not wait for the database's
// group either, which may itself be waiting for an inbound rule that names the app's group.

// RulesBeforeGroups makes each update that revokes inline rules wait for the group's new standalone rules of the same
// direction. The order stays if the group has no room for both, or if a rule also waits for the group through another
// resource.
func RulesBeforeGroups(d *pass.Draft) {
	items := d.Plan.Items
	groups := lists.Where(items, func(it *plan.Item) bool {
		keepsID := it.Action == action.Update && !it.MayBeReplaced()
		return keepsID && len(ruleLists(d.SchemaOf(it.Type))) > 0
	})
	updated := lists.Map(groups, func(group *plan.Item) string { return group.ID })
	for _, group := range groups {
		s := d.Subjects[group.Ref()]
		if s == nil || s.Look.Obs == nil {
			continue
		}
		for _, list := range ruleLists(d.SchemaOf(group.Type)) {
			rules := rulesReplacingInline(d, s, list.Name, items)
			if len(s.Look.Obs.Params[list.Name].Items())+len(rules) > list.Quota {
				continue
			}
			for _, rule := range rules {
				putBeforeGroup(rule, group, updated, items)
			}
		}
	}
}

// ruleLists returns the params that hold a security group's inline rules, and none for another type.
func ruleLists(schema *resource.Schema) []*resource.Field {
	return lists.Where(schema.Params, func(param *resource.Field) bool { return param.Quota > 0 })
}

// rulesReplacingInline returns the new standalone rules of a group whose update revokes rules of the list param. It
// omits a rule that equals an inline one, which is never revoked (S81).
func rulesReplacingInline(d *pass.Draft, group *decide.Subject, param string, items []plan.Item) []*plan.Item {
	isOfList := func(typ string) bool {
		member := d.SchemaOf(typ).MemberOf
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
		return d.ParamsOf(it.ID).Text(d.SchemaOf(it.Type).MemberOf.Owner) == group.Record.Physical
	})
}

// putBeforeGroup makes a group wait for a rule, and the rule for none of the updated groups, unless that would close a cycle.
func putBeforeGroup(rule, group *plan.Item, updated []string, items []plan.Item) {
	isUpdated := func(id string) bool { return slices.Contains(updated, id) }
	dependencies := rule.DependsOn
	rule.DependsOn = slices.DeleteFunc(slices.Clone(dependencies), isUpdated)
	if WaitersOf(group, items)[rule.ID] {
		rule.DependsOn = dependencies
		return
	}
	rule.Marks.Precedes = lists.Filter(dependencies, isUpdated)
	group.Marks.FollowsRules = true
	group.After = append(group.After, rule.ID)
}
