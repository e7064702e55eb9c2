package tui

import (
	"slices"
	"strings"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/ui/text/describe"
)

// Deletes and replacements normally start unticked. This file has the three exceptions in a rollback, none of which
// loses data or an address:
//
//   - A resource that a failed deploy created, and that never went live. It would otherwise be left as an orphan.
//   - A new route of a REST API, such as GET /tags. The rollback creates the API's earlier deployment again, which
//     copies all routes that exist then. No later delete could take the route off the stage.
//   - The replacement that restores a route's Lambda permission, as after a SAM event's path changed from /old to /new.
//     The stage returns to /old without waiting, and could not invoke the function.
//
// What a route needs, such as its Lambda permission, is deleted only together with the route. If the user unticks GET
// /tags, the permission is unticked too, so that the route keeps working. Likewise, unticking the stage unticks the
// replacement, because /new still needs its permission.

// defaultDeletes returns the deletes and replacements of a rollback that start ticked.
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
	leavesRoutes := r.plan.Any(func(it *plan.Item) bool { return changesAPI(it) && !it.Routine() && !it.MayStayInPlace() })
	for _, it := range r.itemsWhere(replacesRoutePermission) {
		deletes[it] = !leavesRoutes
	}
	return deletes
}

// replacesRoutePermission reports whether an item restores a route's permission, and needs no approval but that of a
// replacement.
func replacesRoutePermission(it *plan.Item) bool {
	isPlainReplacement := it.Action == action.Replace && describe.NeedsOnly(it, plan.GrantChange, plan.GrantReplace)
	return isPlainReplacement && len(it.RouteWarning()) > 0
}

// changesAPI reports whether an item creates or changes a part of an API, such as a route or a stage.
func changesAPI(it *plan.Item) bool {
	return !it.Removal && it.Action != action.Noop && strings.HasPrefix(it.Type, "AWS::ApiGateway")
}

// withNeedsOfRoutes adds to some items, which the user unticks, the default deletes that would break the routes among
// them.
func (r *review) withNeedsOfRoutes(items []*plan.Item) []*plan.Item {
	isAmongItems := func(route *plan.Item) bool { return slices.Contains(items, route) }
	leavesRoutes := slices.ContainsFunc(items, changesAPI)
	return slices.Concat(items, r.itemsWhere(func(it *plan.Item) bool {
		if !r.deletesByDefault[it] {
			return false
		}
		return (leavesRoutes && replacesRoutePermission(it)) || slices.ContainsFunc(r.outline.RoutesNeeding(it), isAmongItems)
	}))
}
