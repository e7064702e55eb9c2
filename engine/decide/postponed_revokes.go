package decide

import (
	"slices"

	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
)

// A group that had only the default outbound rule gets one rule for its database and one for its cache. If the first
// rule revoked the default, the app could not reach its cache until the second exists. The same goes for an inline rule
// whose replacement waits for a database's port. So an update postpones its revokes until the group has all its new
// rules (S61), and the record owes them meanwhile.

// PostponeRevokes keeps an update from revoking rules of a group for which one of the unfinished items brings a new rule
// of the same direction. It returns the IDs of those items. Call it after KeepForSuccessors.
func (s *Subject) PostponeRevokes(unfinished []*plan.Item) (awaited []string) {
	isNewRule := func(it *plan.Item) bool { return it.ID != s.ID && it.BringsNew() && s.schemaOf(it.Type).Sharing != nil }
	for _, rules := range lists.GroupBy(lists.Filter(unfinished, isNewRule), func(it *plan.Item) string { return it.Type }) {
		schema := s.schemaOf(rules[0].Type)
		if schema.MemberOf != nil {
			awaited = slices.Concat(awaited, s.keepInlineRules(schema, rules), s.postponeDefault(schema, rules))
		}
	}
	return awaited
}

// rulesOfGroup returns the items that declare a rule of a group.
func rulesOfGroup(schema *resource.Schema, rules []*plan.Item, group string) []*plan.Item {
	return lists.Filter(rules, func(it *plan.Item) bool {
		return group != "" && askedFor(it).Params.Text(schema.MemberOf.Owner) == group
	})
}

func idsOfItems(items []*plan.Item) []string {
	return lists.Map(items, func(it *plan.Item) string { return it.ID })
}

// keepInlineRules holds the rules that a group drops, if the group has room for those and the new ones.
func (s *Subject) keepInlineRules(schema *resource.Schema, rules []*plan.Item) (awaited []string) {
	rules = rulesOfGroup(schema, rules, s.Record.Physical)
	revoked := lists.Filter(s.DroppedMembers(), func(m plan.Member) bool {
		return m.Type == schema.Type && !s.isKeptForSuccessor(m) && len(s.Keepers(m)) == 0
	})
	if len(rules) == 0 || len(revoked) == 0 {
		return nil
	}
	list := schema.MemberOf.Param
	mostRules := len(s.Look.Obs.Params[list].Items()) + len(s.Desired[list].Items()) + len(rules)
	if mostRules > s.Provider.Schema().Param(list).Quota {
		return nil
	}
	s.keptForSuccessors = append(s.keptForSuccessors, revoked...)
	return idsOfItems(rules)
}

// postponeDefault postpones the revoke of a default rule, unless a new rule for all traffic needs its place.
func (s *Subject) postponeDefault(schema *resource.Schema, rules []*plan.Item) (awaited []string) {
	isOutbound := listWithDefault(s.schemaOf(schema.MemberOf.Type)) == schema.MemberOf.Param
	if !isOutbound {
		return nil
	}
	rules = rulesOfGroup(schema, rules, s.owedGroup())
	allowsAll := func(it *plan.Item) bool {
		return schema.Sharing.Yields(askedFor(it).Params.Without(schema.Sharing.Remarks...))
	}
	if len(rules) == 0 || slices.ContainsFunc(rules, allowsAll) {
		return nil
	}
	s.sideEffects.isPostponed = true
	return idsOfItems(rules)
}

// owedGroup returns the group whose default rules the subject's update is to revoke, or "".
func (s *Subject) owedGroup() string {
	for _, e := range s.sideEffects.list {
		if e.With == resource.WithUpdate && e.kind == plan.Sent && e.MayFollow != "" {
			return e.MayFollow
		}
	}
	return s.Record.Lasting.Owed
}
