package tui

import (
	"slices"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
)

// Deletes normally start unticked. This file has the two exceptions in a rollback, neither of which
// loses data or an address:
//
//   - A resource that a failed deploy created, and that never went live. It would otherwise be left as an orphan.
//   - A new route of a REST API, such as GET /tags. The rollback creates the API's earlier deployment again, which
//     copies all routes that exist then. No later delete could take the route off the stage.
//
// What a route needs, such as its Lambda permission, is deleted only together with the route. If the user unticks GET
// /tags, the permission is unticked too, so that the route keeps working.

// defaultDeletes returns the deletes of a rollback that start ticked.
func (r *review) defaultDeletes(neverLive map[record.Ref]bool) map[*plan.Item]bool {
	if r.plan.Verb != plan.VerbRollback {
		return nil
	}
	losesNothing := func(it *plan.Item) bool {
		return it.Action == action.Delete && plainDelete(it) && it.Loss == "" && !it.MayHaveMoved
	}
	neededBy := r.plan.EarlyDeletes()
	precedesDeployment := func(it *plan.Item) bool { return neededBy[it] != nil && neededBy[it].Marks.DeletesRoutesFirst }
	stays := func(route *plan.Item) bool {
		hasReason := neverLive[route.Ref()] || precedesDeployment(route)
		return !hasReason || !losesNothing(route)
	}
	deletes := map[*plan.Item]bool{}
	for _, it := range r.itemsWhere(losesNothing) {
		routes := r.outline.RoutesNeeding(it)
		isPartOfRoute := r.names.Construct(it.ID) != "" && slices.ContainsFunc(routes, precedesDeployment)
		hasReason := neverLive[it.Ref()] || precedesDeployment(it) || isPartOfRoute
		deletes[it] = hasReason && !slices.ContainsFunc(routes, stays)
	}
	return deletes
}

// withNeedsOfRoutes adds to some items, which the user unticks, the default deletes that would break the routes among
// them.
func (r *review) withNeedsOfRoutes(items []*plan.Item) []*plan.Item {
	isAmongItems := func(route *plan.Item) bool { return slices.Contains(items, route) }
	return slices.Concat(items, r.itemsWhere(func(it *plan.Item) bool {
		return r.deletesByDefault[it] && slices.ContainsFunc(r.outline.RoutesNeeding(it), isAmongItems)
	}))
}
