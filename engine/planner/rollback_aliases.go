package planner

import (
	"slices"

	"reclaim/engine/model/action"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
)

// This file lets a rollback move an alias before it restores the function (S24). For example, release 2 is bad, and
// SAM has retained version 1. That version needs nothing from the function, so one UpdateAlias gives callers the old
// code, even if its archive has expired. The function's update follows, so that Lambda never gets both at once.

// putAliasesFirst makes each version that still exists, and its aliases, wait for the function's dependencies instead of
// the function.
func (m *maker) putAliasesFirst() {
	items := m.plan.Items
	wanted := wantedByID(items)
	for _, version := range lists.Where(items, m.isExistingVersion) {
		aliases := lists.Where(items, func(it *plan.Item) bool {
			return it.Action == action.Update && it.NeedsOnlyYes() && slices.Contains(it.DependsOn, version.ID)
		})
		for _, id := range m.decisions.PartsOf(version.ID) {
			if len(aliases) > 0 && mayFollowAliases(wanted[id]) && !m.mayTakeBackHotfix(id) {
				putBeforeFunction(version, aliases, wanted[id], items)
			}
		}
	}
}

// isExistingVersion reports whether an item keeps or takes back a version, and so publishes nothing.
func (m *maker) isExistingVersion(it *plan.Item) bool {
	isVersion := !it.Removal && m.schemaOf(it.Type).Captures && !m.isDeployment(it)
	return isVersion && it.Action != action.Blocked && !it.MayCreate()
}

// mayFollowAliases reports whether a function is only updated in place, or would be if its archive still existed. One
// that waits for an approval holds its aliases back too.
func mayFollowAliases(function *plan.Item) bool {
	isInPlace := function.Intended() == action.Update && !function.MayBeReplaced() && function.Restores == 0
	return isInPlace && (function.NeedsOnlyYes() || function.Marks.LacksAsset)
}

// putBeforeFunction makes a function wait for some aliases of its version, unless that would close a cycle.
func putBeforeFunction(version *plan.Item, aliases []*plan.Item, function *plan.Item, items []plan.Item) {
	early := lists.Filter(append(aliases, version), func(it *plan.Item) bool { return slices.Contains(it.DependsOn, function.ID) })
	dependencies := lists.Map(early, func(it *plan.Item) []string { return it.DependsOn })
	for _, it := range early {
		it.DependsOn = sortedSet(slices.Concat(lists.Without(it.DependsOn, function.ID), function.DependsOn))
	}
	waiters := waitersOf(function, items)
	if slices.ContainsFunc(aliases, func(alias *plan.Item) bool { return waiters[alias.ID] }) {
		for i, it := range early {
			it.DependsOn = dependencies[i]
		}
		return
	}
	for _, it := range early {
		it.Marks.Precedes = append(it.Marks.Precedes, function.ID)
	}
	for _, alias := range aliases {
		function.After = append(function.After, alias.ID)
	}
}
